/**
 * Maps what a real Paxos replica sends and decides to the steps of the model. A proposer's own acceptor
 * answers without a message, so a PREPARE also stands for a promise, and an ACCEPT for an acceptance.
 */
import type { MappedStep, Mapper, Proof } from '../../../../core/proof/proof.ts';
import type { ReplicaId, Slot, View } from '../../../../protocols/kit/index.ts';
import { digestOf, type PaxosMessage, type Proposal } from '../../../../protocols/paxos/messages.ts';
import { quorumsOf } from '../../../../protocols/paxos/options.ts';
import { model } from './model.ts';
import { results } from './results.ts';

export const proof: Proof = {
  model,
  results,
  quorumSizes(setting) {
    const { promises, acceptances } = quorumsOf(setting);
    return { promises, acceptances };
  },
  createMapper,
};

function createMapper(n: ReplicaId, slot: Slot): Mapper {
  /** What the replica's own acceptor has stored for the slot. */
  let stored: Proposal | undefined;
  /** False if it cited no report for its latest promise, as after a bug made it forget its values. */
  let hasReports = false;
  /** The ballot of the report that the replica cited for its next proposal. The model checks this claim. */
  let adopted: View | undefined;

  function mapPromise(b: View, report: Proposal | undefined): readonly MappedStep[] {
    if (report === undefined) return [['promise-empty', { n, b }]];
    return [['promise', { n, b, c: report.ballot, x: digestOf(report) }]];
  }

  function mapProposal(proposal: Proposal): readonly MappedStep[] {
    const b = proposal.ballot;
    const x = digestOf(proposal);
    const c = adopted;
    adopted = undefined;
    return [
      c === undefined ? ['propose', { b, x }] : ['propose-reported', { b, x, c }],
      ['accept', { n, b, x }],
    ];
  }

  function mapMessage(message: PaxosMessage, received: PaxosMessage | undefined): readonly MappedStep[] {
    // A promise says nothing about the slots before the first one that the PREPARE asks about.
    if (message.type === 'PREPARE' && message.first <= slot) {
      return mapPromise(message.ballot, hasReports ? stored : undefined);
    }
    if (message.type === 'PROMISE' && received?.type === 'PREPARE' && received.first <= slot) {
      const report = message.accepted.find((proposal) => proposal.slot === slot);
      return mapPromise(message.ballot, report);
    }
    if (message.type === 'ACCEPT' && message.slot === slot) return mapProposal(message);
    if (message.type !== 'ACCEPTED' || message.slot !== slot) return [];
    return [['accept', { n, b: message.ballot, x: message.digest }]];
  }

  // The casts are safe, because all replicas are honest.
  return (effect, input) => {
    if (effect.kind === 'persist' && effect.key === `accepted/${slot}`) {
      stored = (effect.value as Proposal | null) ?? undefined;
    }
    if (effect.kind === 'cite' && effect.rule === 'paxos/promise') hasReports = effect.because.reports !== 0;
    if (effect.kind === 'cite' && effect.rule === 'paxos/adopt' && effect.because.slot === slot) {
      adopted = Number(effect.because.found);
    }
    if (effect.kind === 'send' || effect.kind === 'broadcast') {
      const received = input.kind === 'message' ? input.envelope.message : undefined;
      return mapMessage(effect.message as PaxosMessage, received as PaxosMessage | undefined);
    }
    if (effect.kind !== 'commit' || effect.slot !== slot) return [];
    return [['decide', { n, b: effect.view, x: effect.digest ?? digestOf({ request: null }) }]];
  };
}
