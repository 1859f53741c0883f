/**
 * Propose (Chan and Shi 2020, §2): the leader extends one of the longest notarised chains that it has seen.
 */
import { broadcast, type Done, notInChain, sign } from '../kit/index.ts';
import { addProposal } from './blocks.ts';
import { propose as proposeType } from './messages.ts';
import { batchOf } from './options.ts';
import { cite } from './rules.ts';
import type { Turn } from './state.ts';
import { blockName } from './view.ts';

export function propose(turn: Turn): Done {
  const { epoch, tip } = turn.state;
  const { self } = turn.ctx;
  const payload = notInChain(turn.state, tip).slice(0, batchOf(turn.ctx));
  const proposal = sign(turn.ctx, proposeType, { epoch, parent: tip.digest, payload });
  const { length } = tip;
  const parent = blockName(tip.digest);
  cite(turn, 'propose', { self, epoch, parent, slot: length + 1, length, requests: payload.length });
  broadcast(turn, proposal);
  addProposal(turn, proposal, 'own', self);
}
