/** Maps what a real Tendermint replica signs and decides to the steps of the model. */
import { type MappedStep, type Mapper, type Proof, readSizes } from '../../../../core/proof/proof.ts';
import {
  firstMembers,
  moreThanTwoThirds,
  type ReplicaId,
  type Slot,
} from '../../../../protocols/kit/index.ts';
import { nil, type TendermintMessage } from '../../../../protocols/tendermint/messages.ts';
import { model } from './model.ts';
import { results } from './results.ts';

export const proof: Proof = {
  model,
  results,
  quorumSizes: (setting) => readSizes(model, setting.options, moreThanTwoThirds(firstMembers(setting).total)),
  createMapper,
};

function createMapper(n: ReplicaId, slot: Slot): Mapper {
  /** The round of the polka that the replica cited for its latest PREVOTE. The model checks this claim. */
  let validRound = -1;

  function mapMessage(message: TendermintMessage): readonly MappedStep[] {
    if (message.type !== 'PREVOTE' && message.type !== 'PRECOMMIT') return [];
    if (message.replica !== n || message.slot !== slot) return [];
    const { round: r, digest: x } = message;
    if (x === nil) return [['vote-nil', { n, r }]];
    if (message.type === 'PRECOMMIT') return [['precommit', { n, r, x }]];
    return validRound < 0 ? [['prevote', { n, r, x }]] : [['prevote-again', { n, r, x, s: validRound }]];
  }

  return (effect) => {
    if (effect.kind === 'cite' && effect.rule === 'tendermint/prevote')
      validRound = Number(effect.because.validRound);
    if (effect.kind === 'send' || effect.kind === 'broadcast') {
      return mapMessage(effect.message as TendermintMessage); // An honest replica sends no others.
    }
    if (effect.kind !== 'commit' || effect.slot !== slot) return [];
    return [['decide', { n, r: effect.view, x: effect.digest ?? nil }]];
  };
}
