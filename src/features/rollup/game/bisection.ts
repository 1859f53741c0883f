/**
 * A batch and the search for its wrong step, as the ledger has them: how long the stretch is, and who claims
 * what.
 */
import type { Digest } from '../../../core/kernel/ids.ts';
import { balanceOf, readAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { batches, type DisputedRange, disputes, readRollup } from '../model/bridge/book.ts';
import { middleOf } from '../model/bridge/disputes.ts';
import { usd } from '../model/bridge/money.ts';
import type { LocalLedger } from '../model/play/local-ledger.ts';
import { people } from '../model/play/people.ts';
import type { Actor, ExecutedBatch } from '../model/play/runs.ts';
import type { Participants } from '../model/play/scripts.ts';
import type { RollupPerson, RollupStep } from '../text/rollup.ts';

/** What each side says of the root after a step; empty if it cannot know. */
export interface ClaimedRoots {
  readonly step: number;
  readonly sequencer: Digest;
  readonly watcher: Digest;
  /** The USD of Alice in the states behind these roots. An invented root has none. */
  readonly alice: Readonly<Record<Digest, bigint>>;
}

export interface Bisection {
  /** False while nobody doubts the root. */
  readonly isOn: boolean;
  /** Steps of the whole batch. */
  readonly steps: number;
  readonly low: ClaimedRoots;
  readonly high: ClaimedRoots;
  /** The next root to name or to judge; null when one step is left. */
  readonly middle: ClaimedRoots | null;
  /** The step that is left. */
  readonly last: RollupStep | null;
}

interface GameSource {
  readonly localLedger: Pick<LocalLedger, 'view' | 'programs'>;
  readonly participants: Participants;
}

export function findBisection({ localLedger, participants }: GameSource): Bisection | null {
  const state = createTrieView(localLedger.view.ledger);
  const number = readRollup(state)?.pending.at(-1);
  const batch = number === undefined ? null : batches.read(state, number);
  if (number === undefined || batch === null) return null;
  const dispute = disputes.read(state, [number, people.watcher])?.about;
  const steps = batch.messages + batch.transactions;
  const whole = { low: 0n, high: steps, from: batch.from, to: batch.root, middle: null };
  const isOn = dispute?.kind === 'root';
  const about = isOn ? dispute : whole;
  const [books, truth] = [runOf(participants.poster, number), runOf(participants.watcher, number)];
  const claim = (place: bigint, claimed?: Digest | null): ClaimedRoots => ({
    step: Number(place),
    sequencer: claimed ?? rootAt(books, place),
    // Everybody knows the root of the batch before.
    watcher: truth || place > 0n ? rootAt(truth, place) : batch.from,
    alice: Object.fromEntries(
      [books, truth]
        .flatMap((run) => run?.states[Number(place)] ?? [])
        .map((inside) => [inside.hash, balanceOf(readAccount(createTrieView(inside), people.alice), usd)]),
    ),
  });
  const isOne = isOn && about.high - about.low === 1n;
  return {
    isOn,
    steps: Number(steps),
    low: claim(about.low, about.from),
    high: claim(about.high, about.to),
    middle: isOne || !isOn ? null : claim(middleOf(about), about.middle),
    last: isOne && truth ? stepOf(truth, about, localLedger.programs) : null,
  };
}

export function withLatest(searches: readonly Bisection[], latest: Bisection | null): readonly Bisection[] {
  const last = searches.at(-1);
  // A search that the challenger lost stays visible.
  if (latest === null || (last?.isOn && !latest.isOn)) return searches;
  const isSame = last?.low.step === latest.low.step && last.high.step === latest.high.step;
  return [...(isSame ? searches.slice(0, -1) : searches), latest];
}

function runOf(actor: Actor, number: bigint): ExecutedBatch | undefined {
  return actor.runs.find(({ batch }) => batch === number);
}

function rootAt(run: ExecutedBatch | undefined, place: bigint): Digest {
  return run?.states[Number(place)]?.hash ?? '';
}

export function stepOf(
  run: ExecutedBatch,
  { low }: Pick<DisputedRange, 'low'>,
  programs: LocalLedger['programs'],
): RollupStep {
  const [step, state] = [run.steps[Number(low)], run.states[Number(low)]];
  if (step?.kind !== 'transfer' || state === undefined) return { kind: 'withdrawal' };
  const [checked, unchecked] = programs.map((program) => program.run(state, step, run.batch).hash);
  const { account, to, amount } = step;
  return {
    kind: 'payment',
    from: personOf(account),
    to: personOf(to),
    amount,
    isSigned: checked === unchecked,
  };
}

export function personOf(account: number): RollupPerson {
  const found = Object.entries(people).find(([, number]) => number === account);
  // All accounts of a story's rollup belong to its people.
  return (found?.[0] ?? 'alice') as RollupPerson;
}
