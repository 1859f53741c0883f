/** What the product makes of Paxos: "chosen" on the board, and quorums that the options set. */
import { describe, expect, it } from 'vitest';
import { good, openScenario, pageSession, runTo, scenarioFrom } from '../../../../test/support/pages.ts';
import { catalogueRun, getGrid, gridAt } from '../../../../test/support/runs/grids.ts';
import { runSource, violatedVerdicts } from '../../../../test/support/runs/lie-runs.ts';
import { crash, drop } from '../../../core/scenario/builders.ts';
import { oneTransfer } from '../../../core/scenario/planted.ts';
import { createEngine } from '../../../engine/engine.ts';
import { withBoard } from '../../../session/board/board-of.ts';
import { listChoices } from '../../../session/board/chosen.ts';
import { createBoardSource } from '../../../session/board/source.ts';
import { visibleFrame } from '../../../session/local-view/visible.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { afterCrash, paxosSettings, pay, rivals, steady } from '../scenarios/script.ts';

const cursorAt = (run: PageRun, ms: number): number =>
  run.recording.slice(0, run.length).findIndex(({ at }) => at > 1_000 * ms);
const chosenAt = (run: PageRun, ms: number) =>
  listChoices(createBoardSource(run, run.frame(cursorAt(run, ms))));
const boardAt = (run: PageRun, ms: number) => gridAt(run, cursorAt(run, ms));
const sourceWith = (replicas: number, own: Record<string, number>, script: object) => ({
  version: 1,
  id: 'quorums',
  protocol: paxosSettings(replicas, own),
  ...script,
});

describe('the board', () => {
  it('calls a value chosen with the last acceptance of a quorum, and then names who knows it', async () => {
    const run = await catalogueRun('paxos-first', 30);
    expect(boardAt(run, 30)).toMatchObject({ brackets: [{ replicas: [0], needed: 2 }] });
    expect([chosenAt(run, 30), chosenAt(run, 40)]).toMatchObject([[], [{ slot: 1, view: 1 }]]);
    const named = [30, 40, 50, 60].map((ms) => boardAt(run, ms).outlook?.match(/R\d|$/g)?.join(''));
    expect(named).toEqual([undefined, '', 'R0', undefined]);
  });

  it('says that nothing is chosen while a duel spreads the acceptances over ballots', async () => {
    const run = await catalogueRun('paxos-duel', 200);
    const boards = [60, 80, 100, 120, 140].map((ms) => ({ ...boardAt(run, ms), chosen: chosenAt(run, ms) }));
    expect(boards.find(({ brackets }) => brackets.length > 1)).toMatchObject({
      chosen: [],
      outlook: expect.stringContaining('slot 1'),
    });
  });

  it('keeps a value chosen when its acceptors have gone on to other ballots', async () => {
    const run = await catalogueRun('bug-promise-not-raised', 70);
    const holding = boardAt(run, 80).rows.filter(({ cells }) => cells[1].letter === 'B');
    expect([holding.length, chosenAt(run, 80)]).toMatchObject([2, [{ view: 2, replicas: [1, 2, 4] }]]);
  });

  it('does not add up the acceptances of different ballots', async () => {
    const run = await catalogueRun('paxos-duel', 60);
    expect(boardAt(run, 45).rows.map(({ cells }) => cells[1].letter)).toEqual(['A', 'A', undefined]);
    expect([chosenAt(run, 45), boardAt(run, 45).brackets]).toMatchObject([
      [],
      [{ replicas: [0] }, { replicas: [1] }],
    ]);
  });

  it('shows a replica the same, whether or not a quorum has accepted', async () => {
    const worlds = [
      ['r0>3#2', 'r0>4#2'],
      ['r0>2#2', 'r0>3#2', 'r0>4#2'],
    ].map(async (lost) => {
      const scenario = scenarioFrom(sourceWith(5, {}, afterCrash(45, ...drop(35, ...lost))));
      const run = await runTo(pageSession({ scenario, commands: [] }), 40);
      const seen = visibleFrame({ run, replica: 1, hidesLiar: false }, run.frame(cursorAt(run, 45)));
      return [chosenAt(run, 45).length, getGrid(withBoard(run, seen))];
    });
    const [chosen, open] = await Promise.all(worlds);
    expect([chosen[0], open[0]]).toEqual([1, 0]);
    expect(chosen[1]).toEqual(open[1]);
  });
});

describe('flexible quorums', () => {
  const halves = {
    atMs: 0,
    do: 'partition',
    groups: [
      [0, 1],
      [2, 3],
    ],
  } as const;

  it.each([
    { promises: 3, acceptances: 2, forks: false },
    { promises: 2, acceptances: 3, forks: false },
    { promises: 2, acceptances: 2, forks: true },
  ])(
    '$promises promises and $acceptances acceptances of four: forks and warns $forks',
    async ({ forks, ...own }) => {
      const source = sourceWith(4, own, { ...rivals(halves), until: { ms: 500, violated: 'agreement' } });
      const { info } = good(await createEngine().open({ kind: 'json', value: source }, 'inline'));
      expect([violatedVerdicts(await runSource(source)).length > 0, 'tooSmall' in info]).toEqual([
        forks,
        forks,
      ]);
      expect(info.cluster.quorum).toBe(own.acceptances);
    },
  );

  it.each([
    [5, 1],
    [6, 1],
  ])('%i promises among five tolerate no crash, and get a warning', async (promises, acceptances) => {
    const value = sourceWith(5, { promises, acceptances }, {});
    const { info } = good(await createEngine().open({ kind: 'json', value }, 'inline'));
    expect(info).toMatchObject({ faults: 0, tooSmall: expect.stringContaining(`${promises}`) });
  });

  it('zero gives the majority back, and the settings leave both numbers to the listing', async () => {
    const { engine } = await openScenario('paxos-disjoint');
    const { info } = good(await engine.restart({ own: { promises: 0 } }));
    expect([info.counts.filter(({ isOwn }) => isOwn), 'tooSmall' in info]).toEqual([[], false]);
  });

  it('no progress is promised while a majority is too few to promise', async () => {
    const commands = [...crash(70, 0, 1), pay(80, 0, '40')];
    const script = { network: steady, workload: oneTransfer, commands, until: { ms: 25_000 } };
    const { report } = await runSource(sourceWith(5, { promises: 4, acceptances: 2 }, script));
    expect(report.verdicts.find(({ property }) => property === 'progress')?.verdict).toBe('pending');
  });
});
