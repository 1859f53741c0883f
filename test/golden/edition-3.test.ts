/**
 * A run that differs from the third release names a correction. That release wrote released/edition-3.json,
 * so the file is never rewritten. Other tests check that trace-hashes.json has the hashes of today.
 */
import { expect, it } from 'vitest';
import { findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { correctedSince } from '../../src/assembly/catalogue/editions.ts';
import { known } from '../../src/assembly/known.ts';
import type { KnownProtocol, Scenario } from '../../src/core/scenario/types.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import released from './released/edition-3.json' with { type: 'json' };
import pinned from './trace-hashes.json' with { type: 'json' };

const today: Readonly<Record<string, string | undefined>> = pinned;

/** The runs that still exist, and have another hash today. */
function changedAmong(runs: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(runs).flatMap(([name, old]) =>
    today[name]?.startsWith(old.slice(0, 16)) === false ? name : [],
  );
}

it('a scenario of the catalogue names a correction if, and only if, its trace has changed', () => {
  const named = Object.keys(released.runs).filter((id) => {
    const old = findScenario(id, known, 3) as Scenario | null;
    return old !== null && correctedSince(3, old, true).length > 0;
  });
  expect(named).toEqual(changedAmong(released.runs));
});

it('a drawn run whose trace has changed names a correction', () => {
  const unnamed = changedAmong(released.drawn).filter((name) => {
    const [protocol = '', number] = name.split(' seed ');
    const seed = Number(number);
    const rules = known.protocols[protocol] as KnownProtocol;
    const drawn = validateScenario(drawScenario(seed, { protocol, liars: seed % 2 === 1 }, rules), known);
    return !drawn.ok || correctedSince(3, drawn.value).length === 0;
  });
  expect(unnamed).toEqual([]);
});
