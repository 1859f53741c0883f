/**
 * Catching up. A new process starts from the old one's disk: its last vote, the notarised blocks with their
 * votes, and the end of the final chain, which the application executes again. Everything else comes back
 * through STATUS, which a replica that has waited too long sends at the beginning of every second epoch, and
 * any other replica at every tenth.
 */
import {
  askAgain,
  askForProofs,
  atPlace,
  broadcast,
  type Done,
  finalise,
  findBlock,
  type Place,
  placeOf,
  quotaOf,
  type Stable,
} from '../kit/index.ts';
import { chain } from './blocks.ts';
import { blockChart } from './charts.ts';
import { epochAt, startClock } from './clock.ts';
import { isBetterTip } from './finality.ts';
import { limits, patienceEpochs, statusEvery } from './limits.ts';
import { type Block, blockDigest, type Epoch, type Status } from './messages.ts';
import {
  type BlockState,
  genesis,
  initialState,
  isNotarised,
  newBlock,
  storeBlock,
  type Turn,
  withVote,
} from './state.ts';

export function watchStatus(turn: Turn): Done {
  const { epoch, grewAt, waiting, orphans } = turn.state;
  const since = Math.max(grewAt, waiting[0]?.since ?? 0);
  const inVain = (waiting.length > 0 && epoch - since >= patienceEpochs) || orphans.length > 0;
  if (epoch % (inVain ? statusEvery.busy : statusEvery.idle) !== 0) return;
  sendStatus(turn);
  askForProofs(turn, quotaOf(turn.ctx.options, limits.statusAnswers), isNotarised);
}

/** Notarised orphans have real parents. So a liar's orphans with invented ones must not crowd them out. */
export function askForParents(turn: Turn): Done {
  askAgain(turn, turn.state.epoch, quotaOf(turn.ctx.options, limits.fetches), isNotarised);
}

function sendStatus(turn: Turn): Done {
  const { epoch, final, tip } = turn.state;
  const { digest, length } = tip;
  broadcast<Status>(turn, { type: 'STATUS', epoch, final: final.length, tip: digest, length });
}

export function onRecover(turn: Turn, stable: Stable): Done {
  const { ctx } = turn;
  const epoch = epochAt(ctx, ctx.now);
  const voted = stable.voted as Turn['state']['voted'] | undefined;
  // An empty disk may be a lost one, so the replica assumes that it has already voted in this epoch.
  turn.state = { ...initialState(ctx), epoch, voted: voted ?? { epoch, length: 0 } };
  startClock(turn);
  recoverChain(turn, stable);
  sendStatus(turn);
}

/** A notarised block and the end of the final chain, as they are stored on disk. */
type StoredBlock = Pick<Block, 'proposal' | 'votes'>;
type StoredPlace = Omit<Place, 'view'> & { readonly epoch: Epoch };

/**
 * Restores the notarised blocks in order of epochs, parents first. The final ones are then executed again.
 * This is a replay: the replica sends no replies and writes nothing to disk.
 */
function recoverChain(turn: Turn, stable: Stable): Done {
  const keys = Object.keys(stable).filter((key) => key.startsWith('notarised/'));
  const records = keys
    .map((key) => stable[key] as StoredBlock)
    .sort((a, b) => a.proposal.epoch - b.proposal.epoch);
  let { tip } = turn.state;
  for (const record of records) {
    const block = recoverBlock(record, findBlock(turn.state.tree, record.proposal.parent) ?? genesis);
    storeBlock(turn, block);
    if (isBetterTip(tip, block)) tip = placeOf(block);
  }
  const final = stable.final as StoredPlace | undefined;
  turn.state = { ...turn.state, tip, replayTo: final?.length ?? 0 };
  if (final !== undefined) finalise(chain, turn, atPlace(turn.state.tree, { ...final, view: final.epoch }));
}

const notarised = blockChart.send(blockChart.send(genesis.chart, { type: 'proposed' }).state, {
  type: 'notarised',
}).state;

function recoverBlock({ proposal, votes }: StoredBlock, parent: BlockState): BlockState {
  const block = {
    ...newBlock(proposal.epoch, blockDigest(proposal)),
    proposal,
    parentView: parent.view,
    length: parent.length + 1,
    chained: true,
    chart: notarised,
  };
  return votes.reduce(withVote, block);
}
