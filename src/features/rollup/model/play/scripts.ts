/**
 * What can happen to a rollup: each lie, who pays for it, and how much. A story stops before each row, so
 * that somebody can play along.
 */
import type { Authenticator } from '../../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { LedgerModule } from '../../../../core/ledger/module.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { batches, getRollup, needsProof, tipOf } from '../bridge/book.ts';
import { provers } from '../bridge/validity.ts';
import { type BatchEntry, dataRoot } from '../execution/payload.ts';
import { defend, type LedgerView, nextRow, watch } from './actors.ts';
import { createLocalLedger, type LocalLedger, type OpeningUsd, type SentRow } from './local-ledger.ts';
import { funds, people, start, tickRow } from './people.ts';
import { attestation, provingTicks } from './provers.ts';
import { type Actor, type ExecutedBatch, nextBatch, replayBatch, stateAt, traceOf } from './runs.ts';
import { storyRules } from './story-rules.ts';
import { claimOf, dueTo, escapeOf, worthOf } from './worth.ts';

/** Who lies, and who looks. Without any of these, everybody is honest. */
export interface RollupScript {
  readonly type?: 'validium' | 'simulated-validity';
  /** This many provers sign whatever the sequencer shows them. */
  readonly lyingProvers?: number;
  /** The main ledger decides with a program that does not check signatures. */
  readonly judge?: 'outdated';
  /** The sequencer pays itself with money of Alice, without her signature. */
  readonly steals?: boolean;
  /**
   * Alice makes all her payments before the theft. The forgery uses up her nonce, so a later payment of hers
   * would be a second wrong step, at which a challenger could win in spite of a wrong answer.
   */
  readonly hasOneWrongStep?: boolean;
  /** It shows the transactions to nobody, or only when somebody demands them. */
  readonly hidesData?: 'always' | 'until-asked';
  /** It posts the root after each step, so nobody has to search for the wrong one. */
  readonly showsRoots?: boolean;
  /** It leaves out a withdrawal that Alice handed in on the main ledger. */
  readonly skips?: boolean;
  readonly isSilent?: boolean;
  /** The watcher is absent, or doubts a batch that is right. */
  readonly watcher?: 'absent' | 'wrong';
}

export const stories: Readonly<Record<string, RollupScript>> = {
  honest: {},
  'false-root': { steals: true },
  'false-root-shown': { steals: true, showsRoots: true },
  'hidden-data': { steals: true, hidesData: 'always' },
  'hidden-data-validium': { type: 'validium', steals: true, hidesData: 'always' },
  'late-data': { type: 'validium', hidesData: 'until-asked' },
  'nobody-watches': { type: 'validium', steals: true, hidesData: 'always', watcher: 'absent' },
  'skipped-message': { skips: true },
  silence: { isSilent: true },
  'false-alarm': { watcher: 'wrong' },
  'outdated-judge': { judge: 'outdated', steals: true },
  'simulated-proof': { type: 'simulated-validity' },
  'simulated-proof-one-liar': { type: 'simulated-validity', steals: true, lyingProvers: 1 },
  'simulated-proof-two-liars': { type: 'simulated-validity', steals: true, lyingProvers: 2 },
};

/** True for a story with a simulated validity proof. */
export function isProved(story: RollupScript | undefined): boolean {
  return story?.type === 'simulated-validity';
}

const { sequencer, watcher, alice, bob } = people;

export const opening: readonly OpeningUsd[] = [
  ...funds,
  ...provers.map((account) => ({ account, usd: 100n })),
];

/** Each row that somebody is about to send. Whoever plays along may answer with another one. */
export type Turns<T = void> = Generator<OperationRow, T, OperationRow | undefined>;

export interface StoryRunner {
  readonly localLedger: LocalLedger;
  readonly participants: Participants;
  readonly turns: Turns;
  readonly gained: () => Gains;
}

export interface Gains {
  /** What each one has more than at the start, in the smallest unit of USD. */
  readonly gains: Readonly<Record<keyof typeof people, bigint>>;
  readonly burned: bigint;
}

/** What both sides know by now. */
export interface Participants {
  poster: Actor;
  watcher: Actor;
  /** False if the watcher accepts everything. */
  isWatched: boolean;
  /** The batch that the sequencer has executed last, even if it is not posted yet. */
  prepared?: ExecutedBatch;
}

/**
 * @param size transactions of the batch that the story is about, at least 3
 * @param modules those of the replicas that will order its rows
 */
