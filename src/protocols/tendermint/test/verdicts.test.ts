/** Tendermint's own verdicts trip on hand-made traces that break them, and on nothing that almost does. */
import { describe, expect, it } from 'vitest';
import { worldOfFour } from '../../../../test/support/replicas/four-world.ts';
import { LoneReplica, requestOf, signerOf } from '../../../../test/support/replicas/lone-replica.ts';
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';
import type { EvidenceRules, SignedStatement } from '../../../core/kernel/verdicts/evidence.ts';
import type { World } from '../../../core/kernel/verdicts/property.ts';
import { sign } from '../../kit/messages/signing.ts';
import { tendermint } from '../index.ts';
import { nil, precommit, prevote, proposal, type Signed } from '../messages.ts';

const v = requestOf(0);
const w = requestOf(1);

const vote =
  (type: typeof prevote | typeof precommit) => (replica: number, round: number, value: Request | null) =>
    sign(signerOf(replica), type, { slot: 1, round, digest: value === null ? nil : requestDigest(value) });
const prevotes = vote(prevote);
const precommits = vote(precommit);
const proposes = (round: number, request: Request, validRound = -1) =>
  sign(signerOf(round % 4), proposal, { slot: 1, round, validRound, request });

/**
 * The verdicts that these messages violate. Each is sent to all, and arrives before the next one is sent. The
 * same is true if commands turn other messages into those of the liar.
 */
function violatedVerdicts(...messages: readonly Signed[]): readonly string[] {
  const found = judgeMessages(messages, false);
  expect(judgeMessages(messages, true)).toEqual(found);
  return found;
}

function judgeMessages(messages: readonly Signed[], alters: boolean): readonly string[] {
  const { options } = new LoneReplica(tendermint).context;
  const world = worldOfFour(new Set([3])) as unknown as World;
  const properties = tendermint.properties({ replicas: 4, faults: 1, options });
  for (const [index, message] of messages.entries()) {
    const { replica } = message;
    const copy = { from: replica, number: index, message, sentAt: index, dueAt: index, cause: index };
    const sent = [0, 1, 2, 3]
      .filter((to) => to !== replica)
      .map((to): Envelope => ({ ...copy, to, resend: false, duplicate: false, lost: null }));
    const base = { index, at: index, cause: -1, sent, root: null };
    const command = { at: index, do: 'alter', message: `r${replica}>0#1`, edits: {} } as const;
    const event: TraceEvent =
      alters && replica === 3
        ? { ...base, kind: 'command', command, refused: null, note: null }
        : { ...base, kind: 'replica', replica, input: { kind: 'start' }, effects: [], applied: [] };
    for (const property of properties) property.observe(event, world);
  }
  return properties
    .filter((property) => property.verdict().verdict === 'violated')
    .map(({ id }) => id.slice(11));
}

const polka = [proposes(0, v), prevotes(0, 0, v), prevotes(1, 0, v), prevotes(2, 0, v)];

describe('one-polka', () => {
  const both = [
    prevotes(0, 0, v),
    prevotes(1, 0, v),
    prevotes(3, 0, v),
    prevotes(2, 0, w),
    prevotes(3, 0, w),
  ];
  it('is broken by two values with a quorum in one round', () => {
    expect(violatedVerdicts(...both, prevotes(1, 0, w))).toEqual(['one-polka']);
  });
  it('holds with one vote less, and in different rounds', () => {
    expect(violatedVerdicts(...both)).toEqual([]);
    expect(violatedVerdicts(...polka, ...[0, 1, 2].map((voter) => prevotes(voter, 1, w)))).toEqual([]);
  });
});

describe('lock-rule', () => {
  it('is broken by a PRECOMMIT without a polka, unless a liar sends it', () => {
    expect(violatedVerdicts(...polka.slice(0, 3), precommits(0, 0, v))).toEqual(['lock-rule']);
    expect(violatedVerdicts(...polka.slice(0, 3), precommits(3, 0, v))).toEqual([]);
    expect(violatedVerdicts(...polka.slice(0, 3), precommits(0, 0, null))).toEqual([]);
  });
  it('is broken by a PREVOTE against a lock that no polka opened', () => {
    const locked = [...polka, precommits(0, 0, v)];
    expect(violatedVerdicts(...locked, prevotes(0, 1, w))).toEqual(['lock-rule']);
    expect(violatedVerdicts(...locked, prevotes(0, 1, null), prevotes(0, 2, v))).toEqual([]);
    expect(
      violatedVerdicts(...locked, ...[1, 2, 3].map((voter) => prevotes(voter, 1, w)), prevotes(0, 2, w)),
    ).toEqual([]);
  });
});

describe('valid-value', () => {
  it('is broken by a new value after a polka that the proposer has seen', () => {
    expect(violatedVerdicts(...polka, proposes(1, w))).toEqual(['valid-value']);
    expect(violatedVerdicts(...polka, precommits(1, 0, v), proposes(5, w))).toEqual(['valid-value']);
  });
  it('holds if the proposer repeats the value, or saw no polka', () => {
    expect(violatedVerdicts(...polka, proposes(1, v, 0))).toEqual([]);
    expect(violatedVerdicts(...polka.slice(0, 3), proposes(1, w))).toEqual([]);
    // The proposer may have refused the liar's vote.
    expect(violatedVerdicts(...polka.slice(0, 3), prevotes(3, 0, v), proposes(1, w))).toEqual([]);
  });
});

describe('a vote against a lock', () => {
  const { together, statements } = tendermint.evidence as EvidenceRules;
  const [lock, against] = [precommits(2, 0, v), prevotes(2, 1, w)].map(
    (message) => statements(message)[0],
  ) as [SignedStatement, SignedStatement];
  it('convicts across a billion rounds, with one question', () => {
    const far = { ...against, view: 1_000_000_000 };
    const asked: unknown[] = [];
    const hasQuorum = ({ view }, since) => {
      asked.push([since, view]);
      return false;
    };
    expect(together(lock, far, () => null, hasQuorum)).not.toBeNull();
    expect(asked).toEqual([[0, far.view - 1]]);
  });
  it('convicts if no polka explains it, in whatever order the two are found', () => {
    const convicts = /precommitted one value in round 0 of slot 1 and prevoted another in round 1/;
    for (const pair of [[lock, against] as const, [against, lock] as const])
      expect(
        together(
          ...pair,
          () => null,
          () => false,
        ),
      ).toMatch(convicts);
    expect(
      together(
        lock,
        against,
        () => null,
        ({ view }) => view === 0,
      ),
    ).toBeNull();
  });
});
