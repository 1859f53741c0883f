/** What follows when the store has changed: a new head, tentative payments, and blocks that are final. */
import {
  aboutLeftBehind,
  atPlace,
  blocksAfterFork,
  blockToName,
  type Chain,
  type Done,
  finalise,
  finish,
  type Message,
  placeOf,
  type RuleTable,
  recheck,
} from '../kit/index.ts';
import { stakeOf } from './casper.ts';
import { finalises, follows, justifies, leaks, reorganises } from './reasons.ts';
import { cite, rules } from './rules.ts';
import { fullStake, type GasperState, type Recheck, readSetup, type Turn } from './state.ts';
import { type Block, blockOf, findHead } from './store.ts';

/** What the shared code for chains asks of Gasper. That code numbers the final blocks as slots of the log. */
export const chain: Chain<Block, GasperState, Recheck> = {
  viewWord: 'view',
  rules: rules as RuleTable,
  recheck: () => 'head',
  execute: 'execute',
  proofOf: () => [],
  messageOf: ({ proposal }) => proposal as Message,
  finalised: () => undefined,
  executed: (turn, request, result, view, isReplay) => finish(turn, request, result, isReplay ? null : view),
};

/** In a healthy run, finality moves on by one epoch, and by two at the start. */
const usualStep = 2;

/** Takes over a changed store, and says which checkpoints it has raised. */
export function adoptStore(turn: Turn, next: GasperState): Done {
  const before = turn.state;
  const { justified, finalised } = next;
  turn.state = next;
  recheck(turn, 'head');
  if (justified !== before.justified)
    cite(turn, 'justified', { ...justified }, () => justifies(before.justified, next, readSetup(turn.ctx)));
  if (finalised === before.finalised) return;
  const block = blockOf(next, finalised);
  const since = before.finalised.epoch;
  const isRegained = finalised.epoch - since > usualStep && block.length > before.final.length;
  cite(turn, 'final', { ...finalised, ...(isRegained && { case: 'regained', since }) }, () =>
    finalises(before.finalised, next, readSetup(turn.ctx)),
  );
  finalise(chain, turn, block);
}

/** Applies the fork choice. A payment is tentative while it is between the final block and the head. */
export function chooseHead(turn: Turn): Done {
  const { state, ctx } = turn;
  const { self } = ctx;
  const setup = readSetup(ctx);
  const head = findHead(state, setup);
  if (head.digest === state.tip.digest) return;
  turn.state = { ...state, tip: placeOf(head) };
  const before = atPlace(state.tree, state.tip);
  const gone = blocksAfterFork(state.tree, before, head);
  const added = blocksAfterFork(state.tree, head, before);
  const moved = { self, digest: head.digest, view: head.view };
  if (gone.length === 0) cite(turn, 'head', moved, () => follows(before, head));
  else {
    const because = { ...moved, blocks: gone.length, ...aboutLeftBehind(blockToName(gone)) };
    cite(turn, 'reorg', because, () => reorganises(state, before, head, setup));
  }
  if (stakeOf(head.casper) < stakeOf(before.casper)) {
    const begins = stakeOf(before.casper) === fullStake * ctx.replicas;
    cite(turn, 'leak', { self, ...(begins && { case: 'begins' }) }, () => leaks(before.casper, head.casper));
  }
  tellPayments(turn, 'dropped', gone);
  tellPayments(turn, 'tentative', added);
}

function tellPayments(turn: Turn, rule: 'dropped' | 'tentative', blocks: readonly Block[]): Done {
  for (const { proposal, view, length } of blocks) {
    if (rule === 'tentative' && length <= turn.state.final.length) continue;
    for (const { client, timestamp } of proposal?.payload ?? [])
      cite(turn, rule, { client, timestamp, view });
  }
}
