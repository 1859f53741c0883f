/** Code that keeps data outside of its state is caught, and in the same way by every thread. */
import { afterAll, expect, it } from 'vitest';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { sharing, withHonestCode, withSharing } from '../../../../test/support/slips/sharing.ts';
import { judge, readStage } from '../../../../test/support/workshop.ts';
import { compileProtocol, evaluateModule } from '../../../cli/custom/load.ts';
import { accept } from '../../../core/scenario/problem.ts';
import { createJudge } from '../service/judge.ts';

afterAll(unload);

const stage = readStage(1);

it('passes honest code that has constants, closures and classes', async () => {
  expect(await judge(stage.text, withHonestCode(stage.solution))).toMatchObject({ status: 'passed' });
  // It has `Math` in a constant, and that belongs to the host.
  expect(Object.isFrozen(Math)).toBe(false);
});

it.each(sharing)('refuses code with %s that runs %s', async (declaration, statement) => {
  const { status, summary } = await judge(stage.text, withSharing(stage.solution, declaration, statement));
  expect([status, summary]).toEqual(['mistake', expect.stringContaining('replicas share no memory')]);
});

it('names the line of the change, or else the line that declares what has changed', async () => {
  const findLine = async (declaration) =>
    (await judge(stage.text, withSharing(stage.solution, `\n${declaration}`, 'kept.fill(1);'))).line;
  const start = stage.solution.split('\n').findIndex((line) => line.includes('start(me)')) + 3;
  expect(await findLine('const kept = [0];')).toBe(start);
  expect(await findLine('const kept = new Uint8Array(1);')).toBe(2);
});

it('judges a part alike, whatever the thread has done before', async () => {
  const code = withSharing(stage.solution, 'const kept = new Set();', 'kept.has(me.id);');
  const compiled = await compileProtocol({ readText: () => accept(code) }, 'protocol.ts');
  const open = () => createJudge(evaluateModule(compiled.value.code), { stage: stage.text, search: true });
  const used = open();
  const { parts } = await used(null, () => {});
  expect(parts).toBeGreaterThan(2);
  for (let part = 0; part < parts; part++)
    expect(await used(part, () => {})).toEqual(await open()(part, () => {}));
}, 120_000);
