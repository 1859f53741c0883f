/** One validator for the page: its glyph, what it waits for, and its details. */
import {
  askedAbout,
  atPlace,
  cell,
  chainAbove,
  chartPath,
  type Describe,
  type DescribeContext,
  type Goal,
  type LogRow,
  liarsText,
  type ReplicaGlyph,
  requestsText,
  ringFrom,
  twoThirds,
  variables,
  type Waiting,
} from '../kit/index.ts';
import { type Checkpoint, stakeOf } from './casper.ts';
import { notInChain } from './duties.ts';
import { epochOf, leaderOf } from './options.ts';
import { fullStake, type GasperState, readSetup, votersOf } from './state.ts';
import { type Block, checkpointOf, proposerBoost } from './store.ts';
import { buildTree, formatStake } from './tree.ts';

/**
 * The votes for this epoch's checkpoint on the chain of the head. Null once the leak has changed the stakes.
 */
function checkpointVotes(state: GasperState, { replicas }: DescribeContext) {
  const [head, epoch] = [atPlace(state.tree, state.tip), epochOf(state.slot)];
  if (stakeOf(head.casper) < replicas * fullStake) return null;
  const block = checkpointOf(state, head, epoch).digest;
  return { subject: { block, epoch }, from: votersOf(state, epoch, block), needs: twoThirds(replicas) };
}

export function glyphOf(state: GasperState, ctx: DescribeContext): ReplicaGlyph {
  const { slot, tip, lastExec } = state;
  const election = checkpointVotes(state, ctx);
  const looks = { label: 'ATTEST', hue: 'vote1', threshold: election?.needs ?? 0 } as const;
  const rings =
    election === null ? [] : [{ ...ringFrom(election.from, looks, ctx), value: election.subject.block }];
  const head = {
    slot: tip.length,
    digest: tip.digest,
    backs: tip.digest,
    phase: 'tentative',
    level: 1,
    rings,
  } as const;
  return {
    view: slot,
    phasesOf: 'block',
    leaders: [leaderOf(Math.max(1, slot), ctx)],
    ...(leaderOf(Math.max(1, slot), ctx) !== ctx.self && { role: 'validator' }),
    mode: 'normal',
    executedSlot: lastExec,
    stableSlot: 0,
    armed: [],
    slots: tip.length > lastExec ? [head] : [],
    change: null,
  };
}

/** A request waits for a block, and then for votes on checkpoints. */
export function waitingFor(state: GasperState, ctx: DescribeContext, goal?: Goal): Waiting | null {
  const asked = goal === 'catch-up' ? undefined : askedAbout(state.waiting, goal)?.request;
  if (asked === undefined) return null;
  const subject = { request: asked.timestamp, client: asked.client };
  if (notInChain(state).includes(asked)) return { subject, part: 'block' };
  const election = checkpointVotes(state, ctx);
  const isOpen = election !== null && election.from.length < election.needs && election.subject.epoch > 0;
  return isOpen ? { ...election, type: 'ATTEST' } : { subject, part: 'final checkpoint' };
}

/** The number of final blocks in the Inspector's log, and of all. */
const shown = { final: 4, all: 32 } as const;

export const describeReplica: Describe<GasperState> = (state, ctx) => {
  const { slot, tree, tip, justified, finalised, lastExec, waiting, evidence } = state;
  const head = atPlace(tree, tip);
  const formatCheckpoint = ({ epoch, digest }: Checkpoint): string => `epoch ${epoch}, ${digest.slice(0, 4)}`;
  const blocks = chainAbove(tree, head, Math.max(0, lastExec - shown.final, tip.length - shown.all));
  return {
    chart: chartPath(state.mode.phase),
    variables: variables(
      ['slot', slot, `of epoch ${epochOf(slot)}`],
      ['head', tip.digest.slice(0, 4), `the block that it would extend, of slot ${tip.view}`],
      ['justified', formatCheckpoint(justified), 'the checkpoint from which it looks for the head'],
      ['final', formatCheckpoint(finalised), 'the checkpoint that it never leaves'],
      [
        'stake',
        formatStake(head.casper.stakes[ctx.self] ?? 0),
        `of ${formatStake(stakeOf(head.casper))} on its chain`,
      ],
      [
        'boost',
        formatStake(proposerBoost(state, readSetup(ctx))),
        'the weight of a timely block in its own slot',
      ],
      ['waiting', requestsText(waiting), 'requests received and not final'],
      ['slashed', liarsText(evidence), 'validators against which it holds evidence'],
    ),
    log: { columns: ['tentative', 'final'], rows: blocks.map((block) => logRow(state, block)) },
    tree: buildTree(state, ctx),
  };
};

function logRow({ final }: GasperState, { length: slot, view, digest, proposal }: Block): LogRow {
  const isFinal = slot <= final.length;
  const cells = [cell(true, `by R${proposal?.replica}`, [proposal]), cell(isFinal, isFinal ? 'yes' : 'no')];
  return { slot, view, digest, cells };
}
