/**
 * Two clients pay with the same bitcoin, one on each side of a cut. This file reads from the trace what each
 * was told and what was undone, and judges the run by it: consistency and availability as Gilbert and Lynch
 * define them (2002).
 */
import { invariant } from '../../../core/kernel/assert.ts';
import type { Hex, ReplicaId, Slot, TimeUs } from '../../../core/kernel/ids.ts';
import type { ReplicaEvent, TraceEvent } from '../../../core/kernel/trace.ts';
import type { CutSettings } from '../../../protocols/pack.ts';

/** A time, and the number of events before it. */
export interface CutMoment {
  readonly at: TimeUs;
  readonly cursor: number;
}

export interface CutPayment {
  /** What its client was told first; null if it still waits at the end. */
  readonly answer: (CutMoment & { readonly paid: boolean }) | null;
  /** True if the payee has the bitcoin at the end. */
  readonly kept: boolean;
  /** When a replica first took back a payment of which the client had been told "paid"; null: never. */
  readonly undone: CutMoment | null;
  /** When it first was in a block that was not final yet. Absent if the protocol has no such blocks. */
  readonly tentative?: Cited;
  /** When a replica first left that block behind. Absent if the payment counts at the end. */
  readonly dropped?: Cited;
}

/** A replica has applied a rule. */
export interface Cited extends CutMoment {
  readonly rule: string;
  readonly replica: ReplicaId;
}

export interface CutSummary {
  /** By client. The first one is on the left. */
  readonly payments: readonly CutPayment[];
  /** Just before the cut is mended. */
  readonly mended: CutMoment;
}

/** The run of one protocol. */
export interface CutRun extends CutSummary {
  readonly protocol: { readonly id: string; readonly title: string };
  readonly replicas: number;
  /** The number of replicas that must agree before a client gets an answer. */
  readonly quorum: number;
  /** What else an answer needs. */
  readonly remark?: string | undefined;
  /** The cursor at which the last answer during the cut is complete; without one, the end of the cut. */
  readonly opensAt: number;
  /** The end of each instant, from the start of the run to its end. */
  readonly instants: readonly CutMoment[];
  /** Opens this run in a player. */
  readonly session: unknown;
}

/** What the ledger says about the trace. */
export interface CutLedger {
  /** True for the receipt of a payment that was made. */
  isPaid(receipt: Hex): boolean;
  /** By client: whether its payee has the bitcoin at the end. */
  readonly kept: readonly boolean[];
}

export interface CutJudgement {
  readonly holds: boolean;
  /** When it was decided. */
  readonly by: CutMoment;
}

export function summariseCut(
  events: readonly TraceEvent[],
  ledger: CutLedger,
  rules?: CutSettings['tentative'],
): CutSummary {
  const heal = events.find((event) => event.kind === 'command' && event.command.do === 'heal');
  invariant(heal, 'expected a cut that is mended, found none');
  const payments = ledger.kept.map((kept, number): CutPayment => {
    const client = `c${number}`;
    const answer = answerTo(client, events, ledger);
    const undone = isLost({ answer, kept }) ? takenBack(client, events, ledger) : null;
    const [tentative, dropped] = rules
      ? [rules.from, rules.until].map((rule) => findCitation(rule, client, events))
      : [];
    return { answer, kept, undone, ...(tentative && { tentative }), ...(dropped && !kept && { dropped }) };
  });
  return { payments, mended: { at: heal.at, cursor: heal.index } };
}

function answerTo(client: string, events: readonly TraceEvent[], { isPaid }: CutLedger) {
  for (const event of events) {
    if (event.kind !== 'client' || event.client !== client || event.action.kind !== 'received') continue;
    const { accepted } = event.action;
    if (accepted !== null) return { ...after(event), paid: isPaid(accepted.result) };
  }
  return null;
}

function findCitation(rule: string, client: string, events: readonly TraceEvent[]): Cited | undefined {
  for (const event of events) {
    if (event.kind !== 'replica') continue;
    if (
      event.effects.some(
        (effect) => effect.kind === 'cite' && effect.rule === rule && effect.because.client === client,
      )
    )
      return { ...after(event), rule, replica: event.replica };
  }
  return undefined;
}

/** A replica takes a payment back when it returns to a state before it. */
function takenBack(client: string, events: readonly TraceEvent[], { isPaid }: CutLedger): CutMoment | null {
  const made = new Map<ReplicaId, Slot>();
  for (const event of events) {
    if (event.kind !== 'replica') continue;
    for (const effect of event.effects) {
      if (effect.kind === 'restore' && effect.slot < (made.get(event.replica) ?? 0)) return after(event);
    }
    for (const { slot, receipt } of findReceipts(client, event))
      if (isPaid(receipt)) made.set(event.replica, slot);
  }
  return null;
}

function findReceipts(client: string, { effects, applied }: ReplicaEvent) {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'commit') return [];
    const { slot, execute } = effect;
    const receipts = applied.find((result) => result.cause === 'commit' && result.slot === slot)?.receipts;
    const receipt = receipts?.[execute.findIndex((request) => request.client === client)];
    return receipt === undefined ? [] : [{ slot, receipt }];
  });
}

function after({ at, index }: TraceEvent): CutMoment {
  return { at, cursor: index + 1 };
}

/** Holds if the bitcoin was paid once, and no client was told anything that the ledger took back. */
export function judgeConsistency({ payments, mended }: CutSummary): CutJudgement {
  const answers = payments.flatMap(({ answer }) => answer ?? []).sort(byCursor);
  const told = answers.filter(({ paid }) => paid);
  const lost = payments.filter(isLost).flatMap(({ undone, answer }) => undone ?? answer ?? []);
  const broken = [...told.slice(1), ...lost].sort(byCursor)[0];
  return { holds: broken === undefined, by: broken ?? answers.at(-1) ?? mended };
}

/** Holds if every client got an answer before the cut was mended. */
export function judgeAvailability({ payments, mended }: CutSummary): CutJudgement {
  const answers = payments.flatMap(({ answer }) => answer ?? []).sort(byCursor);
  const holds = payments.every((payment) => !hasWaited(payment, mended));
  return { holds, by: (holds ? answers.at(-1) : null) ?? mended };
}

/** True if not every client got an answer during the cut, but every payment got into a block. */
export function isOnlyTentative(story: CutSummary): boolean {
  const { payments, mended } = story;
  const wasTaken = ({ tentative }: CutPayment) =>
    tentative !== undefined && tentative.cursor <= mended.cursor;
  return !judgeAvailability(story).holds && payments.every(wasTaken);
}

/** True if the client had no answer when the cut was mended. */
export function hasWaited({ answer }: CutPayment, mended: CutMoment): boolean {
  return answer === null || answer.cursor > mended.cursor;
}

/** True if the payee was promised a bitcoin and has none. */
export function isLost({ answer, kept }: Pick<CutPayment, 'answer' | 'kept'>): boolean {
  return answer?.paid === true && !kept;
}

function byCursor(a: CutMoment, b: CutMoment): number {
  return a.cursor - b.cursor;
}
