/** Notes which messages are dropped or delayed. That is no turning point, but may be the cause of one. */
import { fitsPattern, patternId } from '../../../core/kernel/commands/standing-rules.ts';
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { type CommandEvent, type Envelope, parseMessageEnds } from '../../../core/kernel/trace.ts';
import { findCommandMessage } from '../../run/command-words.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';
import { isAbsence } from '../health.ts';

export class NetworkWatcher implements Watcher {
  private readonly condition: Condition;

  constructor(condition: Condition) {
    this.condition = condition;
  }

  read(instant: Instant): void {
    const { health, run } = this.condition;
    if (instant.command !== undefined) this.readCommand(instant.command, instant);
    if (!health.isLossy) return;
    for (let index = instant.from; index < instant.to; index++)
      for (const envelope of run.recording.glance(index)?.sent ?? [])
        if (envelope.lost === 'rule' || envelope.lost === 'cut') this.addLoss(envelope, instant);
  }

  private readCommand(event: CommandEvent, instant: Instant): void {
    const { delays, run } = this.condition;
    const { command } = event;
    if (command.do === 'delay-all') delays.set(patternId(command), command);
    if (command.do === 'delay') {
      const [from, to] = parseMessageEnds(command.message);
      const link = { from: [from], to: [to] };
      delays.set(patternId(link), link);
    }
    const dropped = command.do === 'drop' ? findCommandMessage(run.recording, event) : null;
    if (dropped !== null) this.addLoss(dropped, instant);
  }

  private addLoss({ from, to, message, lost }: Envelope, { at }: Instant): void {
    const { health, losses, run } = this.condition;
    const isAbsent = (end: Endpoint): boolean => typeof end === 'number' && isAbsence(health.troubles[end]);
    const isMuted = typeof to === 'number' && health.troubles[to]?.kind === 'muted';
    if (isAbsent(from) || (isAbsent(to) && !isMuted)) return;
    const summary = run.assembly.manifest.summary(message);
    const rule = health.narrowRules.find(({ pattern }) => fitsPattern(pattern, { from, to }, summary));
    // A rule also drops the messages that only pass on one of its type.
    const type = rule?.pattern.type ?? summary.type;
    const isLasting = rule !== undefined || lost === 'cut';
    losses.set(to, { loss: { kind: 'loss', type, to, isLasting }, at });
  }
}
