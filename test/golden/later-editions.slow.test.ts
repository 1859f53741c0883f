/**
 * A run that differs from a release since the third names a correction. Those releases wrote their hashes
 * into released/. Other tests check that trace-hashes.json has the hashes of today.
 */

import { expect, it } from 'vitest';
import { findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { correctedSince } from '../../src/assembly/migrations/editions.ts';
import type { KnownProtocol, Scenario } from '../../src/core/scenario/types.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { frozenEditions, readFrozen } from '../support/released.ts';
import correctedVerdicts from './corrected-verdicts.json' with { type: 'json' };
import third from './released/edition-3.json' with { type: 'json' };
import pinned from './trace-hashes.json' with { type: 'json' };

const today: Readonly<Record<string, string | undefined>> = pinned;

/** An edition stores only the hashes that differ from those of the edition before it. */
function readRelease(edition: number) {
  const files = readFrozen('trace-hashes').filter((file) => file.edition <= edition);
  const { edition: _, ...hashes } = Object.assign({}, ...files);
  const select = (isDrawn) =>
    Object.fromEntries(Object.entries(hashes).filter(([name]) => name.includes(' seed ') === isDrawn));
  return { edition, runs: select(false), drawn: select(true) };
}

const releases = [{ edition: 3, ...third }, ...frozenEditions.map(readRelease)];

/** The runs that still exist, and have another hash today, or the same trace with a corrected verdict. */
function changedSince(edition: number, runs: Readonly<Record<string, string>>): readonly string[] {
  const otherVerdicts = Object.entries(correctedVerdicts).flatMap(([correctedIn, names]) =>
    Number(correctedIn) > edition ? names : [],
  );
  return Object.entries(runs).flatMap(([name, old]) =>
    today[name]?.startsWith(old.slice(0, 16)) === false || otherVerdicts.includes(name) ? name : [],
  );
}

it.each(releases)('a scenario of edition $edition names a correction just if it has changed', (released) => {
  const named = Object.keys(released.runs).filter((id) => {
    const old = findScenario(id, known, released.edition) as Scenario | null;
    return old !== null && correctedSince(released.edition, old, true).length > 0;
  });
  expect(named).toEqual(changedSince(released.edition, released.runs));
});

it.each(releases)('a changed random run of edition $edition names a correction', (released) => {
  const unnamed = changedSince(released.edition, released.drawn).filter((name) => {
    const [protocol = '', number] = name.split(' seed ');
    const seed = Number(number);
    const rules = known.protocols[protocol] as KnownProtocol;
    const drawn = validateScenario(drawScenario(seed, { protocol, liars: seed % 2 === 1 }, rules), known);
    return !drawn.ok || correctedSince(released.edition, drawn.value).length === 0;
  });
  expect(unnamed).toEqual([]);
});

it.each([
  [0, [{ do: 'partition', groups: [[0], [1, 2, 3]] }]],
  [1, [{ do: 'partition', groups: [[0], [1, 2, 3]] }, { do: 'heal' }]],
  [0, [{ do: 'behave', replica: 1, as: 'delay', types: ['PREPARE'] }]],
  [1, [{ do: 'behave', replica: 1, as: 'delay', types: ['COMMIT'] }]],
])('a link of edition 4 names %i corrections up to edition 6 for %j', (count, actions) => {
  const commands = actions.map((action) => ({ atMs: 30, ...action }));
  const run = { ...findScenario('first-light', known), commands };
  expect(correctedSince(4, run)).toHaveLength(count + correctedSince(6, run).length);
});
