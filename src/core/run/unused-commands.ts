/** Finds the commands that a run never reached, and those that it carried out without any effect. */
import { patternId } from '../kernel/commands/standing-rules.ts';
import type { SimCommand } from '../kernel/commands/types.ts';
import type { CommandEvent, TraceEvent } from '../kernel/trace.ts';
import type { ScenarioCommand } from '../scenario/types.ts';
import type { RunPlan } from '../sim/plan.ts';
import type { RefusedCommand, UnreachedCommand } from '../sim/report-types.ts';
import { createLinks, isCut, type Links, linksAfter } from '../sim/world/links.ts';
import { describeCommand } from '../text/commands.ts';
import { limits } from './limits.ts';
import type { HostParts } from './replica-process.ts';

type RunParts = Pick<HostParts, 'application' | 'manifest'> & { readonly plan: RunPlan };

export class UnusedCommands {
  private readonly events: CommandEvent[] = [];
  /** By pattern: the last event in which a rule lost or delayed a message. */
  private readonly lastHits = new Map<string, number>();

  observe(event: TraceEvent): void {
    if (event.kind === 'command') this.events.push(event);
    for (const { rules } of event.sent)
      if (rules !== undefined)
        for (const { pattern } of rules) this.lastHits.set(patternId(pattern), event.index);
  }

  /** The event that added the last rule that has caught a message; −1 if there is none. */
  lastRuleWithEffect(): number {
    return this.events.findLast((event) => this.hasCaught(event))?.index ?? -1;
  }

  private hasCaught({ command, index }: CommandEvent): boolean {
    const isRule = command.do === 'drop-all' || command.do === 'delay-all';
    return isRule && (this.lastHits.get(patternId(command)) ?? -1) > index;
  }

  notReached(run: RunParts): readonly UnreachedCommand[] {
    const reached = new Set(this.events.map(({ command }) => command));
    const left = run.plan.commands.filter((command) => !reached.has(command));
    return shorten(left.map((command) => ({ atMs: command.at / 1000, text: describe(command, run) })));
  }

  /** One act on the page may be several commands, and it is enough that one of them has an effect. */
  withoutEffect(run: RunParts, written: readonly ScenarioCommand[]): readonly RefusedCommand[] {
    const warnings: RefusedCommand[] = [];
    const joinedTimes = new Set(written.flatMap(({ joins, atMs }) => (joins ? atMs : [])));
    const effectiveTimes = new Set<number>();
    const liars = new Set<number>();
    let links = createLinks(run.plan.network);
    for (const event of this.events.filter(({ refused }) => refused === null)) {
      const { command, index, at } = event;
      const why = this.whyNoEffect(event, links, liars);
      if (why === null) effectiveTimes.add(at / 1000);
      else
        warnings.push({
          event: index,
          atMs: at / 1000,
          text: `“${describe(command, run)}” had no effect, because ${why}`,
        });
      links = linksAfter(links, command);
      if (command.do === 'behave') liars[command.as === 'honest' ? 'delete' : 'add'](command.replica);
    }
    return shorten(warnings.filter(({ atMs }) => !joinedTimes.has(atMs) || !effectiveTimes.has(atMs)));
  }

  private whyNoEffect(event: CommandEvent, links: Links, liars: ReadonlySet<number>): string | null {
    const { command } = event;
    switch (command.do) {
      case 'drop-all':
      case 'delay-all':
        return this.hasCaught(event) ? null : 'the rule caught no message';
      case 'heal':
        return links.groupOf !== null || [...links.special.values()].some(({ cut }) => cut)
          ? null
          : 'there was no partition and no cut link';
      case 'cut':
        return isCut({ ...links, groupOf: null }, command.from, command.to)
          ? 'the link was cut already'
          : null;
      case 'mend':
        if (isCut({ ...links, groupOf: null }, command.from, command.to)) return null;
        return isCut(links, command.from, command.to)
          ? 'only "heal" ends a partition'
          : 'the link was not cut';
      case 'behave':
        return command.as === 'honest' && !liars.has(command.replica) ? 'the replica was not lying' : null;
      default:
        return null;
    }
  }
}

function describe(command: SimCommand, { application, manifest }: RunParts): string {
  return describeCommand(
    command,
    application.describeOperation,
    null,
    manifest.behaviours,
    manifest.viewWord,
  );
}

/** The last entry counts the omitted ones. */
export function shorten<T extends UnreachedCommand>(entries: readonly T[]): readonly T[] {
  const next = entries[limits.refusals];
  if (next === undefined) return entries;
  return [
    ...entries.slice(0, limits.refusals),
    { ...next, text: `${entries.length - limits.refusals} more from then on` },
  ];
}
