/** Who is convicted, by which statements, and who is not. The violations are among the positive controls. */
import { describe, expect, it } from 'vitest';
import { collude } from '../../../../src/core/scenario/builders.ts';
import { limits } from '../../../../src/core/sim/limits.ts';
import { traceWithEvidence } from '../../../support/bad-traces/evidence.ts';
import { a, b } from '../../../support/bad-traces/shared.ts';
import { ballot, digestOf, type TraceBuilder } from '../../../support/bad-traces/trace-builder.ts';
import { runWritten } from '../../../support/runs/written.ts';

const [one, other] = [digestOf('A'), digestOf('B')];
const prepare = ballot(0, 'PREPARE', 0, 1, one);
const contrary = ballot(0, 'PREPARE', 0, 1, other);

describe('evidence', () => {
  it('convicts a liar by two votes that correct replicas heard, with both as the proof', () => {
    const trace = lying().hears(1, 0, prepare).hears(2, 0, contrary);
    expect(trace.monitor.accusations()).toEqual([
      {
        replica: 0,
        because: expect.stringMatching(/two PREPAREs.*slot 1/),
        statements: [prepare, contrary],
        event: trace.last,
      },
    ]);
    expect(trace.verdict('evidence').verdict).toBe('holds');
  });

  it('reads votes that are carried in others', () => {
    const carrier = { ...ballot(2, 'COMMIT', 0, 5, one), carries: [contrary] };
    const trace = lying().hears(1, 0, prepare).broadcast(2, carrier);
    expect(accusedReplicas(trace)).toEqual([0]);
  });

  it('reads the certificate of a decision', () => {
    const trace = lying()
      .hears(1, 0, ballot(0, 'COMMIT', 0, 1, one))
      .decide(2, 1, b, { unsent: true });
    expect(accusedReplicas(trace)).toEqual([0]);
  });

  it('ignores what the signature does not cover', () => {
    const trace = lying()
      .hears(1, 0, prepare)
      .hears(2, 0, { ...contrary, forged: true } as never);
    expect(accusedReplicas(trace)).toEqual([]);
    trace.hears(2, 0, contrary);
    expect(accusedReplicas(trace)).toEqual([0]);
  });

  it('a forgery that came first shadows nothing', () => {
    const trace = lying()
      .hears(2, 0, { ...contrary, forged: true } as never)
      .hears(1, 0, prepare);
    expect(accusedReplicas(trace)).toEqual([]);
    expect(accusedReplicas(trace.hears(3, 0, contrary))).toEqual([0]);
  });

  it('a liar cannot make others guilty', () => {
    const forgedVote = { ...ballot(3, 'PREPARE', 0, 1, other), forged: true };
    const carrier = { ...ballot(0, 'COMMIT', 0, 5, one), carries: [forgedVote] } as never;
    const trace = lying()
      .broadcast(3, ballot(3, 'PREPARE', 0, 1, one))
      .hears(1, 0, carrier);
    expect(accusedReplicas(trace)).toEqual([]);
  });

  it('what only liars heard is no evidence', () => {
    const trace = lying().command({ do: 'behave', replica: 3, as: 'liar' });
    trace.hears(1, 0, prepare).hears(3, 0, contrary);
    expect(accusedReplicas(trace)).toEqual([]);
  });

  it('the same vote twice proves nothing', () => {
    expect(
      accusedReplicas(
        lying()
          .hears(1, 0, prepare)
          .hears(2, 0, { ...prepare }),
      ),
    ).toEqual([]);
  });

  it('a statement may convict alone, and two compared ones together', () => {
    const nonsense = ballot(0, 'LONG', 99, 0, one);
    expect(accusedReplicas(lying().hears(1, 0, nonsense))).toEqual([0]);
    const locks = lying()
      .hears(1, 0, ballot(0, 'LOCK', 1, 1, one))
      .hears(1, 0, ballot(0, 'LOCK', 2, 1, other));
    expect(locks.monitor.accusations().map(({ because }) => because)).toEqual(['signed two locks']);
  });

  it('a replica whose state was damaged, or whose disk was lost, is named in good faith', () => {
    const trace = traceWithEvidence().broadcast(1, ballot(1, 'CHECKPOINT', 0, 4, one));
    trace.command({ do: 'corrupt', replica: 1 }).broadcast(1, ballot(1, 'CHECKPOINT', 0, 4, other));
    expect(accusedReplicas(trace)).toEqual([1]);
    expect(trace.verdict('evidence').verdict).toBe('holds');
  });

  it('a fork with f + 1 convictions is what it promises', () => {
    const trace = lying().command({ do: 'behave', replica: 1, as: 'liar' });
    trace.decide(2, 1, a, { voters: [0, 1, 2] }).decide(3, 1, b, { voters: [0, 1, 3] });
    expect(trace.verdict('agreement').verdict).toBe('violated');
    expect(trace.verdict('evidence').verdict).toBe('holds');
    expect(accusedReplicas(trace)).toEqual([0, 1]);
  });

  it('with quorums of 5 among 8, a fork need convict only their overlap of 2', async () => {
    const { report } = await runWritten({
      protocol: { id: 'pbft', replicas: 8, faults: 2, options: { own: { quorum: 5 } } },
      workload: { count: 2, clients: 2 },
      commands: collude(0, 1, { a: [2, 3, 4], b: [5, 6, 7] }),
      until: { violated: 'agreement' },
    });
    const find = (name) => report.verdicts.find(({ property }) => property === name);
    expect([report.f, find('agreement').verdict, find('evidence').verdict]).toEqual([2, 'violated', 'holds']);
    expect(new Set(report.accused.map(({ replica }) => replica))).toEqual(new Set([0, 1]));
    expect(find('evidence').because).toContain('= 2');
  });

  it('forgets no vote because of the slots and views that a liar names', () => {
    const trace = lying().hears(1, 0, prepare);
    for (let at = 2; at <= 600; at++)
      trace.hears(1, 0, ballot(0, 'PREPARE', 0, at, one)).hears(1, 0, ballot(0, 'PREPARE', at, 1, one));
    expect(trace.hears(2, 0, contrary).monitor.accusations()[0].statements).toEqual([prepare, contrary]);
  });

  it('past slotsWithMessages, still convicts, and has both messages if a replica lags there', () => {
    const proofAfter = (slots: number, voters: readonly number[]) => {
      const trace = traceWithEvidence();
      for (let slot = 1; slot <= slots; slot++)
        for (const voter of voters) trace.broadcast(voter, ballot(voter, 'PREPARE', 0, slot, one));
      trace.command({ do: 'behave', replica: 0, as: 'liar' }).hears(2, 0, { ...prepare });
      return trace
        .hears(2, 0, contrary)
        .monitor.accusations()
        .flatMap(({ statements }) => statements);
    };
    expect(proofAfter(limits.slotsWithMessages, [0, 1, 2, 3])).toEqual([prepare, contrary]);
    expect(proofAfter(limits.slotsWithMessages + 1, [0, 1, 2, 3])).toEqual([contrary]);
    expect(proofAfter(limits.slotsWithMessages + 1, [0, 1, 2])).toEqual([prepare, contrary]);
  });

  it('past comparedStatements, a liar has not pushed out its first statement', () => {
    const trace = lying();
    for (let view = 1; view <= limits.comparedStatements + 1; view++)
      trace.hears(1, 0, ballot(0, 'LOCK', view, 1, one));
    trace.hears(1, 0, ballot(0, 'LOCK', 0, 1, other));
    expect(trace.monitor.accusations()[0].statements[0]).toEqual(ballot(0, 'LOCK', 1, 1, one));
  });

  it('past comparedStatements of an honest replica, says that it cannot judge a fork', () => {
    const forkAfter = (locks: number) => {
      const trace = traceWithEvidence();
      for (let view = 1; view <= locks; view++) trace.broadcast(1, ballot(1, 'LOCK', view, 1, one));
      return trace.decide(2, 1, a).decide(3, 1, b, { view: 1 }).verdict('evidence');
    };
    expect(forkAfter(limits.comparedStatements).verdict).toBe('violated');
    expect(forkAfter(limits.comparedStatements + 1)).toMatchObject({
      verdict: 'holds',
      because: expect.stringContaining('unknown'),
    });
  });

  it('past accusationsEach, keeps no further convictions of one replica', () => {
    const trace = lying();
    for (let slot = 1; slot <= 100; slot++) {
      trace.hears(1, 0, ballot(0, 'PREPARE', 0, slot, one));
      trace.hears(2, 0, ballot(0, 'PREPARE', 0, slot, other));
    }
    expect(trace.monitor.accusations()).toHaveLength(16);
  });
});

/** R0 lies. */
function lying(): TraceBuilder {
  return traceWithEvidence().command({ do: 'behave', replica: 0, as: 'liar' });
}

function accusedReplicas({ monitor }: TraceBuilder): readonly number[] {
  return [...new Set(monitor.accusations().map(({ replica }) => replica))];
}
