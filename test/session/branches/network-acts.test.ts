/** Standing rules, lists of links and combined lies as acts on the page. */
import { expect, it } from 'vitest';
import { dropsInFlight } from '../../../src/session/branches/drops-in-flight.ts';
import { good, openScenario } from '../../support/pages.ts';

const rule = { pattern: { type: 'PREPARE', view: 0 } };

/** The moment at which all PREPAREs are on their way. */
async function open() {
  const { engine } = await openScenario('first-light');
  let { frame } = good(await engine.move(0, { kind: 'round' }));
  while (preparesOf(frame).length === 0)
    ({ frame } = good(await engine.move(frame.cursor, { kind: 'round' })));
  return { engine, frame };
}

const preparesOf = ({ inFlight }) => inFlight.filter(({ summary }) => summary.type === 'PREPARE');

it('a rule takes the messages on their way too, in one act', async () => {
  const { engine, frame } = await open();
  const act = { do: 'drop-all', ...rule.pattern };
  const acted = good(await engine.intervene(frame.cursor, act)).frame;
  expect([acted.rules, preparesOf(acted), acted.faulty.now]).toEqual([[rule], [], []]);
  const undone = good(await engine.undo()).frame;
  expect([undone.rules, preparesOf(undone)]).toEqual([undefined, preparesOf(frame)]);
  expect(good(await engine.redo()).frame.cursor).toBe(acted.cursor);
  const lifted = good(await engine.intervene(acted.cursor, { do: 'lift', ...rule.pattern }));
  expect(lifted.frame.rules).toBeUndefined();
});

it('a wait blames a rule, and a replica knows of none', async () => {
  const { engine, frame } = await open();
  const acted = good(await engine.intervene(frame.cursor, { do: 'drop', type: 'PREPARE', from: 2 })).frame;
  const { parts } = await engine.reasonOf(acted.cursor, 1, true);
  expect(parts[0].missing).toEqual([
    { from: 2, cause: 'dropped' },
    { from: 3, cause: 'in-flight' },
  ]);
  const local = good(await engine.setLocalView(1, acted.cursor));
  expect(local.rules).toBeUndefined();
});

it.each([
  [1000, 1000],
  [1001, 0],
])('of %i messages on their way, a rule drops %i', async (length, dropped) => {
  const inFlight = new Array(length).fill(preparesOf((await open()).frame)[0]);
  expect(dropsInFlight(rule.pattern, { inFlight })).toHaveLength(dropped);
});

it('a list of links changes in one act', async () => {
  const { engine, frame } = await open();
  const acted = good(
    await engine.intervene(frame.cursor, { do: 'link', from: [0, 1], to: [1, 2], delayMs: 5 }),
  );
  expect(acted.frame.links.map(({ from, to }) => `${from}>${to}`)).toEqual(['0>1', '0>2', '1>2']);
  expect(good(await engine.undo()).frame.links).toEqual([]);
});

it('the frame lists all lies of a replica, and names those that a new one ends', async () => {
  let { engine, frame } = await open();
  const lie = async (fields) =>
    ({ frame } = good(await engine.intervene(frame.cursor, { do: 'behave', replica: 3, ...fields })));
  await lie({ as: 'delay' });
  const { info } = await lie({ as: 'withhold', also: true });
  expect(frame.replicas[3]).toMatchObject({ behaviour: 'delay', also: ['withhold'] });
  await lie({ as: 'silent' });
  expect(frame.replicas[3].also).toBeUndefined();
  const named = info.protocol.behaviours.filter(({ title }) => frame.line.sentence.includes(title));
  expect(named.map(({ id }) => id).sort()).toEqual(['delay', 'silent', 'withhold']);
});
