/**
 * What the released version wrote still opens: links, session files, records of the browser's database and
 * hand-ins, each with the scenario, the acts and the notes that it was made with. Its own code wrote the
 * files in released/, so they are never rewritten. A scenario of the catalogue may change; what it ran before
 * then stands in src/assembly/migrations/editions.ts.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { openAddress } from '../../src/app/screens/sandbox/open-address.ts';
import { readRecord, recordToSource, type SessionRecord } from '../../src/app/storage/record.ts';
import { catalogueIds, findScenario } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { lastMs } from '../../src/core/scenario/last-ms.ts';
import { parseFile } from '../../src/core/scenario/parse.ts';
import type { OperationRow, Scenario } from '../../src/core/scenario/types.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { readSession } from '../../src/session/run/page-session.ts';
import type { SessionSource } from '../../src/session/run/sources.ts';
import { pageOnFake } from '../support/app/page-on-fake.ts';
import { gradeFile } from '../support/challenges.ts';
import edition2 from './released/edition-2.json' with { type: 'json' };

const read = <T>(name: string) =>
  JSON.parse(readFileSync(join(import.meta.dirname, 'released', name), 'utf8')) as T;

interface Session {
  readonly name: string;
  readonly link: string;
  readonly record: SessionRecord;
  /** What the released version ran when it opened them, but for titles and expectations. */
  readonly opens: {
    readonly cursor: number;
    readonly seed: number;
    readonly scenario: Scenario;
    readonly interventions: readonly unknown[];
    readonly notes: readonly unknown[];
  };
}

// The records keep what belongs to a deleted protocol.
const isKnown = ({ protocol }: Scenario) => protocol.id in known.protocols;
const sessions = read<readonly Session[]>('sessions.json').filter(({ opens }) => isKnown(opens.scenario));
const scenarios = read<readonly Scenario[]>('catalogue.json').filter(isKnown);
const handIns = read<readonly { readonly handIn: { readonly challenge: string } }[]>('hand-ins.json');

/** The released version wrote down when a run ends at the latest, whether its scenario said so or not. */
function withEnd(scenario: Scenario, rows: readonly OperationRow[]): Scenario {
  return { ...scenario, until: { ...scenario.until, ms: lastMs(scenario, rows) } };
}

function openSource(source: SessionSource): unknown {
  const session = readSession(source);
  return 'problem' in session ? session : { ...session, scenario: withEnd(session.scenario, session.rows) };
}

describe.each(sessions)('$name', ({ link, record, opens }) => {
  const { cursor, ...session } = opens;

  it('opens from its link, at its place', async () => {
    const engine = createEngine();
    const { store } = pageOnFake({ engine });
    await openAddress({ store, engine }, link);
    const { notices, info } = store.getState();
    const at = store.getState().frame?.cursor ?? 0;
    expect(notices.address).toBeUndefined();
    expect(at).toBe(cursor);
    expect(openSource({ kind: 'json', value: info?.session })).toMatchObject(session);
  });

  it('opens from its file and from the browser’s database', () => {
    expect(parseFile(record.file, known)).toMatchObject({ ok: true });
    const kept = readRecord(record);
    const found = kept === null ? null : recordToSource(kept);
    if (found === null || 'problem' in found) throw new Error('expected a record that can be opened');
    expect(openSource(found.source)).toMatchObject(session);
  });
});

it.each(scenarios)('the scenario $id is found as it was', (scenario) => {
  const found = findScenario(scenario.id, known, 1);
  expect(found && withEnd(found, [])).toMatchObject(scenario);
});

it.each(handIns)('a hand-in for $handIn.challenge is still solved', async (handIn) => {
  expect(await gradeFile(handIn)).toMatchObject({ solved: true });
});

it.each(Object.keys(edition2.seeds).filter((id) => id in known.protocols))(
  '%s has every scenario that it was released with',
  (id) => {
    const ids = readFileSync(fromRoot(`src/protocols/${id}/test/fixtures/released.txt`), 'utf8');
    expect(catalogueIds).toEqual(expect.arrayContaining(ids.trim().split('\n')));
  },
);