export function startStory(
  authenticator: Authenticator,
  story: RollupScript,
  size: number,
  modules: readonly LedgerModule[],
): StoryRunner {
  const localLedger = createLocalLedger(authenticator, opening, undefined, storyRules(modules));
  const participants = begin(localLedger, story);
  const before = netWorths(localLedger.view.ledger, participants);
  return {
    localLedger,
    participants,
    turns: story.isSilent
      ? escapeAll(localLedger, participants)
      : proceed(localLedger, participants, story, size),
    gained: () => gainedSince(before, localLedger.view.ledger, participants),
  };
}

/** What each of the people owns on both ledgers, if the batches that wait become final. */
export function netWorths(ledger: Trie, participants: Participants): readonly bigint[] {
  const state = createTrieView(ledger);
  const rollup = getRollup(state);
  const inside = stateAt(participants.poster, tipOf(state, rollup).root);
  const bonds = rollup.pending.reduce((sum, number) => sum + batches.get(state, number).bond, 0n);
  return [sequencer, watcher, alice, bob].map(
    (account) => worthOf(ledger, inside, account) + (account === sequencer ? bonds : 0n),
  );
}

export function gainedSince(before: readonly bigint[], ledger: Trie, participants: Participants): Gains {
  const [ofSequencer = 0n, ofWatcher = 0n, ofAlice = 0n, ofBob = 0n] = netWorths(ledger, participants).map(
    (worth, at) => worth - (before[at] ?? 0n),
  );
  const gains = { sequencer: ofSequencer, watcher: ofWatcher, alice: ofAlice, bob: ofBob };
  return { gains, burned: getRollup(createTrieView(ledger)).burned };
}

/** Tells a story to its end. */
export function play(
  authenticator: Authenticator,
  story: RollupScript,
  size: number,
  modules: readonly LedgerModule[],
): Gains & { readonly localLedger: LocalLedger } {
  const { localLedger, turns, gained } = startStory(authenticator, story, size, modules);
  finish(turns);
  return { localLedger, ...gained() };
}

function finish(turns: Turns): void {
  while (!turns.next().done);
}

function* send(localLedger: LocalLedger, row: OperationRow): Turns<SentRow | undefined> {
  localLedger.send((yield row) ?? row);
  return localLedger.rows.at(-1);
}

/** Everybody brings money, and the first batch takes it. */
function begin(localLedger: LocalLedger, story: RollupScript): Participants {
  const [current, outdated] = localLedger.programs;
  const { type = 'rollup', judge = 'current' }: { readonly type?: string; readonly judge?: string } = story;
  for (const row of start(type, judge)) localLedger.send(row);
  const doubter = {
    account: watcher,
    program: story.watcher === 'wrong' ? outdated : current,
    runs: [],
  };
  const participants: Participants = {
    poster: { account: sequencer, program: story.steals ? outdated : current, runs: [] },
    watcher: doubter,
    isWatched: story.watcher !== 'absent',
  };
  finish(post(localLedger, participants, []));
  return participants;
}

/** More transactions do not fit into one row together with their roots. */
const maxShown = 750;

function* proceed(
  localLedger: LocalLedger,
  participants: Participants,
  story: RollupScript,
  size: number,
): Turns {
  if (story.skips) {
    yield* force(localLedger, '5000');
    for (let tick = 0; tick < 8; tick++) yield* send(localLedger, tickRow);
  }
  const entries = entriesOf(localLedger, story, story.showsRoots && size > maxShown ? maxShown : size);
  if (story.skips)
    yield* send(localLedger, nextBatch(participants.poster, localLedger.view.ledger, entries, 0n).row);
  yield* post(localLedger, participants, entries, story);
  for (const account of [alice, bob, sequencer]) {
    const inside = finalState(localLedger, participants);
    if (dueTo(localLedger.view.ledger, inside, account) > 0n)
      yield* send(localLedger, claimOf(inside, account));
  }
}

export interface Theft {
  readonly usd?: number;
  /** Its place in the batch, counted from 1. */
  readonly step?: number;
}

/**
 * Alice and Bob pay each other as much as they get. After two thirds of it stands a payment without a
 * signature, if the story needs one. All are signed in their order, because signatures count.
 */
