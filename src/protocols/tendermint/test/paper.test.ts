/**
 * Algorithm 1 of the Tendermint paper, one replica at a time: what it prevotes under a lock, what a late
 * polka changes, when it skips to a round, and that an old round can still decide.
 */

import { describe, expect, it } from 'vitest';
import { fourMembers } from '../../../../test/support/replicas/four-members.ts';
import { worldOfFour } from '../../../../test/support/replicas/four-world.ts';
import {
  authenticator,
  broadcasts,
  findRefusal,
  LoneReplica,
  requestOf,
  signerOf,
} from '../../../../test/support/replicas/lone-replica.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import type { EvidenceRules } from '../../../core/kernel/verdicts/evidence.ts';
import { addStatement, emptyPool } from '../../../core/sim/world/evidence-pool.ts';
import { sign } from '../../kit/messages/signing.ts';
import { checkInvariants } from '../algorithm.ts';
import { tendermint } from '../index.ts';
import {
  nil,
  precommit as precommitType,
  prevote as prevoteType,
  proposal as proposalType,
} from '../messages.ts';
import type { TendermintState } from '../state.ts';
import { proposerAmong } from '../validators.ts';

const v = requestOf(0);
const w = requestOf(1);

function propose(round: number, request: Request, validRound = -1, by = round % 4) {
  return sign(signerOf(by), proposalType, { slot: 1, round, validRound, request });
}

type Value = Request | null;

function vote(type: typeof prevoteType | typeof precommitType, replica: number, round: number, value: Value) {
  const digest = value === null ? nil : requestDigest(value);
  return sign(signerOf(replica), type, { slot: 1, round, digest });
}

const prevote = (replica: number, round: number, value: Value) => vote(prevoteType, replica, round, value);
const precommit = (replica: number, round: number, value: Value) =>
  vote(precommitType, replica, round, value);

/** R3, after it has heard these messages. */
function heard(...messages: readonly Message[]): LoneReplica<TendermintState> {
  const replica = new LoneReplica(tendermint, { self: 3 });
  replica.take({ kind: 'start' });
  replica.hear(0, ...messages);
  return replica;
}

/** The votes in these effects: the first letter of the type, and the value. */
function listVotes(effects: readonly Effect[]): readonly string[] {
  const names = new Map([
    [nil, 'nil'],
    [requestDigest(v), 'v'],
    [requestDigest(w), 'w'],
  ]);
  return broadcasts(effects).flatMap((message) => {
    const { digest } = message as Message & { readonly digest?: string };
    return digest === undefined ? [] : [`${message.type} ${names.get(digest)}`];
  });
}

/** R3 locks this value in round 0, and two others go on to the given round. */
const lockValue = (value: Request, next: number) => [
  propose(0, value),
  ...[0, 1].map((replica) => prevote(replica, 0, value)),
  ...[0, 1].map((replica) => prevote(replica, next, null)),
];

describe('the prevote for a proposal', () => {
  it.each([
    ['without a lock: v', [], propose(0, v), 'v'],
    ['locked on w, new v: nil', lockValue(w, 1), propose(1, v), 'nil'],
    ['locked on w, new w: w', lockValue(w, 1), propose(1, w), 'w'],
    [
      'locked on w in round 0, v backed by round 1: v',
      [
        ...lockValue(w, 1),
        ...[0, 1, 2].map((replica) => prevote(replica, 1, v)),
        prevote(0, 2, null),
        prevote(1, 2, null),
      ],
      propose(2, v, 1),
      'v',
    ],
    [
      'locked on w in round 1, v backed by round 0: nil',
      [
        ...[0, 1, 2].map((replica) => prevote(replica, 0, v)),
        ...[0, 1].map((replica) => prevote(replica, 1, w)),
        propose(1, w),
        ...[0, 1].map((replica) => prevote(replica, 2, null)),
      ],
      propose(2, v, 0),
      'nil',
    ],
  ] as const)('%s', (_title, before, message, value) => {
    expect(listVotes(heard(...before).hear(message.replica, message))).toContain(`PREVOTE ${value}`);
  });

  it('waits for the polka that the proposal claims, and is nil when it does not come in time', () => {
    const replica = heard(v, ...[0, 1].map((voter) => prevote(voter, 2, null)));
    expect(listVotes(replica.hear(2, propose(2, v, 1)))).toEqual([]);
    expect(listVotes(replica.hear(0, prevote(0, 1, v), prevote(1, 1, v)))).toEqual([]);
    const late = replica.hear(0, prevote(2, 1, v));
    expect(listVotes(late)).toEqual(['PREVOTE v']);
    const other = heard(v, ...[0, 1].map((voter) => prevote(voter, 2, null)));
    other.hear(2, propose(2, v, 1));
    expect(listVotes(other.fire('timeoutPropose'))[0]).toBe('PREVOTE nil');
  });

  it('is refused if the claimed round is not earlier, or another replica proposes', () => {
    expect(findRefusal(heard().hear(0, propose(0, v, 0)))).toBe('no-earlier-round');
    expect(findRefusal(heard().hear(1, propose(0, v, -1, 1)))).toBe('not-the-proposer');
  });
});

