/** The form for a lie follows from the parameters that its behaviour declares. */
import { beforeAll, expect, it } from 'vitest';
import { listNamedLies } from '../../../src/app/controls/lies/named-lies.ts';
import {
  assignSide,
  chosenValues,
  firstValues,
  type Parameters,
} from '../../../src/app/controls/lies/parameters.ts';
import type { RunInfo } from '../../../src/session/open/run-info.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { runInfo } from '../../support/app/render.ts';

let info: RunInfo;
beforeAll(async () => {
  info = await runInfo({ replicas: 6, delayMs: { min: 5, max: 20 } });
});

const sides: Parameters = { a: { kind: 'side', says: 'first' }, b: { kind: 'side', says: 'second' } };

it('divides the other replicas between the sides, and moves them from one to the other', () => {
  const first = firstValues(sides, 2, info);
  expect(first).toEqual({ a: [0, 1, 3], b: [4, 5] });
  const moved = assignSide(first, ['a', 'b'], 1, 'b');
  expect(moved).toEqual({ a: [0, 3], b: [1, 4, 5] });
  expect(assignSide(moved, ['a', 'b'], 4, 'neither')).toEqual({ a: [0, 3], b: [1, 5] });
});

it('does not offer a parameter that is for files only', () => {
  const late = { kind: 'count', least: 1, most: 9, optional: true, inFilesOnly: true, says: 'last' } as const;
  const behaviours = [{ id: 'lie', title: 'lies', parameters: { ...sides, late } }];
  const [lie] = listNamedLies(scriptedFrame(16), { ...info, protocol: { ...info.protocol, behaviours } }, 0);
  expect(lie.parameters).toEqual(sides);
});

it('does not offer the lies whose work the Lie tool does', () => {
  const behaviours = ['tell', 'puppet', 'bribed', 'equivocate', 'silent'].map((id) => ({ id, title: id }));
  const lies = listNamedLies(scriptedFrame(16), { ...info, protocol: { ...info.protocol, behaviours } }, 0);
  expect(lies.map(({ id }) => id)).toEqual(['silent']);
});

it('waits as long as the slowest message at first, within the limits', () => {
  const wait = (min: number, max: number) =>
    firstValues({ byMs: { kind: 'ms', least: min, most: max, says: 'wait' } }, 0, info).byMs;
  expect([wait(1, 100), wait(50, 100), wait(1, 10)]).toEqual([20, 50, 10]);
});

it('leaves out a list of all message types, which is the default', () => {
  const parameters: Parameters = { types: { kind: 'types', optional: true, says: 'which' } };
  const all = firstValues(parameters, 0, info);
  expect(all.types).toHaveLength(info.protocol.messages.length);
  expect(chosenValues(all, parameters, info)).toEqual({});
  const chosen = { types: ['PREPARE'] };
  expect(chosenValues(chosen, parameters, info)).toEqual(chosen);
});
