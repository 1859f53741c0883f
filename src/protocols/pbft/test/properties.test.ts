/** PBFT's own verdicts: a hand-made bad trace trips each, and a good one trips none. */
import { describe, expect, it } from 'vitest';
import type { Property } from '../../../core/kernel/verdicts/property.ts';
import { pbft } from '../index.ts';
import {
  A,
  at,
  B,
  backed,
  bad,
  broadcast,
  claiming,
  commitEffect,
  forgetting,
  judgeEvents,
  keeping,
  preparedA,
  stable,
  took,
  worldOf,
} from './support/bad-traces.ts';
import { defaultOptions } from './support/host.ts';
import { checkpointProof, commit, prepare, proposal } from './support/messages.ts';

describe('bad traces', () => {
  it.each(bad)('%s: %s', (id, _, events, replicas, because) => {
    const verdicts = judgeEvents(events);
    expect(verdicts[id]).toMatchObject({ verdict: 'violated', replicas, event: events.at(-1)?.index });
    expect(verdicts[id]?.because).toContain(because);
    const others = Object.entries(verdicts).filter(([other]) => other !== id);
    expect(others.every(([, verdict]) => verdict.verdict === 'holds')).toBe(true);
  });
  it.each(bad)('%s: nothing is held against liars: %s', (id, _, events) => {
    expect(judgeEvents(events, worldOf([0, 1, 2, 3]))[id]?.verdict).toBe('holds');
  });
});

describe('a long run', () => {
  const later = Array.from({ length: 600 }, (_, index) => index + 2);

  it('hides no contradiction in its first slot', () => {
    const steps = (replica: number, slot: number, digest: string) =>
      at(replica, [broadcast(commit(replica, proposal(0, slot, digest))), stable(slot, digest)]);
    const verdicts = judgeEvents([...[1, ...later].map((slot) => steps(1, slot, A)), steps(2, 1, B)]);
    expect(verdicts['pbft/prepared-unique'].verdict).toBe('violated');
    expect(verdicts['pbft/checkpoint-agree'].verdict).toBe('violated');
  });

  it('still knows who prepared a slot in its first view', () => {
    const prepared = later.map((view) => {
      const proposed = proposal(view, 2, A);
      const certificate = { proposal: proposed, prepares: [0, 1, 2].map((id) => prepare(id, proposed)) };
      return at(1, [{ kind: 'persist', key: 'prepared/2', value: { certificate } }]);
    });
    const verdicts = judgeEvents([...backed, ...prepared, at(3, [commitEffect(1, 0, A)])]);
    expect(verdicts['pbft/commit-backed'].verdict).toBe('holds');
  });
});

describe('good traces', () => {
  it('trip nothing', () => {
    const verdicts = judgeEvents([
      ...backed,
      at(1, [broadcast(commit(1, preparedA(1)))]),
      at(2, [broadcast(commit(2, preparedA(1)))]),
      at(2, [broadcast(commit(2, proposal(1, 1, B)))]),
      at(1, [stable(4, A), broadcast(prepare(1, preparedA(12)))]),
      at(2, [stable(4, A)]),
      at(3, [commitEffect(1, 0, A)]),
      at(2, took, keeping),
      at(1, [{ kind: 'refuse', why: 'new-view-wrong-proposals', because: {} }], forgetting),
      at(2, took, claiming(2, checkpointProof(4, A))),
    ]);
    expect(Object.values(verdicts).map((verdict) => verdict.verdict)).toEqual(Array(5).fill('holds'));
  });
  it('a copy goes on by itself', () => {
    const [event, second] = [at(1, [stable(4, A)]), at(2, [stable(4, B)])];
    const all = pbft.properties({ replicas: 4, faults: 1, options: defaultOptions });
    const property = all.find(({ id }) => id === 'pbft/checkpoint-agree') as Property;
    property.observe(event, worldOf());
    const copy = property.clone();
    copy.observe(second, worldOf());
    expect([property.verdict().verdict, copy.verdict().verdict]).toEqual(['holds', 'violated']);
    expect(copy.clone().verdict()).toEqual(copy.verdict());
  });
});
