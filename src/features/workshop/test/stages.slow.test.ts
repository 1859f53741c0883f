/**
 * Each stage opens with an attack on the stage before, and its own solution withstands the stored attacks.
 */
import { existsSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { documentedStage, judge, readStage, withAttacks } from '../../../../test/support/workshop.ts';
import { parseStage } from '../model/parse-stage.ts';

afterAll(unload);

it.each([
  [1, 'agreement', 'me.decide(me.input)'],
  [2, 'agreement', 'me.decide(value)'],
  [3, 'termination', '>= me.n'],
  [4, 'termination', 'start(me)'],
  [5, 'agreement', 'view: me.view, value: me.input'],
  [6, 'agreement', "broadcast('PROPOSE', { view, value })"],
  [7, 'agreement', "broadcast('PREPARE'"],
  [8, 'termination', 'me.decide(value)'],
])(
  'stage %i opens with a violation of %s at %s',
  async (id, verdict, fatal) => {
    const { text, start, solution, lesson, hints } = readStage(id);
    if (id > 1) expect(start).toBe(readStage(id - 1).solution);
    expect(existsSync(fromRoot(`src/features/course/files/lessons/${lesson}.lesson.txt`))).toBe(true);
    expect(hints).not.toEqual([]);
    const { failed, checks } = await judge(text, start, true);
    expect([failed.kind, failed.verdict, checks.at(-1).status]).toEqual(['stored', verdict, 'skipped']);
    expect(start.split('\n')[failed.replay.fatal.line - 1]).toContain(fatal);
    for (const { sent, arrived } of failed.replay.arrows.filter(({ arrived }) => arrived !== null))
      expect(sent < arrived && arrived <= failed.replay.end).toBe(true);
    expect((await judge(text, solution, Boolean(process.env.SEARCH))).status).toBe('passed');
  },
  120_000,
);

it.each([1, 2, 3, 4, 5, 6, 7, 8, 'free'])('silence fails stage %s', async (id) => {
  const { failed } = await judge(withAttacks(readStage(id).text), readStage('free').start);
  expect(failed.verdict).toBe('termination');
});

it('draws the fork of the documented stage, and marks only what was counted', async () => {
  const { start } = parseStage(documentedStage).value;
  const { arrows, marks, replicas, table } = (await judge(documentedStage, start)).failed.replay;
  expect(replicas.map(({ role }) => role)).toEqual(['liar', 'honest', 'honest', 'honest']);
  expect(arrows.filter(({ matters }) => matters)).toMatchObject([
    { type: 'PROPOSE', from: 0, to: 1, value: 'A', sent: 0, arrived: 1, isLie: true },
    { type: 'PROPOSE', from: 0, to: 2, value: 'B', sent: 0, arrived: 1 },
    { type: 'VOTE', from: 0, to: 1, value: 'A', sent: 1, arrived: 2 },
    { type: 'VOTE', from: 0, to: 2, value: 'B', sent: 1, arrived: 2 },
  ]);
  expect(marks).toMatchObject([
    { kind: 'decide', replica: 1, value: 'A', at: 2, line: 13, votes: 2 },
    { kind: 'decide', replica: 2, value: 'B', at: 2, line: 13 },
    { kind: 'decide', replica: 3, value: 'B', at: 2, line: 13 },
  ]);
  expect(table.notes[0].match(/R\d/g)).toEqual(['R1', 'R0', 'R1', 'R2', 'R0', 'R2']);
  const mended = await judge(documentedStage, start.replace('>= 2', '>= 3'));
  expect(mended.status).toBe('passed');
  expect(mended.checks[1].replay.arrows.filter(({ isLie, matters }) => isLie && matters)).toHaveLength(6);
});

it('counts the votes with which a replica waits', async () => {
  const { text, start } = readStage(3);
  const { marks } = (await judge(withAttacks(text, 'A follower crashes'), start)).failed.replay;
  expect(marks.filter(({ kind }) => kind === 'waits').map(({ votes }) => votes)).toEqual([3, 3, 3]);
});

it('counts the votes in a proof that makes a replica decide', async () => {
  const { text, solution } = readStage(8);
  const { marks } = (await judge(withAttacks(text, 'The liar tells only one'), solution)).checks[1].replay;
  expect(marks.filter(({ kind }) => kind === 'decide').map(({ votes }) => votes)).toEqual([3, 3, 3]);
});

it('shows the votes in a message, and the leader’s vote after its proposal', async () => {
  const { text, start } = readStage(6);
  const { arrows } = (await judge(withAttacks(text, 'A made-up vote'), start)).failed.replay;
  expect(arrows.filter(({ from, to }) => from === 0 && to === 2).map(({ sent }) => sent)).toEqual([0, 1]);
  expect(arrows.find(({ isLie, view }) => isLie && view === 2).carries).toEqual([
    { value: 'B', view: 1, signers: 1 },
  ]);
});

it.each(['A', 'B'])('a leader that always says %s violates validity', async (value) => {
  const { text, solution } = readStage(1);
  const { failed } = await judge(text, solution.replace('me.input', `'${value}'`));
  expect([failed.verdict, failed.replay.fatal.line]).toEqual(['validity', 8]);
});

it('other names for the messages do not escape the stored lies', async () => {
  const { text, start } = readStage(2);
  expect(await judge(text, start.replaceAll('PROPOSE', 'SAY'))).toMatchObject({ status: 'mistake', line: 4 });
});

it.each([
  [3, 'votes.length', 'votes.filter(({ from }) => from < 3).length', 'failed'],
  [5, 'slice(-1)', 'slice(0, 1)', 'failed'],
  [5, /sort.*\[0\]/, 'at(-1)', 'failed'],
  [4, /setTimer\(.*\)/g, 'setTimer(10)', 'failed'],
  [4, /setTimer\(/g, 'setTimer(1000 * ', 'passed'],
  [1, /'value' }(.*)me.input(.*)/s, "'value', key: 'view' }$1me.input, key: 7$2", 'mistake'],
  [1, /messages: {(.*)on: {/s, 'messages: { SAY: {},$1on: { SAY() {},', 'mistake'],
  [
    1,
    '{ from, value }) {',
    'm) { const { from, value } = { ...m }; me.state = [m, JSON.stringify(m)];',
    'passed',
  ],
  [1, '{ from, value }', '{ sender: from, value }', 'mistake'],
  [1, /if \(me.id.*/, 'me.signers.x ??= me.input; me.decide(me.signers.x);', 'mistake'],
])(
  'judges stage %i with %s changed to %s',
  async (id, before, after, status) => {
    const { text, solution } = readStage(id);
    expect((await judge(text, solution.replace(before, after))).status).toBe(status);
  },
  60_000,
);

it.each([
  ...[4, 5, 6, 7].map((id) => [
    id,
    'The next leader crashes',
    'me.setTimer(2 ** me.view);',
    '',
    'timeout(me)',
  ]),
  [3, 'A follower plays leader', 'from !== me.leader', 'false', "broadcast('PREPARE'"],
  [4, 'The next leader crashes', 'me.state.voted = false;', '', 'timeout(me)'],
  [5, 'The first leader leads again', 'view !== me.view', 'false', "broadcast('PREPARE'"],
  ...[6, 7, 8].map((id) => [
    id,
    'The leader proposes twice',
    'me.state.voted = true;',
    '',
    "broadcast('PREPARE'",
  ]),
  [6, 'A follower plays the new leader', 'from !== me.leader', 'false', "broadcast('PREPARE'"],
  [6, 'The leader reopens an old view', 'view !== me.view', 'false', "broadcast('PREPARE'"],
  [
    6,
    'The old leader proposes again',
    'view !== me.view || from !== me.leader',
    'from !== view % me.n',
    "broadcast('PREPARE'",
  ],
  [7, 'The leader reopens an old view', 'view !== me.view', 'false', "broadcast('PREPARE'"],
  [8, 'The old leader proposes again', 'view < me.view', 'false', "broadcast('PREPARE'"],
  [7, 'The leader crashes', '?? value', '?? me.input', '?? value'],
])(
  'at stage %i, "%s" shows the line of a mistake in %s',
  async (id, title, before, after, fatal) => {
    const { text, solution } = readStage(id);
    const { failed } = await judge(withAttacks(text, title), solution.replace(before, after));
    expect(solution.split('\n')[failed.replay.fatal.line - 1]).toContain(fatal);
  },
  60_000,
);

it('tells all votes of a replica that counts across views', async () => {
  const { text, solution } = readStage(4);
  const code = solution.replace("got('PREPARE', { view,", "got('PREPARE', {");
  const { table } = (await judge(withAttacks(text, 'Votes from other views'), code)).failed.replay;
  expect(table.notes[0].match(/R1 has[^.]*/)[0].match(/view \d/g)).toHaveLength(3);
});

it('blames a timer that does not grow', async () => {
  const { text, solution } = readStage(4);
  const { failed } = await judge(withAttacks(text, 'A slow network'), solution.replace('2 ** me.view', '1'));
  expect(solution.split('\n')[failed.replay.fatal.line - 1]).toContain('2 ** me.view');
}, 60_000);

it('blames a timer that lets a replica run ahead', async () => {
  const { text, start } = readStage(8);
  const { fatal, table } = (await judge(withAttacks(text, 'One replica runs ahead'), start)).failed.replay;
  expect(start.split('\n')[fatal.line - 1]).toContain('2 ** me.view');
  expect(table.entries.find(({ column }) => column > 0).replica).toBe(3);
}, 60_000);

it('tells what a new leader has heard, and what a pass teaches', async () => {
  const { text, solution, success } = readStage(5);
  const { checks, summary } = await judge(withAttacks(text, 'Only one decides'), solution);
  expect(checks[1].replay.table.entries.filter(({ column }) => column === 1)).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ replica: 2, kind: 'message', detail: '[A ×1 v0]' }),
      expect.objectContaining({ replica: 1, kind: 'proposal', value: 'A' }),
    ]),
  );
  expect([success.length > 0, summary.startsWith(success)]).toEqual([true, true]);
}, 60_000);

