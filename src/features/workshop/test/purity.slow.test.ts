/** Code that keeps data outside of its state is caught, and in the same way by every thread. */
import { afterAll, expect, it } from 'vitest';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { judge, readStage } from '../../../../test/support/workshop.ts';
import { compileProtocol, evaluateModule } from '../../../cli/custom/load.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { createJudge } from '../service/judge.ts';

afterAll(unload);

const stage = readStage(1);

function withMemory(constant: string, statement: string): string {
  return stage.solution
    .replace('protocol({', `const kept = ${constant};\nprotocol({\nstate: { list: [] },`)
    .replace('start(me) {', `start(me) {\n${statement};`);
}

it.each([
  ['[]', 'kept.push(1)'],
  ['new Set()', 'me.state.list.push(kept.add(kept.size).size)'],
  ['new Map()', 'me.state.list = kept.get(0) ?? []; me.state.list.push(1); kept.set(0, me.state.list)'],
])('refuses code that changes a shared %s', async (constant, statement) => {
  expect((await judge(stage.text, withMemory(constant, 'me.state.list.push(1)'))).status).toBe('passed');
  expect((await judge(stage.text, withMemory(constant, statement))).status).toBe('mistake');
});

it('judges a part alike, whatever the thread has done before', async () => {
  const code = withMemory('new Set()', 'if (kept.add(kept.size).size > 150) me.decide(me.input)');
  const compiled = await compileProtocol({ readText: () => accept(code) }, 'protocol.ts');
  const open = () => createJudge(evaluateModule(compiled.value.code), { stage: stage.text, search: true });
  const used = open();
  const { parts } = await used(null, () => {});
  expect(parts).toBeGreaterThan(2);
  for (let part = 0; part < parts; part++)
    expect(await used(part, () => {})).toEqual(await open()(part, () => {}));
}, 120_000);
