/**
 * Published runs of Ethereum's specification and of Lighthouse, through the code that the validators run. The
 * specification gives the head and the justified and final checkpoints after each step, and the slashable
 * pairs of votes. Its rewards and penalties are not compared. Of Lighthouse, only the head is.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import {
  describePublished,
  itNotices,
  itReplays,
  Mismatch,
  nameResults,
} from '../../../../test/support/published/published.ts';
import { findBlock } from '../../kit/index.ts';
import { computeSupport, ghost, type Latest, withLatest } from '../ghost.ts';
import { findInLineage } from '../lineage.ts';
import type { Attest, SignedBlock } from '../messages.ts';
import { slotsPerEpoch } from '../options.ts';
import { offenceOfVotes } from '../slashing.ts';
import { atSlot, findHead, firstStore, onBlock, onVote, type Store, withSlashed } from '../store.ts';
import { childOf, rootOf } from './lineages.ts';

const setup = { boost: 40, leak: false, bugs: new Set<string>() };

function read<File>(file: string): File {
  const bytes = readFileSync(file);
  return JSON.parse(String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes));
}

function compare(where: string, expected: unknown, found: unknown): void {
  if (JSON.stringify(expected) !== JSON.stringify(found)) throw new Mismatch(where, expected, found);
}

type Pair = readonly [epoch: number, block: string];

interface Attestation {
  readonly by: number;
  readonly slot: number;
  readonly head: string;
  readonly source: Pair;
  readonly target: Pair;
}

interface Step {
  readonly time?: number;
  readonly block?: { id: string; slot: number; parent: string; attestations: readonly Attestation[] };
  readonly attestation?: Attestation;
  readonly evidence?: readonly [Attestation, Attestation];
  readonly notNow?: true;
  readonly then: readonly (string | number)[];
}

interface Run {
  readonly slotsPerEpoch: number;
  readonly secondsPerSlot: number;
  readonly stakes: readonly number[];
  readonly steps: readonly Step[];
}

function voteOf({ by, slot, head, source, target }: Attestation): Attest {
  const link = { source: source[0], sourceBlock: source[1], target: target[0], targetBlock: target[1] };
  return { type: 'ATTEST', replica: by, signature: '', slot, head, ...link };
}

/** The store after a step, or why it is refused. */
function after(store: Store, step: Step, seconds: number, perSlot: number): Store | string {
  const { block, attestation, evidence } = step;
  if (step.time !== undefined) return atSlot(store, Math.floor(seconds / perSlot));
  if (attestation) return onVote(store, voteOf(attestation));
  if (evidence) {
    const [first, second] = [voteOf(evidence[0]), voteOf(evidence[1])];
    return offenceOfVotes(first, second, setup) === null ? 'no offence' : withSlashed(store, first.replica);
  }
  if (block === undefined) throw new Error(`expected a known kind of step, found ${Object.keys(step)}`);
  if (findBlock(store.tree, block.id) !== null) return store;
  const { id, slot, parent, attestations } = block;
  const content = { slot, parent, votes: attestations.map(voteOf), payload: [] };
  const signed: SignedBlock = { type: 'BLOCK', replica: 0, signature: '', ...content };
  return onBlock(store, [id, signed], seconds % perSlot < perSlot / 3, setup);
}

function replayRun(run: Run): readonly string[] {
  compare('the slots of an epoch', run.slotsPerEpoch, slotsPerEpoch);
  let [store, seconds] = [firstStore('g', run.stakes), 0];
  for (const [index, step] of run.steps.entries()) {
    seconds = step.time ?? seconds;
    const next = after(store, step, seconds, run.secondsPerSlot);
    if (step.notNow) compare(`the refusal of step ${index}`, 'string', typeof next);
    if (typeof next !== 'string') store = next;
    const { justified, finalised } = store;
    const found = [
      findHead(store, setup).digest,
      justified.epoch,
      justified.digest,
      finalised.epoch,
      finalised.digest,
    ];
    compare(`step ${index}`, step.then, found);
  }
  return [];
}

describePublished(/ethereum-spec\/run_[^/]*\.json(\.gz)?$/, (file) => {
  const run = read<Run>(file);
  const last = run.steps.at(-1) as Step;
  const alterColumn = (column: number): Run => {
    // biome-ignore lint/suspicious/noThenProperty: the files name it so.
    const step = { ...last, then: last.then.with(column, `${last.then[column]}?`) };
    return { ...run, steps: run.steps.with(-1, step) };
  };
  const kinds = ['head', 'justified epoch', 'justified block', 'final epoch', 'final block'];
  itReplays(file, () => replayRun(run));
  itNotices(() => Object.fromEntries(kinds.map((kind, column) => [kind, alterColumn(column)])), replayRun);
});

type Short = readonly [source: number, target: number, head: string];
type Pairs = readonly { readonly a: Short; readonly b: Short; readonly slashable: boolean }[];

function replayPairs(pairs: Pairs): readonly string[] {
  const vote = ([source, target, head]: Short): Attest =>
    voteOf({ by: 0, slot: target * slotsPerEpoch, head, source: [source, 's'], target: [target, 't'] });
  for (const { a, b, slashable } of pairs) {
    const found = [offenceOfVotes(vote(a), vote(b), setup), offenceOfVotes(vote(b), vote(a), setup)];
    compare(`${a} and ${b}`, [slashable, slashable], found.map(Boolean));
  }
  return [];
}

describePublished(/ethereum-spec\/slashing_pairs[^/]*\.json$/, (file) => {
  const pairs = read<Pairs>(file);
  const flipPair = (slashable: boolean): Pairs | null => {
    const pair = pairs.find((candidate) => candidate.slashable === slashable);
    return pair ? [{ ...pair, slashable: !slashable }] : null;
  };
  itReplays(file, () => replayPairs(pairs));
  itNotices(() => ({ offence: flipPair(true), 'no offence': flipPair(false) }), replayPairs);
});

type GhostStep =
  | { readonly block: number; readonly parent: number }
  | { readonly vote: number; readonly by: number; readonly epoch: number }
  | { readonly start: number; readonly stakes: readonly number[]; readonly head: number };

function replayGhost(steps: readonly GhostStep[]): readonly string[] {
  const nameOf = (block: number): string => String(block).padStart(16, '0');
  let lineage = rootOf(nameOf(0));
  let latest: Latest = Array.from(
    { length: 1 + Math.max(0, ...steps.map((step) => ('by' in step ? step.by : 0))) },
    () => null,
  );
  for (const [index, step] of steps.entries()) {
    if ('block' in step) lineage = childOf(lineage, nameOf(step.parent), nameOf(step.block));
    else if ('vote' in step) latest = withLatest(latest, step.by, step.epoch, nameOf(step.vote));
    else {
      const start = findInLineage(lineage, nameOf(step.start));
      const head = start && ghost(lineage, start, computeSupport(latest, step.stakes), () => true);
      compare(`step ${index}`, step.head, Number(head?.digest));
    }
  }
  return [];
}

describePublished(/lighthouse-ghost\/[^/]*\.json$/, (file) => {
  const { steps } = read<{ readonly steps: readonly GhostStep[] }>(file);
  const last = steps.findLastIndex((step) => 'head' in step);
  itReplays(file, () => replayGhost(steps));
  itNotices(() => ({ head: steps.with(last, { ...(steps[last] as GhostStep), head: -1 }) }), replayGhost);
});

nameResults();
