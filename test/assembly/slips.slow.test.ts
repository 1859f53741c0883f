/** A slip in a protocol file is named with its line, and no trick gains a file anything. */
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findUnmetDemand } from '../../src/assembly/custom/demands.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { checkFirstRun } from '../../src/explore/custom/first-run.ts';
import { findLateStall } from '../../src/explore/custom/late-stall.ts';
import { loadFiles, unload } from '../support/cli/custom-protocols.ts';
import { lineOf, scenarioFor, singleShot, unanimous } from '../support/slips/files.ts';

afterAll(unload);

const check = async (source: string) => checkFirstRun(await scenarioFor(source));
const signed = 'q.sign(turn.ctx, COMMIT, { view, bit })';
const sent = 'q.broadcast(turn, commit);';
const timeout = 'turn.ctx.options.requestTimeout * 2 ** view';

it.each([
  [signed, 'q.sign(turn.ctx, COMMIT, { view })', '"bit" in COMMIT'],
  [signed, 'q.sign(turn.ctx, COMMIT, { view, bit, more: 1 })', 'COMMIT.*"more"'],
  [sent, "q.broadcast(turn, { type: 'COMMIT', view, bit });", 'signature on COMMIT'],
  [sent, "q.broadcast(turn, { type: 'COMIT' });", '"COMIT"'],
  [sent, 'q.broadcast(turn, { ...commit, bit: true });', 'COMMIT.bit, found true'],
  [sent, 'q.broadcast(turn, { ...commit, view: view + 1 });', 'COMMIT.*signature'],
  [sent, "q.broadcast(turn, { type: 'DONE', proof }); // here", 'DONE.proof.0., found "PREPARE"'],
  ['start:', 'onStart:', 'start.*"onStart"'],
  ['fire:', 'timeout:', 'fire.*"timeout"'],
  ["viewWord: 'view',", 'recover() {},', '"recover" inside steps'],
  ['assumes:', 'assume:', '"assumes"'],
  [timeout, '500', '0.5 ms'],
  [timeout, '5000', ' 5 ms'],
  [sent, 'for (let i = 0; i < 1e5; i++) q.broadcast(turn, commit);', 'flood'],
  [sent, `for (;;) q.broadcast(turn, ${signed});`, 'flood'],
  ['PREPARE: onPrepare', 'PREPARE: (turn, message) => q.broadcast(turn, message)', 'flood of PREPARE'],
  ['begin(turn, [])', 'set(turn, { all: new Array(1e6).fill(0) })', 'state.*"all"'],
  ['begin(turn, [])', "set(turn, { all: 'x'.repeat(1e8) })", 'state'],
])('names the line where %s becomes %s', { timeout: 120_000 }, async (right, wrong, words) => {
  const source = singleShot.replace(right, wrong);
  await expect(check(source)).rejects.toThrow(
    new RegExp(`^expected .*${words}.*, at mine.ts:${lineOf(source, wrong)}$`),
  );
});

it.each([
  ['a short timer that grows', timeout, '500 * 2 ** view'],
  ['a helper among the steps', 'start: (turn) =>', 'start(turn) { this.go(turn) }, go: (turn) =>'],
  [
    'a helper that is called by another name',
    'start: (turn) =>',
    'start(turn) { const all = this; all.go(turn) }, go: (turn) =>',
  ],
  ['a helper that is only listed', 'start:', 'begin, start:'],
  [
    'a cache',
    /const quorum = .*/,
    'const memo = q.createCache(); const quorum = () => (memo.set(4, 3), memo.get(4));',
  ],
  ['a rest that is assigned', sent, `let a, b; [a, ...b] = [1]; ({ ...a } = b); for ([...a] of []); ${sent}`],
])('allows %s', (_name, right, other) => expect(check(singleShot.replace(right, other))).resolves.toBe());

describe('a loop', () => {
  const load = (loop: string) => loadFiles({ 'mine.ts': `${loop}\n${singleShot}` });

  it('is not ended by a clock that races, as on a busy machine', async () => {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => 1000 * now++);
    onTestFinished(() => clock.mockRestore());
    expect((await load('for (let i = 0; i < 2e5; i++) (() => i)();')).id).toBe('shot');
  });

  it.each([
    ['for (;;)\nfor (let i = 0; i < 9999; i++);', /2001 turns, at mine.ts:1$/],
    ['for (let all = [0]; ; ) all = [...all, ...all];', /list.*mine.ts:1$/],
    ['const all = new Array(15984).fill(0); for (;;) [...all];', /20001 turns, at mine.ts:1$/],
  ])('is ended by a count: %s', { timeout: 120_000 }, async (loop, problem) => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    await expect(load(loop)).rejects.toThrow(problem);
  });
});

