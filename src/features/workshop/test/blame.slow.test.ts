/** The analysis of a failure finds the mistaken function, names typos, and plays exceptions. */
import { afterAll, expect, it } from 'vitest';
import { bracha, paxos } from '../../../../test/bench/search/classics.ts';
import { buildSolution } from '../../../../test/bench/workshop/mutants.ts';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { judge, judgeToFirstFailure, readStage, withAttacks } from '../../../../test/support/workshop.ts';
import { toStageRow } from '../../teaching/grading/cli/code/stage.ts';

afterAll(unload);

async function judgeChanged(id, title, before, after, search = false) {
  const { text, solution } = readStage(id);
  const code = solution.replace(before, after);
  const changed = code.split('\n').findIndex((line, at) => line !== solution.split('\n')[at]) + 1;
  expect(changed).toBeGreaterThan(0);
  return { changed, ...(await judge(withAttacks(text, title), code, search)) };
}

it.each([
  [2, 'votes-input', 'rules', ''],
  [3, 'few-votes', 'tallies', 'The leader says both values'],
  [4, 'never-votes-again', 'handlers', 'The next leader crashes'],
  [5, 'reports-nothing', 'rules', 'Only one decides'],
  [5, 'ignores-reports', 'handlers', 'Only one decides'],
  [6, 'forgets-proof', 'handlers', 'Two views later'],
  [6, 'proof-repeats-signer', 'handlers', 'One vote, three times'],
  [5, 'all-reports', 'handlers', 'The leader crashes'],
  [7, 'list-of-old-reports', 'tallies', 'The leader quotes old reports'],
  [7, 'sends-no-list', 'handlers', 'The leader crashes'],
  [8, 'constant-timer', 'handlers', 'A slow network'],
  [8, 'decision-repeats-signer', 'rules', 'A made-up decision'],
])(
  'at stage %i, blames the function that holds the mistake %s',
  async (id, mistake, style, title) => {
    const { code, place } = buildSolution(id, style, mistake);
    const { fatal, trail } = (await judgeToFirstFailure(withAttacks(readStage(id).text, title), code, 0))
      .replay;
    expect([fatal.isCause, fatal.line >= place.first, fatal.line <= place.last]).toEqual([true, true, true]);
    expect(trail.at(-1).line).toBe(fatal.line);
  },
  60_000,
);

it('blames no line where the code could not have known better, and tells the views of both decisions', async () => {
  const { text, start } = readStage(6);
  const { fatal, trail, table } = (await judge(withAttacks(text, 'A made-up vote'), start)).failed.replay;
  expect(fatal.isCause).toBe(false);
  expect(trail[0].event).toBeGreaterThan(trail.at(-1).event);
  expect(table.columns).toEqual(['View 0', 'View 2']);
}, 60_000);

it('blames no helper for accepting a true certificate that the proposal does not carry', async () => {
  const { failed, changed } = await judgeChanged(
    7,
    'Only followers see a certificate',
    'const valid = validChanges(me, view, changes);',
    "const own = me.got('VIEW_CHANGE'), valid = validChanges(me, view, own);",
  );
  expect(failed.replay.fatal).toMatchObject({ line: changed, isCause: false });
}, 60_000);

it.each([
  [7, 'The leader crashes', 'return value ===', 'value ===', /isJustified/],
  [7, 'The leader ignores certificates', '[0]?.value', '[0]?.vaule', /vaule.*typo/],
  [4, 'A slow network', 'me.state.voted = true;', '$& me.stopTimer();', /timer/],
  [3, 'The leader proposes twice', 'me.state.voted)', 'me.state.votd)', /votd.*typo/],
  [3, 'The leader proposes twice', 'me.state.voted =', 'me.state.votde =', /votde.*typo/],
  [3, '', 'me.state.voted = true', 'me.state.list.push(1)', /list.*typo/],
])(
  'at stage %i and "%s", names the line with %s as %s',
  async (id, title, before, after, words) => {
    const { failed, changed, ...value } = await judgeChanged(id, title, before, after);
    const [text, isTypo] = [expect.stringMatching(words), words.source.endsWith('typo')];
    expect(failed.replay.fatal).toEqual({ line: changed, isCause: true, isTypo, text });
    if (isTypo) expect(toStageRow(readStage(id), '', 'a.ts', { ok: true, value }).because).toEqual(text);
  },
  60_000,
);