it('reports the stored attacks first, and then the same finding of the search each time', async () => {
  const { text, solution } = readStage(3);
  const [stage, code, reports] = [withAttacks(text), solution.replace('me.quorum', '2'), []];
  const judged = await judge(stage, code, true, ({ checks }) =>
    reports.push(checks.map(({ status }) => status)),
  );
  expect(reports[0]).toEqual(['passed', 'waiting']);
  expect(judged.failed).toMatchObject({ kind: 'search', verdict: 'agreement' });
  expect(await judge(stage, code, true)).toEqual(judged);
}, 120_000);

it.each([
  [1, 'liars: 0', 'liars: 1'],
  [4, 'timeouts: no', 'timeouts: yes'],
])(
  'the search at stage %i keeps to "%s"',
  async (id, rule, stronger) => {
    const { text, solution } = readStage(id);
    expect((await judge(withAttacks(text), solution, true)).status).toBe('passed');
    expect((await judge(withAttacks(text).replace(rule, stronger), solution, true)).failed.kind).toBe(
      'search',
    );
  },
  300_000,
);

it('the search’s liar cannot make up a trusted type', async () => {
  const { text, solution } = readStage(1);
  expect((await judge(text.replace('liars: 0', 'liars: 1\ntrusted: PROPOSE'), solution, true)).status).toBe(
    'passed',
  );
}, 120_000);