describe('a polka after the PRECOMMIT for nil', () => {
  /** R1 has precommitted nil in round 0 when the last PREVOTE for v arrives. */
  const replica = new LoneReplica(tendermint, { self: 1 });
  replica.take({ kind: 'start' });
  replica.hear(0, w, propose(0, v), prevote(0, 0, v), prevote(2, 0, null));
  const gaveUp = listVotes(replica.fire('timeoutPrevote'));
  replica.hear(3, prevote(3, 0, v));

  it('makes the value valid, but locks nothing', () => {
    expect(gaveUp).toEqual(['PRECOMMIT nil']);
    expect(replica.state).toMatchObject({ validRound: 0, validValue: requestDigest(v), lockedRound: -1 });
  });

  it('makes the replica propose that value again, with the PREVOTEs for it', () => {
    replica.hear(0, precommit(0, 0, null), precommit(2, 0, null));
    const [relay, again] = broadcasts(replica.fire('timeoutPrecommit'));
    expect(relay).toMatchObject({ type: 'RELAY', round: 0, votes: [{}, {}, {}] });
    expect(again).toMatchObject({ type: 'PROPOSAL', round: 1, validRound: 0, request: v });
  });
});

describe('a later round', () => {
  it('is skipped to when f + 1 replicas are there, not when one is there twice', () => {
    const replica = heard(prevote(0, 2, null), precommit(0, 2, null));
    expect(replica.state.round).toBe(0);
    replica.hear(1, prevote(1, 2, v));
    expect(replica.state.round).toBe(2);
  });

  it('still decides by PRECOMMITs of an earlier one', () => {
    const replica = heard(v, ...[0, 1].map((voter) => prevote(voter, 3, null)));
    replica.hear(1, propose(1, v), precommit(0, 1, v), precommit(1, 1, v));
    const commit = replica.hear(2, precommit(2, 1, v)).find(({ kind }) => kind === 'commit');
    expect(commit).toMatchObject({ slot: 1, view: 1, digest: requestDigest(v) });
    expect(replica.state).toMatchObject({ h: 2, round: 0 });
  });

  it('does not hear the timers of an earlier one', () => {
    const replica = heard(v, ...[0, 1, 2].map((voter) => precommit(voter, 0, voter === 0 ? v : null)));
    expect(replica.timers.has('timeoutPrecommit')).toBe(true);
    replica.hear(0, prevote(0, 5, null), prevote(1, 5, null));
    expect(replica.timers.has('timeoutPrecommit')).toBe(false);
    expect(broadcasts(replica.fire('timeoutPrecommit'))).toEqual([]);
    expect(replica.state.round).toBe(5);
  });
});

describe('a new process', () => {
  const before = heard(propose(0, v), prevote(0, 0, v), prevote(1, 0, v));
  const restarted = new LoneReplica(tendermint, { self: 3 });
  const first = restarted.take({ kind: 'recover', stable: before.disk });

  it('keeps its lock, and signs nothing again in the same round', () => {
    expect(restarted.state).toMatchObject({ round: 0, lockedRound: 0, lockedValue: requestDigest(v) });
    expect(broadcasts(first)).toEqual([{ type: 'STATUS', slot: 1, round: 0 }]);
    expect(listVotes(restarted.hear(0, prevote(0, 0, v), precommit(0, 0, v)))).toEqual([]);
  });
});