it('counts only the votes for the value that was decided', async () => {
  const { failed } = await judgeChanged(
    3,
    'The leader proposes twice',
    'me.decide(value)',
    "me.decide(me.got('PREPARE', { from: 0 })[0]?.value ?? value)",
  );
  const decisions = failed.replay.marks.filter(({ kind }) => kind === 'decide');
  expect(new Set(decisions.map(({ value, votes }) => `${value} ${votes}`))).toEqual(new Set(['A 3', 'B 1']));
}, 60_000);

it('takes no undeclared name for a typo if the code uses it on purpose', async () => {
  const { text, start, solution } = readStage(3);
  const run = (code) =>
    judge(
      withAttacks(text, 'A follower crashes'),
      code.replace('voted: false', '').replace('const votes', 'void me.state[value]; $&'),
    );
  expect((await run(solution)).status).toBe('passed');
  expect((await run(start)).failed.replay.fatal.text).not.toContain('typo');
}, 60_000);

it.each([
  'console.assert(true, me.state.round);',
  "const key = (m) => m?.value; key(me.got('PREPARE')[0]); key(me.got('VIEW_CHANGE')[0]);",
])(
  'does not blame the harmless line %s',
  async (line) => {
    const { text, start } = readStage(6);
    const code = start.replace(/VIEW_CHANGE\(me.*\{\n/, `$&${line}\n`);
    expect(code).toContain(line);
    expect((await judge(withAttacks(text, 'A made-up vote'), code)).failed.replay.fatal.isCause).toBe(false);
  },
  60_000,
);

it.each([
  ['a helper that only sends', bracha, bracha.wrong['any-sender'], 'liar: R4; lie: SEND B', "'ECHO', value"],
  [
    'an echo that follows other echoes',
    bracha,
    bracha.wrong['waits-for-all'].replace(
      /ECHO\(me.*/,
      "$& if (me.got('ECHO', { value }).length > me.f) sendOnce(me, 'ECHO', value);",
    ),
    'crash: R4; deliver: SEND to R1; deliver: ECHO',
    'count === me.n',
  ],
  [
    'an acceptor that keeps its promise',
    paxos,
    paxos.right.replace('>= me.quorum', '=== me.n'),
    'crash: R4; deliver: PREPARE; deliver: PROMISE; timeout: R1; deliver: PREPARE',
    '=== me.n',
  ],
])(
  'looks past %s',
  async (_, { stage }, code, steps, mistaken) => {
    const attacked = withAttacks(stage).replace('No faults', `$&\n${steps.replaceAll('; ', '\n')}`);
    const { line, isCause } = (await judge(attacked, code)).failed.replay.fatal;
    expect([isCause, code.split('\n')[line - 1]]).toEqual([true, expect.stringContaining(mistaken)]);
  },
  60_000,
);

it('leads to an honest report with a stray vote, and blames neither its sender nor its reader', async () => {
  const stores = "proof = me.got('PREPARE', { view })";
  const { text, solution } = readStage(6);
  const code = solution
    .replace('proof = votes', stores)
    .replace(
      /\.filter\(\(\{ proof \}\) => .*/,
      '.map((c) => (isCertificate(me, c.proof) ? c : { proof: [] }));',
    );
  const { fatal } = (await judge(withAttacks(text, 'Half a certificate'), code)).failed.replay;
  expect([fatal.isCause, code.split('\n')[fatal.line - 1]]).toEqual([
    false,
    expect.stringContaining("broadcast('VIEW_CHANGE'"),
  ]);
}, 60_000);

it('names the line of a Set in the first state', async () => {
  const { status, line, changed } = await judgeChanged(3, '', 'voted: false', 'seen: new Set(), $&');
  expect([status, line]).toEqual(['mistake', changed]);
});

it.each([
  ['stored', 'A follower plays leader', 'from !== 0'],
  ['search', '', "me.got('PROPOSE', { from: 0 }).length > 1"],
])(
  'plays a %s run up to its exception (%s %s)',
  async (kind, title, condition) => {
    const throws = `if (${condition}) [][0].view; $&`;
    const { status, line, changed, failed, summary } = await judgeChanged(3, title, 'if (from', throws, true);
    expect([status, line, failed.kind, failed.verdict]).toEqual(['mistake', changed, kind, null]);
    expect(summary).toMatch(/liar.*PROPOSE for [AB]/);
    const [{ replica, at }] = failed.replay.trail;
    expect(failed.replay.arrows).toContainEqual(
      expect.objectContaining({ to: replica, arrived: at, isLie: true }),
    );
  },
  120_000,
);
