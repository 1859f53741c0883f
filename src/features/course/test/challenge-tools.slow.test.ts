/**
 * The sandbox's tools in a challenge. Hand-ins hold only the names of moves, so the golden file pins what
 * each name does. Once a version of the tools is released, its file must never be rewritten.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pageOnFake } from '../../../../test/support/app/page-on-fake.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { createEngine } from '../../../engine/engine.ts';
import { FAULT_TOOLS, partitionOff } from '../../../session/frames/fault-tools.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { findSide, TOOLS_VERSION } from '../challenges/model/tools.ts';
import { rulesId } from '../challenges/model/versions.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { listOffers } from '../challenges/service/offers.ts';
import { playTurns } from '../challenges/service/search.ts';
import { afterTurn } from '../challenges/service/turns.ts';
import { NotNow } from '../script/model/mistake.ts';

function read(scenario: string, rules = `tools: ${FAULT_TOOLS.join(', ')}\nliars: 2`) {
  const head = `# Tools\nscenario: ${scenario}\n${rules}\ntask: Go.\nsuccess: Done.\npar: 1 move`;
  return readChallenge({ id: '', text: `${head}\n## Goal\n- Never\n  now: n = 0` });
}

function commandsOf({ scene }) {
  return scene.run.session.interventions;
}

it('each move plans the commands that its version has pinned', async () => {
  const lines: string[] = [];
  for (const scenario of ['first-light', 'raft-first', 'bracha-first'])
    for (const before of [[], ['Deliver', 'Deliver']]) {
      const game = await playTurns(await beginGame(read(scenario)), before);
      const offers = (await listOffers(game)).filter(({ turn }) => /^(R[01]|c0):|R0$/.test(turn));
      for (const { turn } of [...offers, { turn: 'Cut off R0, R1' }]) {
        const moved = await afterTurn(game, turn);
        const cures = (await listOffers(moved)).filter(({ gesture }) => gesture === undefined);
        const cured = await playTurns(
          moved,
          cures.map((cure) => cure.turn),
        );
        lines.push(`${scenario}: ${cured.turns.join('; ')}`);
        lines.push(...commandsOf(cured).map((command) => `  ${JSON.stringify(command)}`));
      }
    }
  const text = `${lines.join('\n')}\n`;
  const file = new URL(`challenge-tools.version-${TOOLS_VERSION}.txt`, import.meta.url);
  if (process.env.GOLDEN === 'rewrite') writeFileSync(file, text);
  expect(text, 'raise TOOLS_VERSION if this version is released').toBe(readFileSync(file, 'utf8'));
});

it.each(FAULT_TOOLS)('%s does what it does in the sandbox, at the start and later', async (tool) => {
  const { store } = pageOnFake({ engine: createEngine() });
  const { actions } = store.getState();
  for (const deliveries of [0, 2]) {
    const game = await playTurns(await beginGame(read('first-light')), Array(deliveries).fill('Deliver'));
    const { turn } = (await listOffers(game)).find(
      ({ gesture }) => gesture.tool === tool && gesture.target === '0',
    );
    await actions.open({ kind: 'catalogue', id: 'first-light' }, game.scene.cursor);
    const commands = [partitionOff([0], store.getState().frame)];
    await actions.applyFault(
      tool === 'partition' ? { commands } : { tool, target: { kind: 'replica', replica: 0 } },
    );
    expect(commandsOf(await afterTurn(game, turn))).toEqual(store.getState().info.session.session.commands);
  }
});

it('only the allowed tools work, within the numbers of liars and moves', async () => {
  const game = await beginGame(read('first-light', 'tools: Lie, partition\nliars: 1\nmoves: 2'));
  for (const turn of [
    'R0: Crash',
    'R4: Lie',
    'Cut off R0, R4',
    'Cut off R1, R0',
    'Cut off R0, R1, R2, R3',
    'Heal the network',
  ])
    await expect(afterTurn(game, turn)).rejects.toThrow(NotNow);
  await expect(afterTurn(await afterTurn(game, 'R0: Lie'), 'R1: Lie')).rejects.toThrow(/1 liar/);
  const spent = await playTurns(game, ['Cut off R0', 'Heal the network']);
  await expect(afterTurn(spent, 'Cut off R1, R2')).rejects.toThrow(/2 moves/);
  await expect(
    afterTurn(await beginGame(read('first-light', 'tools: crash')), 'Cut off R0, R1'),
  ).rejects.toThrow(NotNow);
  expect(() => read('first-light', 'tools: crash, pause')).toThrow(/pause/);
  expect(rulesId(read('first-light', 'tools: crash'))).not.toBe(rulesId(read('first-light', 'tools: drop')));
});

it('a stroke counts as a partition only if it makes two sides', () => {
  const cuts = (...links: number[][]) =>
    links.flatMap(([a, b]) => [
      { do: 'cut', from: a, to: b },
      { do: 'cut', from: b, to: a },
    ]);
  expect(findSide(cuts([3, 0], [3, 1], [3, 2]), 4)).toEqual([3]);
  expect(findSide(cuts([3, 0], [3, 1]), 4)).toEqual([]);
  expect(
    findSide(
      [
        {
          do: 'partition',
          groups: [
            [1, 3],
            [0, 2],
          ],
        },
      ],
      4,
    ),
  ).toEqual([0, 2]);
  expect(findSide([{ do: 'partition', groups: [[0], [1], [2, 3]] }], 4)).toEqual([]);
});

it('a link is a scene from its playhead on, and must not hold later actions', async () => {
  const { scene } = await beginGame(read('https://example.org/#/raft/raft-first?edition=9&seed=7&at=20'));
  expect([scene.cursor, scene.run.session.seed]).toEqual([20, 7]);
  const commands = [{ do: 'crash', replica: 1, atMs: 5000 }];
  const link = `#${encodeLink({ version: 1, session: { scenario: 'raft-first', commands } })}`;
  for (const bad of [`${link}?at=20`, link.slice(0, -4), '#/raft/none', '#/raft/raft-first?at=x'])
    expect(
      await beginGame(read(bad)).then(
        () => null,
        ({ line }) => line,
      ),
      bad,
    ).toBe(2);
});