it('a second vote counts for its value too, and is evidence', () => {
  const replica = heard(propose(0, v), prevote(0, 0, v), prevote(1, 0, null));
  expect(listVotes(replica.hear(1, prevote(1, 0, v)))).toEqual(['PRECOMMIT v']);
  expect(replica.state.evidence.map(({ replica: liar }) => liar)).toEqual([1]);
});

it('a proposer that names two valid rounds for one value is convicted, not one that repeats itself', () => {
  const { evidence } = tendermint as { readonly evidence: EvidenceRules };
  const liarsAfter = (...messages: readonly Message[]): readonly (readonly number[])[] => {
    const replica = heard(v, ...[0, 2].map((voter) => prevote(voter, 1, null)), ...messages);
    const pool = emptyPool();
    const reader = { rules: evidence, world: worldOfFour(), verify: authenticator.verify };
    for (const statement of messages.flatMap(evidence.statements)) addStatement(pool, statement, 1, reader);
    return [
      replica.state.evidence.map((proof) => proof.replica),
      pool.accusations.map((accusation) => accusation.replica),
    ];
  };
  expect(liarsAfter(propose(1, v), propose(1, v))).toEqual([[], []]);
  expect(liarsAfter(propose(1, v), propose(1, v, 0))).toEqual([[1], [1]]);
});

describe('the invariants', () => {
  const { state } = heard(propose(0, v), prevote(0, 0, v), prevote(1, 0, v));
  /** Three liars out of four make a second polka. */
  const forked = heard(
    propose(0, v),
    ...[v, w].flatMap((value) => [0, 1, 2].map((voter) => prevote(voter, 0, value))),
  );

  it('hold at a locked replica, also with more liars than the protocol tolerates', () => {
    expect(forked.state).toMatchObject({ lockedRound: 0, lockedValue: requestDigest(v) });
    expect(() => checkInvariants(forked.state)).not.toThrow();
  });

  it.each([
    ['lockedRound ≤ validRound', { ...state, validRound: -1 }],
    ['together with its round', { ...state, lockedValue: nil }],
    ['PRECOMMIT with the lock', { ...state, mode: heard().state.mode }],
    ['polka of the valid value', { ...state, validValue: requestDigest(w) }],
    ['two polkas', { ...forked.state, evidence: [] }],
  ])('find a state that breaks "%s"', (text, wrong) => {
    expect(() => checkInvariants(wrong)).toThrow(text);
  });

  it('are checked when a rule fires', () => {
    const replica = heard(v);
    replica.state = { ...replica.state, lockedValue: requestDigest(w) };
    expect(() => replica.hear(0, propose(0, v))).toThrow('invariant broken');
  });
});

it('the replicas propose in turn', () => {
  const places = [1, 2].flatMap((slot) => [0, 1, 2, 3].map((round) => ({ slot, round })));
  expect(places.map(({ slot, round }) => proposerAmong(fourMembers(), slot, round))).toEqual([
    0, 1, 2, 3, 1, 2, 3, 0,
  ]);
});

it('asks all replicas although one source keeps restarting its timer with single decisions', () => {
  const replica = heard(sign(signerOf(1), prevoteType, { slot: 100, round: 0, digest: nil }));
  const asked: Message[] = [];
  for (let slot = 1; slot <= 8; slot++) {
    const request = requestOf(0, slot);
    const place = { slot, round: 0 };
    const digest = requestDigest(request);
    const proposals = [sign(signerOf((slot - 1) % 4), proposalType, { ...place, validRound: -1, request })];
    const votes = [0, 1, 2].map((signer) => sign(signerOf(signer), precommitType, { ...place, digest }));
    replica.now += 350_000;
    asked.push(...broadcasts(replica.hear(0, { type: 'RELAY', ...place, proposals, votes })));
  }
  expect(asked).toEqual([{ type: 'STATUS', slot: 8, round: 0 }]);
});
