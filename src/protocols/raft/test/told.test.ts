/** How Raft's runs are told: a pre-vote is not a vote, and a wait is blamed on the replica that is stuck. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { pageSession, runTo, scenarioFrom } from '../../../../test/support/pages.ts';
import { toExportedEvent } from '../../../cli/run/traces/exported-event.ts';
import { listMessageStyles } from '../../../core/kernel/present.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import { verdictsAt } from '../../../session/verdicts/verdicts-at.ts';

const says = goldenWords();

function runOf(preVote: boolean, commands: readonly ScenarioCommand[], events: number) {
  const protocol = { id: 'raft', replicas: 3, options: { own: { random: false, preVote } } };
  const scenario = scenarioFrom({ protocol, workload: { count: 2, everyMs: 1100 } });
  return runTo(pageSession({ scenario, commands }), events);
}

describe('a pre-vote', () => {
  it('has its own rules, messages and tally, and the election after it has the usual ones', async () => {
    const run = await runOf(true, [], 30);
    const { manifest } = run.assembly;
    const frames = Array.from({ length: 30 }, (_, cursor) => run.frame(cursor));
    const inOrder = (all: readonly unknown[]) =>
      [...new Set(all)].filter((name) => /vote|campaign/i.test(`${name}`));
    const types = ['REQUEST-PRE-VOTE', 'PRE-VOTE', 'REQUEST-VOTE', 'VOTE'];
    expect(inOrder(frames.map(({ line }) => line?.rule?.id))).toEqual(
      ['pre-campaign', 'pre-vote', 'campaign', 'vote'].map((rule) => `raft/${rule}`),
    );
    expect(inOrder(frames.flatMap(({ inFlight }) => inFlight.map(({ summary }) => summary.type)))).toEqual(
      types,
    );
    expect(listMessageStyles(manifest).map(({ type }) => type)).toEqual(expect.arrayContaining(types));
    const exported = run.recording
      .slice(0)
      .map((event) => toExportedEvent(event, manifest).text.split(' ')[0]);
    expect(inOrder(exported)).toEqual(types);
    const tallies = frames.map(({ replicas: [first] }) => first?.glyph?.change);
    expect(inOrder(tallies.map((tally) => `${tally?.ring.label} ${tally?.target}`))).toEqual([
      'PRE-VOTE 1',
      'VOTE 1',
    ]);
  });
});

describe('a new leader', () => {
  it('does not call its empty entry a request', async () => {
    const run = await runOf(false, [], 20);
    const lines = Array.from({ length: 20 }, (_, cursor) => run.frame(cursor).line);
    says(lines.find((line) => line?.rule?.id === 'raft/append')?.sentence);
  });
});

describe('a leader that hears nobody', () => {
  it('is named as the reason why a request waits, not the followers that store its entry', async () => {
    const cuts = [1, 2].map((from): ScenarioCommand => ({ atMs: 1000, do: 'cut', from, to: 0 }));
    const run = await runOf(false, cuts, 150);
    const progress = verdictsAt(run, 149).find(({ property }) => property === 'progress');
    expect(progress?.verdict).toBe('pending');
    const subject = { slot: 3, term: 1 };
    const [leader, follower] = run.frame(149).replicas.map(({ waiting }) => waiting);
    expect(leader).toEqual({ subject, needs: 2, type: 'APPENDED', from: [0] });
    expect(follower).toEqual({ subject, part: 'commit', by: 0 });
    expect(progress).toMatchObject({ replicas: [0], because: expect.stringMatching(/leader R0.*APPENDED/) });
    await run.extend(() => run.assembly.engine.state.monitor.firstViolation() !== null);
    expect(run.frame(run.length).broken?.replicas).toEqual([0]);
  });
});