export function entriesOf(
  localLedger: LocalLedger,
  story: RollupScript,
  size: number,
  { usd = 15_000, step }: Theft = {},
): readonly BatchEntry[] {
  const pay = (account: number, to: number, amount: string, signer = account) =>
    localLedger.sign({ kind: 'transfer', account, to, asset: 'USD', amount, signer });
  const leave = (account: number, amount: string) =>
    localLedger.sign({ kind: 'withdraw', account, asset: 'USD', amount });
  const special = () => {
    if (story.steals || story.watcher === 'wrong') return pay(alice, sequencer, `${usd}`, sequencer);
    return story.skips ? leave(bob, '1') : leave(alice, '5000');
  };
  const place = step === undefined ? (((size - 2) * 2) / 3) | 0 : step - 1;
  const paymentsOfEach = (size - 2) >> 1;
  const alternating = story.hasOneWrongStep ? 2 * (place - paymentsOfEach) : size;
  const payment = (at: number) => {
    if (at === size - 3 && at % 2 === 0) return leave(bob, '1');
    const isBobs = at < alternating ? at % 2 === 1 : at >= place;
    return isBobs ? pay(bob, alice, '1') : pay(alice, bob, '1');
  };
  return Array.from({ length: size }, (_, at) => {
    if (at === size - 1) return story.steals ? leave(sequencer, `${usd}`) : leave(bob, '5000');
    return at === place ? special() : payment(at < place ? at : at - 1);
  });
}

/** Posts a batch, and lets both sides move until it is final or refuted. */
function* post(
  localLedger: LocalLedger,
  participants: Participants,
  entries: readonly BatchEntry[],
  story: RollupScript = {},
): Turns {
  const { hidesData: hides, showsRoots } = story;
  const { row: short, run } = nextBatch(participants.poster, localLedger.view.ledger, entries);
  participants.prepared = run;
  const row = showsRoots ? { ...short, trace: traceOf(run) } : short;
  // A rollup does not accept a batch without its data.
  const hidden = hides && (yield* send(localLedger, { ...row, data: dataRoot(entries) }));
  const isHidden = hidden?.code === 'OK';
  if (!isHidden) yield* send(localLedger, row);
  participants.poster = {
    ...participants.poster,
    runs: [...participants.poster.runs, run],
    hidesData: hides === 'always',
  };
  if (!isHidden) learn(participants, run);
  const hasProvers = needsProof(createTrieView(localLedger.view.ledger));
  if (hasProvers) yield* prove(localLedger, participants, story);
  const watching = (view: LedgerView) =>
    participants.isWatched && !hasProvers ? watch(participants.watcher, view) : null;
  const moves = [watching, (view: LedgerView) => defend(participants.poster, view)];
  for (;;) {
    const next = nextRow(localLedger, moves);
    if (next === null && getRollup(createTrieView(localLedger.view.ledger)).pending.length === 0) return;
    const sent = yield* send(localLedger, next ?? tickRow);
    // Whoever proves that the data exist shows them to everybody.
    if (isHidden && sent?.row.kind === 'prove') learn(participants, run);
  }
}

/** The honest provers get the same result as the watcher. It tries a challenge in vain while they work. */
function* prove(localLedger: LocalLedger, participants: Participants, { lyingProvers }: RollupScript): Turns {
  const doubt = watch(participants.watcher, localLedger.view);
  const ready = localLedger.view.tick + provingTicks;
  if (doubt !== null) yield* send(localLedger, doubt);
  while (localLedger.view.tick < ready) yield* send(localLedger, tickRow);
  const truth = participants.watcher.runs.at(-1);
  if (truth) yield* send(localLedger, attestation(localLedger, truth, lyingProvers));
}

function learn(participants: Participants, run: ExecutedBatch): void {
  participants.watcher = replayBatch(participants.watcher, run);
}

/** Alice hands in a withdrawal on the main ledger. */
function* force(localLedger: LocalLedger, amount: string): Turns {
  const wanted = localLedger.sign({ kind: 'withdraw', account: alice, asset: 'USD', amount });
  if (wanted.kind === 'whole')
    yield* send(localLedger, { kind: 'force', account: alice, transaction: wanted.transaction });
}

/** Alice waits in vain for her money, and everybody leaves. */
function* escapeAll(localLedger: LocalLedger, participants: Participants): Turns {
  yield* force(localLedger, '20000');
  for (let tick = 0; tick < 23; tick++) yield* send(localLedger, tickRow);
  for (const account of [alice, bob, sequencer])
    yield* send(localLedger, escapeOf(finalState(localLedger, participants), account));
}

function finalState({ view }: LocalLedger, { poster }: Participants): Trie {
  return stateAt(poster, getRollup(createTrieView(view.ledger)).root);
}