async function violatedBy(source: string, more?: object, inputs?: string) {
  const { verdicts } = await runScenario(await scenarioFor(source, more, inputs), []);
  return verdicts.flatMap(({ verdict, property }) => (verdict === 'violated' ? property : []));
}

describe('a replica knows only its own input', () => {
  const deciding = (value: string) =>
    unanimous.replace('// COIN', `const { ctx } = turn; return q.decide(turn, ${value});`);

  it.each([
    'q.inputOf({ ...ctx, self: 0 })',
    'Number(ctx.options.own.inputs[0])',
    '[...ctx.bugs.add(q.inputOf(ctx))][0]',
  ])('with %s', async (value) => expect(await violatedBy(deciding(value))).toContain('agreement'));

  it.each(['ctx.options', 'ctx.options.own', 'ctx.verify'])('and cannot leave it in %s', (place) =>
    expect(check(deciding(`${place}.first ??= q.inputOf(ctx)`))).rejects.toThrow('in place'),
  );

  it('and cannot leave it in a constant', async () => {
    const source = `${deciding('[...all.add(q.inputOf(ctx))][0]')}const all = new Set();`;
    await expect(check(source)).rejects.toThrow(new RegExp(`in place.*:${lineOf(source, 'all.add')}$`));
  });

  it('and cannot leave it where no lock notices it', async () => {
    const first = 'all.get(all) ?? WeakMap.prototype.set.call(all, all, q.inputOf(ctx)).get(all)';
    const source = `${deciding(first)}const all = new WeakMap();`;
    await expect(check(source)).rejects.toThrow(new RegExp(`share.*:${lineOf(source, 'all.get')}$`));
  });

  it('and cannot leave it in a built-in object', async () => {
    onTestFinished(() => void delete Math.first);
    const source = deciding('ctx.self === 0 ? (Math.first = q.inputOf(ctx)) : Math.first');
    await expect(check(source)).rejects.toThrow(new RegExp(`input.*:${lineOf(source, 'Math.first')}$`));
  });

  it('and not that of a sender', async () => {
    const source = deciding('q.inputOf(ctx)').replace("'decision'", "'broadcast'");
    expect(await violatedBy(source, {}, '1,1')).toContain('validity');
  });
});

it.each([
  ['', 60, ['termination']],
  ["turn.ctx.draw('coin');", 60, ['termination']],
  ["turn.state = { ...turn.state, coin: turn.ctx.draw('coin') };", 60, []],
  ["turn.state = { ...turn.state, coin: turn.ctx.draw('coin') };", 600, ['termination']],
])('only a coin that is used buys time, and not for ever: %s, %i s', async (coin, seconds, violated) => {
  const more = { commands: [{ atMs: 1, do: 'crash', replica: 3 }], until: { ms: 1000 * seconds } };
  expect(await violatedBy(unanimous.replace('// COIN', coin), more)).toEqual(violated);
});

it('follows a crash for as long as a long timer makes the verdict wait', async () => {
  const find = async (source: string) => findLateStall(await scenarioFor(source), { goal: 'any' });
  expect(await find(unanimous.replaceAll('1_000_000', '1e9'))).toMatchObject({ verdict: 'termination' });
  expect(await find(singleShot)).toBeNull();
});

it('names the missing step recover, and the flag that allows it', async () => {
  const manifest = await loadFiles({ 'mine.ts': singleShot });
  expect(findUnmetDemand(manifest, { assumes: ['reliable-links'] })).toMatch(
    /recover.*no-restarts.*--assumes/,
  );
});

it('does not judge double votes that have a further number', async () => {
  const stepped = singleShot.replace('const ballot = {', '$& step: q.count(0, 1),');
  expect((await loadFiles({ 'mine.ts': stepped })).notPromised?.evidence).toContain('"step"');
});

it('lets a replica sign both values in a protocol without a view change', async () => {
  const both = `${sent} q.broadcast(turn, q.sign(turn.ctx, COMMIT, { view, bit: 1 - bit }));`;
  expect(await violatedBy(singleShot.replace(sent, both).replace(/fire: .*/, ''))).toEqual([]);
});

it('warns of an unknown step that may be a helper', async () => {
  const source = singleShot.replace('start:', 'recovr() {}, start:');
  const { warning } = (await loadFiles({ 'mine.ts': source })).source;
  expect(warning).toMatch(new RegExp(`"recovr", at mine.ts:${lineOf(source, 'recovr')}$`));
});
