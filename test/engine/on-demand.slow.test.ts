/**
 * The page's engine loads only the packs that a screen needs, and still refuses with complete lists (ADR 10).
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { catalogue } from '../../src/assembly/catalogue/catalogue.ts';
import { packs } from '../../src/assembly/protocols.ts';
import { createEngine } from '../../src/engine/engine.ts';
import type { Call, Outcome } from '../support/engine/fresh-engine.ts';
import { everyNth } from '../support/suite.ts';

/** @param visits each is a list of calls */
function inFreshEngine(visits: readonly (readonly Call[])[]): readonly Outcome[] {
  const args = [fromRoot('test/support/engine/fresh-engine.ts')];
  return JSON.parse(
    execFileSync(process.execPath, args, { input: JSON.stringify(visits), encoding: 'utf8' }),
  );
}

/** Each borrows a scenario of another protocol whose id does not name it, so the engine loads more. */
const BORROWING = /^(certificate-rides|no-lock-needed|stop-or-pay-twice|three-deep)\./;

function readTexts(folder: string): readonly string[] {
  const path = fromRoot(`src/features/course/files/${folder}`);
  return readdirSync(path)
    .filter((name) => !BORROWING.test(name))
    .map((name) => readFileSync(`${path}/${name}`, 'utf8'));
}

const open = (id: string): Call => ['open', { kind: 'catalogue', id }, 'inline'];
const file = (value: object): Call => [
  'open',
  { kind: 'json', value: { version: 1, id: 'own', ...value } },
  'inline',
];
const lessonStep = (text: string): Call => ['feature', 'course/lessons', 'lessonStep', [text, {}, 1]];
const pbft = { id: 'pbft', replicas: 4 };

it('a link loads the pack of its scenario and no other, also with an act and a look at a replica', () => {
  const links = catalogue.map(({ id, protocol }): Call[] => [['catalogue', id, protocol.id]]);
  const pages = packs.map(({ definition, scenarios }): Call[] => [
    ['catalogue', definition.id],
    open(scenarios[0]?.id ?? ''),
    ['intervene', 0, { do: 'crash', replica: 1 }, false],
    ['algorithm'],
  ]);
  const ids = [
    ...catalogue.map(({ protocol }) => protocol.id),
    ...packs.map(({ definition }) => definition.id),
  ];
  expect(inFreshEngine([...links, ...pages])).toEqual(ids.map((id) => ({ problem: null, packs: [id] })));
});

it('a lesson and a challenge begin with at most two packs', () => {
  const lessons = readTexts('lessons').map((text): Call[] => [lessonStep(text)]);
  const challenges = readTexts('challenges').map((text): Call[] => [
    ['feature', 'course/challenges', 'playChallenge', [text, null, []]],
  ]);
  const calls = everyNth([...lessons, ...challenges], 4);
  const wrong = inFreshEngine(calls).flatMap((outcome, at) =>
    outcome.problem !== null || outcome.packs.length > 2
      ? [[String(calls[at]?.[0]?.[3]).split('\n')[0], outcome]]
      : [],
  );
  expect(wrong).toEqual([]);
});

it.for<[string, Call]>([
  ['an unknown scenario', open('nothing')],
  ['an unknown protocol', file({ protocol: { id: 'nothing', replicas: 4 } })],
  [
    'a city',
    file({
      protocol: pbft,
      network: { regions: [{ city: 'London', replicas: [0, 1, 2, 3], clients: [0] }] },
    }),
  ],
  ['a lesson with an unknown scenario', lessonStep('# A\n## B\nscenario: raft-frist\nsay: C')],
])('%s gets the answer of an engine that has everything', async ([, call]) => {
  const [name, ...asked] = call;
  const { problem = null } = await createEngine()[name](...asked);
  expect(inFreshEngine([[call]])).toEqual([{ problem, packs: packs.map(({ definition }) => definition.id) }]);
});
