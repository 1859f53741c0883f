/** A fault that the user has begun to choose is applied or still asked for, whatever is pressed next. */
import { expect, it, vi } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { FAULT_TOOLS, partitionOff } from '../../../src/session/frames/fault-tools.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const DELIVER = { kind: 'round' } as const;

async function withTool(tool: string, replica?: number) {
  const real = createEngine();
  const engine = { ...real, open: (source) => real.open(source, 'inline') };
  const { store, actions } = pageOnFake({ engine });
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  await actions.move(DELIVER);
  actions.pickTool(tool);
  if (replica !== undefined) await actions.pickTarget({ kind: 'replica', replica });
  return { actions, state: store.getState };
}

it.each([
  ['Deliver', (actions) => actions.move(DELIVER)],
  ['Step', (actions) => actions.move({ kind: 'step' })],
  ['Play', (actions) => actions.play()],
  ['a run to a goal', (actions) => actions.untilGoal(false)],
  ['another tool', (actions) => actions.pickTool('crash')],
  ['another fault', (actions) => actions.applyFault({ commands: [{ do: 'crash', replica: 1 }] })],
  ['a payment', (actions) => actions.intervene({ do: 'submit' })],
])('%s first cuts off the chosen replica', async (_, press) => {
  const { actions, state } = await withTool('partition', 3);
  const { at } = state().frame;
  await press(actions);
  await vi.waitUntil(() => state().frame.replicas[3].cutOff, { interval: 1, timeout: 60_000 });
  actions.pause();
  const { acts } = state().info.branches.find(({ current }) => current);
  expect(acts[0]).toMatchObject({ do: 'partition', atMs: at / 1000 });
});

it('keeps the choice on the way back', async () => {
  const { actions, state } = await withTool('partition', 3);
  await actions.move({ ...DELIVER, back: true });
  expect(state().activeTool.side).toEqual([3]);
});

it('Undo takes back the fault that it names, and not only the choice', async () => {
  const { actions, state } = await withTool('crash', 1);
  actions.pickTool('partition');
  await actions.pickTarget({ kind: 'replica', replica: 3 });
  expect(state().info.undoKind).toBe('crash');
  await actions.undo();
  expect(state()).toMatchObject({ activeTool: null, frame: { cuts: [] }, info: { canUndo: false } });
  expect(state().frame.replicas[1].status).not.toBe('crashed');
});

it.each([3, 5])('a partition is not applied to a run that restarts with %i replicas', async (replicas) => {
  const { actions, state } = await withTool('partition', 0);
  const commands = [partitionOff([0], state().frame)];
  void actions.restart({ replicas, faults: null }, 'scenario');
  expect(await actions.applyFault({ commands })).toBe(false);
  expect(state()).toMatchObject({ info: { replicas }, frame: { cuts: [] } });
  expect(state().notices.faults.text).not.toContain('/commands');
});

it('Escape takes the choice back, and says so', async () => {
  const { actions, state } = await withTool('partition', 3);
  actions.pickTool(null);
  expect(state()).toMatchObject({ activeTool: null, frame: { cuts: [] } });
  expect(state().notices.act.text).toContain('R3');
});

it.each(FAULT_TOOLS)('%s asks once more for its target, and then lets the run go on', async (tool) => {
  const { actions, state } = await withTool(tool);
  expect(await actions.move(DELIVER)).toBe(false);
  expect(state().activeTool).toMatchObject({ tool, refusal: expect.any(String) });
  expect(await actions.move(DELIVER)).toBe(true);
  expect(state().activeTool).toBeNull();
});

it('Crash and Drop take several targets, also if the clicks come faster than the answers', async () => {
  const { actions, state } = await withTool('drop');
  const [first, second, third] = state().frame.inFlight;
  await Promise.all([first, second].map(({ id }) => actions.pickTarget({ kind: 'message', id })));
  expect(state().frame.inFlight).toEqual([third]);
  actions.pickTool('crash');
  for (const replica of [1, 2]) await actions.pickTarget({ kind: 'replica', replica });
  expect(state().frame.replicas.map(({ status }) => status)).toEqual(['up', 'crashed', 'crashed', 'up']);
});

it.each([
  ['Deliver', (actions) => actions.move(DELIVER)],
  ['Back', (actions) => actions.move({ ...DELIVER, back: true })],
  ['a jump', (actions) => actions.jumpTo(1)],
  ['Undo', (actions) => actions.undo()],
])('%s puts a used tool away without asking', async (_, press) => {
  const { actions, state } = await withTool('delay', 0);
  expect(state().activeTool).toMatchObject({ tool: 'delay', isUsed: true });
  expect(await press(actions)).toBe(true);
  expect(state().activeTool).toBeNull();
});
