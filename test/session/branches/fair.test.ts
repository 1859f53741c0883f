/** A comparison of two protocols plays the same two runs, from whichever side it starts. */
import { expect, it } from 'vitest';
import '../../../src/assembly/known.ts';
import { loaded } from '../../../src/assembly/loaded.ts';
import { adaptCommands, underProtocol } from '../../../src/session/branches/under-protocol.ts';
import { readSession, withInterventions } from '../../../src/session/run/page-session.ts';
import { restartSession } from '../../../src/session/run/restart.ts';
import { good } from '../../support/pages.ts';
import { logIds } from '../../support/runs/budget.ts';

function open(protocol: string, commands = [{ atMs: 0, do: 'crash', replica: 1 }]) {
  const pack = loaded.packs.find(({ definition }) => definition.id === protocol);
  const session = good(readSession({ kind: 'catalogue', id: pack.opensOn ?? pack.scenarios[0].id }));
  return good(withInterventions(session, commands));
}

const played = ({ scenario: { protocol, network, commands }, rows }) => ({
  protocol,
  network,
  commands,
  rows,
});

it.each(logIds)('%s keeps its own defaults beside every other protocol', (id) => {
  const own = played(open(id));
  for (const from of logIds) {
    const { session, unplayed } = good(underProtocol(open(from), id));
    expect(played(session), `from ${from}`).toEqual(own);
    expect(unplayed).toMatchObject({ carried: [], ignored: [] });
  }
});

it.each(logIds)('%s takes over what the user has set, and names it', (id) => {
  const changes = { replicas: 7, delayMs: { min: 5, max: 9 }, options: { requestTimeoutMs: 333 } };
  const { session, unplayed } = good(underProtocol(good(restartSession(open('pbft'), changes)), id));
  expect(session.scenario.protocol).toMatchObject({ replicas: 7, options: changes.options });
  expect(unplayed.carried.map(({ name }) => name)).toEqual([
    'replicas',
    'networkDelayMs',
    'requestTimeoutMs',
  ]);
});

const others = logIds.filter((id) => id !== 'pbft');

it.each(others)('%s keeps the replica that a fault names', (id) => {
  const crash = { atMs: 0, do: 'crash', replica: 3 };
  const { session, actions } = good(underProtocol(open('pbft', [crash]), id));
  expect([session.scenario.protocol.replicas, actions]).toMatchObject([4, [{ commands: [crash] }]]);
});

it.each(others)('%s names a changed option and a written message that it does not have', (id) => {
  const changed = good(restartSession(open('pbft'), { own: { joinThreshold: 3 } }));
  expect(good(underProtocol(changed, id)).unplayed.ignored).toEqual(['joinThreshold']);
  const say = { atMs: 0, do: 'say', replica: 0, to: [1], content: { type: 'PREPARE' } };
  const lying = open('pbft', [{ atMs: 0, do: 'behave', replica: 0, as: 'silent' }, say]);
  const { session, unplayed } = good(underProtocol(lying, id));
  expect([unplayed.forgers, adaptCommands(session, lying.interventions).length]).toEqual([[0], 1]);
});

const broadcasts = loaded.packs
  .map(({ definition }) => definition)
  .filter(({ spec }) => spec?.solves === 'broadcast');

it.each(broadcasts)('$id keeps its own delay and input, unless the user has set them', ({ id }) => {
  for (const from of broadcasts) {
    const usual = good(underProtocol(open(from.id), id));
    const { protocol, network } = open(id).scenario;
    expect(usual.session.scenario).toMatchObject({ protocol, network });
    const isOtherDelay = open(from.id).scenario.network.delayMs.max !== network.delayMs.max;
    expect(usual.unplayed.kept).toEqual(
      isOtherDelay ? [{ name: 'networkDelayMs', value: network.delayMs }] : [],
    );
    const input =
      1 - Number(open(from.id).scenario.protocol.options.own?.inputs ?? from.options.inputs.default);
    const chosen = good(underProtocol(good(restartSession(open(from.id), { inputs: [input] })), id));
    expect(chosen.unplayed.carried).toContainEqual({ name: 'inputs', value: input });
  }
});
