/** What the debugger records of a run, its limits, and what the editor makes of it. */
import { runInThisContext } from 'node:vm';
import * as v from 'valibot';
import { afterAll, expect, it } from 'vitest';
import { readStage, withAttacks } from '../../../../test/support/workshop.ts';
import { compile } from '../../../assembly/compiler/compile.ts';
import { CUT } from '../../../assembly/custom/recorder.ts';
import { scriptName } from '../../../assembly/custom/watch.ts';
import { setCustomProtocols } from '../../../assembly/known.ts';
import { withoutMarks } from '../../../session/narration/text/values.ts';
import { judgementSchema } from '../model/judgement.ts';
import { judgeStage } from '../service/judge.ts';
import { withRecording } from '../service/recording/record.ts';
import { nestNotes } from '../ui/debugger/code-trace.tsx';
import { listResults, mapLines } from '../ui/debugger/lines.ts';
import { workerLimits } from '../workers/messages.ts';

afterAll(() => setCustomProtocols());

/** Nobody decides, so the run without faults fails. `body` is line 11. */
async function record(body: string) {
  const source = `import { protocol } from 'quorumscope/protocol';
    const isEnough = (votes) => votes.length >= 2;
    protocol({
      messages: { VOTE: { value: 'value' }, PROOF: { votes: ['VOTE'] } },
      state: { count: 0, other: null },
      start: (me) => me.broadcast('VOTE', { value: 'B' }),
      on: { PROOF() {}, VOTE(me, message) {
        me.state.count++;
        if (message.from !== me.id && isEnough(me.got('VOTE')))
          me.broadcast('PROOF', { votes: me.got('VOTE') });
        ${body}
      } },
    });`;
  const load = runInThisContext(`(console) => ${compile(source, 'protocol.ts')}`, { filename: scriptName });
  const request = { stage: withAttacks(readStage(3).text), search: false };
  const json = JSON.stringify(withRecording(await judgeStage(load({ log() {} }), request, () => {})));
  expect(json.length).toBeLessThan(workerLimits.characters);
  const { recording, summary } = v.parse(judgementSchema, JSON.parse(json));
  expect(recording, summary).toBeDefined();
  const own = recording.steps.filter(({ replica }) => replica === 0);
  return { ...recording, own, text: (index) => withoutMarks(recording.values[index].text) };
}

it('a step has its message, states, lines, results and one copy of its log', async () => {
  const { own, text, values } = await record(`console.log('<b>', me.state.count);`);
  const [start, vote] = own;
  expect([start.lines, vote.lines]).toEqual([
    [6, 7, 8, 9, 11],
    [7, 8, 9, 2, 10, 11],
  ]);
  expect(own.flatMap(({ logs }) => logs.map((log) => log.text))).toEqual([1, 2, 3, 4].map((n) => `<b> ${n}`));
  const changed = vote.state.filter(({ isChanged }) => isChanged);
  expect(changed.map(({ name, before, after }) => [name, text(before), text(after)])).toEqual([
    ['count', '1', '2'],
  ]);
  expect(vote.received.map(text)).toContainEqual(expect.stringMatching(/VOTE B .*R0, R1/));
  const carried = values[own.at(-1).message].parts.map(([, index]) => text(index));
  expect([text(own.at(-1).message), ...carried].join()).toMatch(/PROOF.*VOTE B/);
  const call = nestNotes(vote.notes).find(({ code }) => code.startsWith('isEnough'));
  expect(call).toMatchObject({ kind: 'call', line: 9, isTrue: true });
  expect(call.inner).toContainEqual(expect.objectContaining({ line: 2, compared: '2 >= 2' }));
  expect(listResults(start, 9, values)).toEqual([
    { text: expect.stringContaining('0 !== 0'), isTrue: false },
  ]);
});

it('a flood of logs, a long step and a huge state are cut off', async () => {
  const { own, values, text } = await record(`const loop = {}; loop.a = loop.b = loop;
    me.state.other = [...Array(900).fill(0), me.state.count];
    for (let i = 0; i < 600; i++) console.log(loop, 1n, Symbol(), 'x'.repeat(9999));
    if (me.id === 9) return;`);
  expect(own[1].notes).toContainEqual(expect.objectContaining({ line: 14, compared: '0 === 9' }));
  expect(own[1]).toMatchObject({ isCut: true, omittedLogs: 580, logs: { length: 20 } });
  expect(own[1].logs[0].text).toContain(CUT);
  const { after, isChanged } = own[1].state.at(-1);
  expect([isChanged, text(values[after].parts.at(-1)[1])]).toEqual([true, CUT]);
});

it('recording changes the meaning of no syntax', async () => {
  const { own } = await record(`const out = []; let a, b; [a = 1, { b = 2 }] = [undefined, {}];
    outer: for (const i of [1, 2]) for (;;) if (i < 2) continue outer; else break outer;
    for (var j = 0; j < 2; j++) switch (j) { case 0: out.push('zero'); default: out.push(j); }
    class P { constructor(public x: number) {} get y() { return this.x++; } }
    class Q extends P { z = 1; constructor() { super(5); } some(this: Q) { return this.y; } }
    enum E { One = 1 } function* each() { yield E.One; }
    const lazy = { get n() { return out.push('read'); } }, { log } = console;
    do a ||= 7; while (!(a as number));
    log(a, b, new Q().some(), null?.some().x, ...each(), 0 || 'or', ...out);`);
  expect(own[0].logs.map(({ text }) => text)).toEqual(['1 2 5 undefined 1 or zero 0 1']);
});

it('a step that throws is recorded up to its error', async () => {
  const { steps } = await record(`if (me.state.count === 2) { console.log('last'); null.x; }`);
  expect(steps.find(({ logs }) => logs.length > 0).lines.at(-1)).toBe(11);
});

it.each([
  ['a b c', [1, 2, 3]],
  ['x a b c', [2, 3, 4]],
  ['a c', [1, null, 2]],
  ['a x y c', [1, null, 4]],
  ['c b a', [null, null, null]],
])('after an edit to "%s", a mark is on its own line or on none', (now, lines) => {
  expect([1, 2, 3].map(mapLines('a\nb\nc', now.replaceAll(' ', '\n')))).toEqual(lines);
});
