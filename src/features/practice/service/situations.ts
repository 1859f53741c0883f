/**
 * Applies a pack's tables to one step of a replica. What is shown and offered follows from the state before
 * the step. The step itself says which choice is taken, and the rules that it cites explain why.
 */
import { broken } from '../../../core/kernel/assert.ts';
import { type Effect, findRefusal } from '../../../core/kernel/effect.ts';
import type { Slot } from '../../../core/kernel/ids.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { fillContent, fillFacts, fillTable, fitsScreen } from '../model/content.ts';
import { limits } from '../model/limits.ts';
import { distinct, range } from '../model/pack/parts.ts';
import type { PackPractice } from '../model/pack/practice.ts';
import type { SeatContent, SeatFact, SeatTable } from '../model/pack/shown.ts';
import type { CountSpec, ReasonSpec, RowCondition, SituationSpec } from '../model/pack/tables.ts';
import { readPath, type SeatValues } from '../model/paths.ts';
import {
  extend,
  fillText,
  listRecords,
  listValues,
  matchesPattern,
  meetsCondition,
  repeatFor,
} from '../model/values.ts';
import { ACTION_PROMPT, countText } from '../text/seat.ts';
import { readArrival, readMessage, readMoment, type SeatContext } from './seat.ts';

/** A row of the pack's situations, filled in. */
export interface SeatSituation {
  readonly rule: string;
  readonly why: string;
  readonly prompt: string;
  readonly note: string | undefined;
  /** A function, because few of a run's situations are ever shown. */
  showState(): { readonly facts: readonly SeatFact[]; readonly tables: readonly SeatTable[] };
  readonly options: readonly SeatOption[];
  meets(condition: RowCondition): boolean;
}

export interface SeatOption {
  readonly action: string;
  readonly text: string;
  readonly storedAs?: string | undefined;
  readonly answer?: string | undefined;
  /** Absent for waiting: a step waits if it sends only routine messages and commits nothing. */
  isTaken?(step: SeatStep): boolean;
  readonly rule?: string | undefined;
  readonly bug?: string | undefined;
  /** Why it is wrong, if the situation's reason does not say that. Otherwise it is empty. */
  explain(): string;
}

/** What a replica did with an input, under the names that the tables use. */
export interface SeatStep {
  readonly after: unknown;
  /** To other replicas, for the first time, without the routine messages. */
  readonly sent: readonly object[];
  readonly cited: readonly object[];
  readonly refused: object | null;
  readonly committed: readonly Slot[];
}

export function readStep(
  practice: PackPractice,
  seat: SeatContext,
  state: unknown,
  effects: readonly Effect[],
): SeatStep {
  const refusal = findRefusal(effects);
  return {
    after: state,
    sent: effects
      .flatMap((effect) =>
        (effect.kind === 'send' || effect.kind === 'broadcast') && !effect.resend ? effect.message : [],
      )
      .filter(({ type }) => type in practice.messages)
      .map((message) => readMessage(seat, message)),
    cited: effects.flatMap((effect): object | [] =>
      effect.kind === 'cite' ? extend(effect.because, { rule: effect.rule }) : [],
    ),
    refused: refusal ? { ...refusal.because, why: refusal.why } : null,
    committed: effects.flatMap((effect) => (effect.kind === 'commit' ? effect.slot : [])),
  };
}

/** Null for a routine message, which the learner never sees. */
export function describeMessage(
  practice: PackPractice,
  seat: SeatContext,
  message: Message,
): SeatContent | null {
  const spec = practice.messages[message.type];
  return spec ? fillContent(readArrival(practice, seat, message), spec) : null;
}

/** The situations that the pack declares for this input. */
export function listSpecs({ situations }: PackPractice, { input }: ReplicaEvent): readonly SituationSpec[] {
  if (input.kind === 'timer') return situations.filter(({ on }) => on.includes(input.timer));
  if (input.kind !== 'message' || typeof input.envelope.from !== 'number') return [];
  const { message, from } = input.envelope;
  // The learner sees who sent a message, so that must be its signer.
  if ('replica' in message && message.replica !== from) return [];
  return situations.filter(({ on }) => on.includes(message.type));
}

function withCount(values: SeatValues, spec: CountSpec | undefined): SeatValues {
  if (spec === undefined) return values;
  const held = listRecords(values, spec.of, spec.where).map((record) => readPath(values, 'replica', record));
  const count = distinct([...held, matchesPattern(values, spec.senderIf ?? {}) ? values.from : null]).length;
  const needed = Number(readPath(values, spec.needed));
  const counted = countText(count, needed, fillText(values, spec.what));
  return extend(values, { count, needed, hasEnough: count >= needed, counted });
}

