/** Plays a stored attack. Its steps happen before GST, and all late messages arrive after them. */

import { readMessage } from '../../../assembly/custom/small-messages.ts';
import { type CodeTracker, createProtocolError } from '../../../assembly/custom/watch.ts';
import type { FieldShape, Grammar, MessageContent } from '../../../core/kernel/grammar.ts';
import { type Envelope, envelopeId } from '../../../core/kernel/trace.ts';
import { createScenario, maxEvents, RunPlayer } from '../../../explore/stalls/player.ts';
import { emptyValue } from '../../../protocols/kit/small/messages.ts';
import { findLongestTimer } from '../../../protocols/kit/small/timers.ts';
import { needsGrowingTimers } from '../model/progress.ts';
import type { AttackStep, StoredAttack, WrittenMessage } from '../model/stage.ts';
import { openRun, type StageRun } from './run.ts';

interface PlayedAttack {
  readonly run: StageRun;
  /** Null if the code withstands the attack. */
  readonly verdict: string | null;
  /** The network was made slower than the code's longest timer. */
  readonly hasBoundedTimers: boolean;
}

export async function playAttack(
  attack: StoredAttack,
  id: string,
  inputs: readonly number[],
  watch: CodeTracker,
): Promise<PlayedAttack> {
  const { liar, steps, delay } = attack;
  let parts = await openRun(createScenario(id, inputs, delay ?? undefined));
  const longest = needsGrowingTimers(attack)
    ? findLongestTimer(parts.manifest.protocol, parts.engine.setup.plan)
    : null;
  // Otherwise a long timer could take the place of one that grows.
  if (delay && longest) parts = await openRun(createScenario(id, inputs, delay * longest));
  const { run } = parts;
  const player = new RunPlayer(parts, run.events);
  // A crash in the first step comes before the replica starts.
  const down = steps[0]?.kind === 'crash' ? steps[0].replicas : [];
  const crashes = down.map((replica) => ({ do: 'crash', replica }) as const);
  await player.instant(liar === null ? crashes : [{ do: 'behave', replica: liar, as: 'silent' }]);
  for (const step of steps.slice(down.length > 0 ? 1 : 0)) await playStep(player, step, liar);
  await player.finish(attack.needsProgress ? 'all' : 'none');
  if (player.isCutOff && run.exceptions.size === 0) throw describeLimit(run, watch);
  return { run, verdict: player.verdict, hasBoundedTimers: longest !== null };
}

function describeLimit({ events, lines }: StageRun, watch: CodeTracker): Error {
  const sent = events.flatMap((event) => event.sent);
  const last = sent.at(-1)?.message;
  if (last === undefined || sent.length < maxEvents / 2)
    return createProtocolError('expected a run that decides or stalls, found one that is too long to judge');
  const problem = `expected at most ${maxEvents} messages in a run, found a flood of ${last.type}`;
  return watch.mistake(problem, lines.get(last));
}

async function playStep(player: RunPlayer, step: AttackStep, liar: number | null): Promise<void> {
  if (step.kind === 'drop') {
    for (const lost of player.listInFlight((envelope) => fits(envelope, step.message)))
      await player.instant([{ do: 'drop', message: envelopeId(lost) }]);
    return;
  }
  if ('message' in step)
    return step.kind === 'lie' && liar !== null
      ? lie(player, step.message, liar)
      : player.deliverAll((envelope) => fits(envelope, step.message));
  if (step.kind === 'timeout') return player.timeOut(step.replicas);
  for (const replica of step.replicas) await player.instant([{ do: 'crash', replica }]);
}

/** The liar first hears all that was sent to it, so that it can show the signatures. */
async function lie(player: RunPlayer, written: WrittenMessage, liar: number): Promise<void> {
  await player.deliverAll(({ to }) => to === liar);
  const sent = player.events.flatMap((event) => event.sent);
  const to = (written.to ?? [...player.count.views.keys()]).filter((replica) => replica !== liar);
  for (const content of buildLie(written, player.parts.manifest.grammar, sent)) {
    await player.instant([{ do: 'say', replica: liar, to, content }]);
    await player.deliverAll(({ from }) => from === liar);
  }
}

/** A message without a view belongs to view 0. */
function fits({ from, to, message }: Envelope, wanted: WrittenMessage): boolean {
  const { type, view } = readMessage(message);
  return (
    (wanted.type === null || wanted.type === type) &&
    (wanted.view === null || wanted.view === (view ?? 0)) &&
    (wanted.value === null || wanted.value === Reflect.get(message, 'value')) &&
    Object.entries(wanted.fields ?? {}).every(([name, value]) => Reflect.get(message, name) === value) &&
    (wanted.from?.includes(Number(from)) ?? true) &&
    (wanted.to?.includes(Number(to)) ?? true)
  );
}

/**
 * Fills the fields that the student's code declares. It leaves out a type that the code lacks, and a message
 * that its signer has never sent.
 */
function buildLie(
  written: WrittenMessage,
  grammar: Grammar,
  sent: readonly Envelope[],
): readonly MessageContent[] {
  if (written.from !== null)
    return written.from
      .flatMap((signer) => sent.findLast((envelope) => fits(envelope, { ...written, from: [signer] })) ?? [])
      .map(({ message }) => ({ ...message }));
  const shape = grammar.types.find(({ type }) => type === written.type);
  if (shape === undefined) return [];
  const carried = written.carries.flatMap((inner) => buildLie(inner, grammar, sent));
  const { view, value } = written;
  const numbers: Record<string, number> = {
    view: view ?? 0,
    'view?': -1,
    value: value ?? 0,
    'value?': value ?? emptyValue,
  };
  const fields = Object.entries(shape.fields).map(([name, field]) => {
    const kind = fieldKind(field, grammar) ?? '';
    return [
      name,
      written.fields?.[name] ?? numbers[kind] ?? carried.filter(({ type }) => kind === `[${type}]`),
    ];
  });
  return [{ type: shape.type, ...Object.fromEntries(fields) }];
}

/** The kind of a field, as a stage names it. */
export function fieldKind(field: FieldShape | undefined, { maxView }: Grammar): string | null {
  if (field?.kind === 'number' && field.most === maxView) return field.least < 0 ? 'view?' : 'view';
  if (field?.kind === 'number') return field.most === emptyValue ? 'value?' : 'value';
  return field?.kind === 'list' && field.of.kind === 'message' ? `[${field.of.of[0]?.type}]` : null;
}
