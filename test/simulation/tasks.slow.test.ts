/** What is asked of every protocol with inputs, where other suites ask for clients, a ledger or a log. */

import { describe, expect, it } from 'vitest';
import { replicaLines } from '../../src/app/stage/glyphs/replica-lines.ts';
import { goalId, listGoals } from '../../src/app/store/state/goals.ts';
import { packs } from '../../src/assembly/protocols.ts';
import { decisionVerb } from '../../src/core/kernel/spec.ts';
import { nameOfValue } from '../../src/core/kernel/verdicts/values.ts';
import { formatText } from '../../src/core/text/fill.ts';
import { withBoard } from '../../src/session/board/board-of.ts';
import { isAllDone } from '../../src/session/frames/all-done.ts';
import { explainEvent } from '../../src/session/frames/text/explain.ts';
import { visibleFrame } from '../../src/session/local-view/visible.ts';
import { good, openScenario } from '../support/pages.ts';
import { logIds, taskIds } from '../support/runs/budget.ts';
import { catalogueRun, column, getGrid, gridAt, whyAt } from '../support/runs/grids.ts';
import {
  type Act,
  behave,
  type LieRun,
  runSource,
  saidBy,
  violatedVerdicts,
} from '../support/runs/lie-runs.ts';

const EVENTS = 400;

describe.each(packs.filter(({ definition }) => taskIds.includes(definition.id)))('$definition.id', (pack) => {
  const { definition, scenarios } = pack;
  const { values } = definition.spec;
  const did = decisionVerb(definition.spec) === 'decide' ? 'decided' : 'delivered';
  const [first] = scenarios;
  const runWith = (acts: readonly Act[]) =>
    runSource({
      ...first,
      commands: acts.map((act) => ({ atMs: 0, ...act })),
      until: { quiet: true, ms: 3000 },
    });

  it.each([...scenarios, ...pack.plantedBugs])(
    '$id: ring and board show the decisions of the trace',
    async ({ id }) => {
      const run = await catalogueRun(id, EVENTS);
      const frame = withBoard(run, run.frame(run.length));
      const board = getGrid(frame);
      expect([frame.clients, board.account, board.key]).toEqual([[], '', []]);
      const commits = run.recording
        .slice(0, run.length)
        .flatMap((event) =>
          event.kind === 'replica'
            ? event.effects.flatMap((effect) => (effect.kind === 'commit' ? { ...effect, event } : []))
            : [],
        );
      for (const replica of frame.replicas.filter(({ behaviour }) => behaviour === 'honest')) {
        const own = commits.findLast(({ event }) => event.replica === replica.id);
        const name = own && nameOfValue(values, own.digest);
        const cell = column(board, did)[board.rows.findIndex((row) => row.replicas.includes(replica.id))];
        expect([replica.decided, cell.letter ?? (cell.text || undefined)]).toEqual([name, name]);
        const words = replicaLines(replica, { frame, slot: 1, letters: new Map(), keepsVotes: false }).map(
          ({ forms }) => forms[0],
        );
        expect(words.includes(`${did} ${name}`)).toBe(own !== undefined);
        expect(words.join()).not.toMatch(/\bview\b/);
      }
      for (const event of run.recording.slice(0, run.length))
        expect(explainEvent(event, run.wording).sentence).not.toMatch(/\b(value [0-9a-f]{4}|slot)\b/);
    },
  );

  it('a decision names its event, and a local view shows no other', async () => {
    const run = await catalogueRun(first.id, EVENTS);
    const { index } = whyAt(run, run.length, 1, did).event;
    expect([index, index + 1].map((cursor) => column(gridAt(run, cursor), did)[1].form)).toEqual([
      'empty',
      'final',
    ]);
    run.withBoard = (frame) => withBoard(run, frame);
    const seen = visibleFrame({ run, replica: 1, hidesLiar: false }, run.frame(run.length));
    expect(seen.replicas.flatMap(({ id, decided }) => (decided === undefined ? [] : id))).toEqual([1]);
    expect(getGrid(seen).rows).toHaveLength(1);
  });

  it.each([...values.keys()].slice(0, 2))(
    'the page restarts with the input %i, and the run ends with it',
    async (value) => {
      const { engine } = await openScenario(first.id);
      const { info, frame: start } = good(await engine.restart({ inputs: [value] }));
      expect([info.clients, [...new Set(info.task?.inputs)]]).toEqual([0, [value]]);
      const end = good(await engine.move(start.cursor, { kind: 'quiet' }));
      expect([end.frame.replicas[1].decided, isAllDone(end.frame, end.info)]).toEqual([values[value], true]);
      const down = good(await engine.intervene(end.frame.cursor, { do: 'crash', replica: 1 }));
      expect(column(getGrid(down.frame), did)[1].letter).toBe(values[value]);
    },
  );

  it('the page offers nothing about clients, and a liar says what its form makes up', async () => {
    const { engine, at } = await openScenario(first.id);
    const offered = [...at.info.protocol.behaviours.map(({ id }) => id), ...listGoals(at.info).map(goalId)];
    expect(offered.filter((id) => /client|repl(y|ies)|REQUEST|REPLY|corrupt|answer/.test(id))).toEqual([]);
    let { cursor } = good(
      await engine.intervene(at.frame.cursor, { do: 'behave', replica: 1, as: 'silent' }),
    ).frame;
    for (const { type, valueField, numbers } of at.info.task.sayable) {
      const content = {
        ...Object.fromEntries(numbers.map(({ name, least }) => [name, least])),
        type,
        [valueField]: 1,
      };
      const { frame } = good(await engine.intervene(cursor, { do: 'say', replica: 1, to: [2], content }));
      const said = frame.inFlight.filter(({ from, summary }) => from === 1 && summary.type === type);
      expect(said.map(({ summary }) => nameOfValue(values, summary.digest))).toContain(values[1]);
      ({ cursor } = frame);
    }
  });

  it('refuses a payment, and a log beside it', async () => {
    const { engine } = await openScenario(first.id);
    const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };
    expect(await engine.intervene(1, { do: 'submit', row })).toHaveProperty('problem');
    expect(await engine.keepProtocol(1, logIds[0])).toHaveProperty('problem');
  });

  it.each([1, 2, 3, 7])('keeps its promises among %i replicas', async (replicas) => {
    const { faults: _, ...protocol } = first.protocol;
    const run = await runSource({
      ...first,
      protocol: { ...protocol, replicas },
      network: { ...first.network, links: [] },
      commands: [],
      until: { quiet: true, ms: 3000 },
    });
    expect(violatedVerdicts(run)).toEqual([]);
  });

  it.each([
    ['silent', {}],
    ['silent-to', { to: [1] }],
    ['delay', { byMs: 30 }],
    ['garbage', { share: 100 }],
    ['equivocate', {}],
    ['puppet', {}],
  ])('%s changes what the liar sends', async (as, parameters) => {
    const said = (run: LieRun) =>
      saidBy(run, 0).map(({ to, dueAt, message }) => [
        to,
        dueAt,
        formatText(definition.summary(message).text),
      ]);
    const lied = await runWith([behave(0, as, parameters)]);
    expect(lied.report.refusals).toEqual([]);
    expect(said(lied)).not.toEqual(said(await runWith([behave(0, 'bribed')])));
  });
});
