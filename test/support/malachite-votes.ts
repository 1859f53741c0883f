/** Replays a trace of malachite's vote keeper on the log of a round. Both must cross the same thresholds. */
import { expect } from 'vitest';
import { quorumOf, validatorsOf } from '../../src/protocols/shared/members/validators.ts';
import { count, enterRound, roundAhead } from '../../src/protocols/shared/rounds/log.ts';
import { hasVoted, weightHeard } from '../../src/protocols/shared/tally.ts';
import { beginTurn } from '../../src/protocols/shared/turn.ts';
import { tendermint } from '../../src/protocols/tendermint/index.ts';
import { nil, type Signed } from '../../src/protocols/tendermint/messages.ts';
import { kit, roundOf, type TendermintState } from '../../src/protocols/tendermint/state.ts';
import { type ItfState, tagOf, valueIn } from './itf.ts';
import { LoneReplica } from './lone-replica.ts';
import type { ModelVote } from './malachite.ts';

/** The thresholds that the votes of a round have crossed, in the words of the model. */
function crossed(state: TendermintState, round: number): readonly string[] {
  const names = [
    ['PREVOTE', 'Polka'],
    ['PRECOMMIT', 'Precommit'],
  ] as const;
  return names.flatMap(([type, name]) => {
    const tally = roundOf(state, round)[type];
    const equal = tally.groups.filter((group) => group.count >= quorumOf(state));
    return [
      ...(weightHeard(tally, validatorsOf(state)) >= quorumOf(state) ? [`${name}Any`] : []),
      ...equal.map(({ digest }) => `${name}${digest === nil ? 'Nil' : 'Value'}`),
    ];
  });
}

/** The model counts the votes of all rounds at once. Our log does so once it has entered them. */
export function replayVotes(states: readonly ItfState[]): void {
  const { validatorSet: weights } = (states[0] as ItfState)['bookkeeper'] as {
    readonly validatorSet: Readonly<Record<string, number>>;
  };
  const names = Object.keys(weights);
  const lone = new LoneReplica(tendermint, { replicas: names.length, weights: Object.values(weights) });
  const turn = beginTurn(lone.state, lone.context);
  const heard: Signed[] = [];
  const skipped = new Set<number>();
  for (const [at, state] of states.entries()) {
    if (tagOf(state['weightedVote']) !== 'WV') continue;
    const [vote, , current] = valueIn<readonly [ModelVote, number, number]>(state['weightedVote']);
    const { round } = vote;
    const type = vote.voteType === 'Prevote' ? 'PREVOTE' : 'PRECOMMIT';
    const digest = vote.valueId === 'Nil' ? nil : valueIn<string>(vote.valueId);
    const replica = names.indexOf(vote.srcAddress);
    const message: Signed = { type, slot: 1, round, digest, replica, signature: digest };
    enterRound(kit, turn, Math.max(round, turn.state.round));
    const known = crossed(turn.state, round);
    // A second vote for another value is only evidence in the model.
    if (!hasVoted(roundOf(turn.state, round)[type], replica)) count(kit, turn, message);
    heard.push(message);
    const news = crossed(turn.state, round).filter((one) => !known.includes(one));
    const later = heard.filter((one) => one.round === round && round > current);
    if (!skipped.has(round) && roundAhead({ ...turn.state, later }) !== undefined) {
      skipped.add(round);
      news.push('Skip');
    }
    const emitted = tagOf(state['lastEmitted']).replace('VKOutput', '');
    if (emitted === 'No') expect(news, `state ${at}`).toEqual([]);
    else expect(news, `state ${at}`).toContain(emitted);
  }
}