/** The open slots up to the last reported one, and at least one. */
function repeatForSlots(
  { viewField }: PackPractice,
  values: SeatValues,
  { of, afterSlot }: NonNullable<SituationSpec['reports']>,
): readonly SeatValues[] {
  const reports = listValues(values, of).map((report) => ({
    slot: Number(readPath(values, 'slot', report)),
    view: Number(readPath(values, viewField.message, report)),
    digest: readPath(values, 'digest', report),
  }));
  const first = afterSlot ? Number(readPath(values, afterSlot)) + 1 : 1;
  return range(first, Math.max(first, ...reports.map(({ slot }) => slot))).map((slot) => {
    const inSlot = reports.filter((report) => report.slot === slot);
    const [highest] = inSlot.toSorted((a, b) => b.view - a.view);
    const reported = distinct(inSlot.map(({ digest }) => digest));
    return extend(values, { slot, reports, reported, highest, hasRival: reported.length > 1 });
  });
}

function listOptions(
  values: SeatValues,
  { choices }: SituationSpec,
  reason: ReasonSpec,
): readonly SeatOption[] {
  const options = choices.flatMap((spec) =>
    repeatFor(values, 'it', spec.each)
      .filter((choice) => meetsCondition(choice, spec))
      .map((choice): SeatOption => {
        const { action, text, storedAs, answer, does, doesNot, rule, bug, whyNot = '', count } = spec;
        const isForbidden = reason.forbids?.includes(action) === true;
        const isTaken = (step: SeatStep): boolean =>
          matchesPattern(choice, does ?? {}, step) && !(doesNot && matchesPattern(choice, doesNot, step));
        return {
          action,
          text: fillText(choice, text),
          storedAs: storedAs && fillText(choice, storedAs),
          answer: answer && fillText(choice, answer),
          rule: isForbidden ? undefined : rule,
          explain: () => (isForbidden ? '' : fillText(withCount(choice, count), whyNot)),
          bug: bug && meetsCondition(extend(choice, { rule: reason.rule }), bug) ? bug.name : undefined,
          ...((does ?? doesNot) && { isTaken }),
        };
      }),
  );
  return options.filter((option) => options.find(({ text }) => text === option.text) === option);
}

function fillSituation(values: SeatValues, spec: SituationSpec, step: SeatStep): SeatSituation | null {
  const withStep = extend(values, step);
  if (!meetsCondition(withStep, spec)) return null;
  const reason =
    spec.reasons.find((row) => meetsCondition(withStep, row)) ??
    broken(`expected a reason for each step, found none on ${spec.on.join(', ')}`);
  const tables = spec.tables.filter((table) => meetsCondition(values, table));
  const options = listOptions(values, spec, reason);
  if (options.length > limits.choices || !tables.every((table) => fitsScreen(values, table))) return null;
  return {
    rule: reason.rule,
    why: fillText(withStep, reason.why),
    prompt: spec.prompt ?? ACTION_PROMPT,
    note: spec.note,
    showState: () => ({
      facts: fillFacts(values, spec.facts),
      tables: tables.map((table) => fillTable(values, table)),
    }),
    options,
    meets: (condition) => meetsCondition(withStep, condition),
  };
}

export function listSituations(
  practice: PackPractice,
  seat: SeatContext,
  event: ReplicaEvent,
  step: SeatStep,
): readonly SeatSituation[] {
  const moment = readMoment(practice, seat, event);
  const carried = practice.messages[String(moment.type)]?.table;
  if (!meetsCondition(moment, practice) || (carried && !fitsScreen(moment, carried))) return [];
  return listSpecs(practice, event).flatMap((spec) => {
    const values = withCount(moment, spec.count);
    const cases = spec.reports
      ? repeatForSlots(practice, values, spec.reports)
      : repeatFor(values, 'asked', spec.each);
    return cases.flatMap((asked) => fillSituation(asked, spec, step) ?? []);
  });
}

/** The one option that a step takes. Undefined if it takes several, or does something that is not offered. */
export function findTaken(options: readonly SeatOption[], step: SeatStep): SeatOption | undefined {
  const taken = options.filter((option) => option.isTaken?.(step));
  if (taken.length > 0) return taken.length === 1 ? taken[0] : undefined;
  const acts = step.sent.length > 0 || step.committed.length > 0;
  return acts ? undefined : options.find((option) => option.isTaken === undefined);
}
