/**
 * A session is the same run wherever it was carried: in a link, in a file, in the browser's database. Random
 * sessions, each with random interventions, opened again from each form: same trace hash.
 */

import { expect, it } from 'vitest';
import { readUserFile } from '../../../src/app/controls/files/file-kind.ts';
import { NOWHERE } from '../../../src/app/routes/place.ts';
import { encodeSessionHash, readHash } from '../../../src/app/routes/session-link.ts';
import { createRecord, readRecord, recordToSource } from '../../../src/app/storage/record.ts';
import { drawAt, integerBetween, streamKey } from '../../../src/core/kernel/random.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import type { Moved, Problem } from '../../../src/session/open/call.ts';
import type { SessionSource } from '../../../src/session/run/sources.ts';
import { protocolIds, sessionCases } from '../../support/runs/budget.ts';
import { catalogueSessions, drawSession } from '../../support/runs/sessions.ts';

/** Events after which a run is compared. */
const LONGEST = 1_200;

it.each(sessionCases)(
  'a random session of %s has one trace hash in every form: seed %i',
  async (protocol, seed) => {
    await expectOneHash(10 * protocolIds.indexOf(protocol) + seed, protocol);
  },
  300_000,
);

async function expectOneHash(seed: number, protocol: string): Promise<void> {
  const { engine, session, cursor, undoes, hasPlannedActs } = await playedSession(seed, protocol);
  const expected = await engine.traceHash(cursor);
  const forms = { link: throughLink, file: throughFile, database: throughDatabase };
  for (const [form, carry] of Object.entries(forms)) {
    const again = createEngine();
    const opened = ok(await again.open(await carry(engine, session, cursor), 'inline', cursor));
    expect(opened.frame.cursor, `seed ${seed} through ${form}`).toBe(cursor);
    expect(opened.info.session, `seed ${seed} through ${form}`).toEqual(session);
    // A link does not say in which order its acts were added, so its Undo begins with the latest in time.
    if (!hasPlannedActs) expect(opened.info.undoes, `seed ${seed} through ${form}`).toBe(undoes);
    expect(await again.traceHash(cursor), `seed ${seed} through ${form}`).toBe(expected);
  }
}

/** A session that somebody played with: opened, moved in, acted in where the run stood, perhaps undone. */
async function playedSession(seed: number, protocol: string) {
  const whole = (purpose: string, max: number) =>
    integerBetween(drawAt(streamKey(seed, `carried/${purpose}`), 0), 0, max);
  const engine = createEngine();
  let moved = ok(await engine.open(await sourceFor(seed, protocol, whole), 'inline'));
  const hasPlannedActs = moved.info.session.session.commands?.length > 0;
  const acts = 1 + whole('acts', 9);
  for (let act = 0; act < acts; act += 1) {
    const target = moved.frame.cursor + whole(`way/${act}`, 100);
    moved = ok(await engine.move(moved.frame.cursor, { kind: 'event', target }));
    const acted = await engine.intervene(
      moved.frame.cursor,
      actAt(moved, (word) => whole(`${word}/${act}`, 1e6)),
      whole(`joins/${act}`, 3) === 0,
    );
    if (!('problem' in acted)) moved = acted;
    if (whole(`undo/${act}`, 9) === 0) {
      const undone = await engine.undo();
      if (!('problem' in undone)) moved = undone;
    }
  }
  moved = ok(await engine.move(moved.frame.cursor, { kind: 'event', target: LONGEST }));
  const { session, undoes } = moved.info;
  return { engine, session, cursor: moved.frame.cursor, undoes, hasPlannedActs };
}

async function sourceFor(
  seed: number,
  protocol: string,
  whole: (purpose: string, max: number) => number,
): Promise<SessionSource> {
  const own = catalogueSessions.filter(({ scenario }) => scenario.protocol.id === protocol);
  const id = own[whole('id', own.length - 1)]?.scenario.id ?? '';
  if (seed % 4 === 1) return { kind: 'catalogue', id };
  if (seed % 4 === 3) {
    return {
      kind: 'json',
      value: { version: 1, session: { scenario: id, seed: whole('seed', 1e6), commands: [] } },
    };
  }
  const { scenario, commands } = await drawSession(seed, protocol);
  return { kind: 'json', value: { version: 1, session: { scenario, seed: scenario.seed, commands } } };
}

function actAt({ info, frame }: Moved, draw: (word: string) => number) {
  const replica = draw('replica') % info.replicas;
  const other = (replica + 1 + (draw('other') % (info.replicas - 1))) % info.replicas;
  const flight = frame.inFlight[draw('flight') % Math.max(1, frame.inFlight.length)];
  const message = flight?.id ?? 'r0>1#1';
  const [account, to] = [info.accounts[0] ?? 1, info.accounts[1] ?? 2];
  const acts = [
    { do: 'crash', replica },
    { do: 'recover', replica },
    { do: 'lose-disk', replica },
    { do: 'pause', replica },
    { do: 'resume', replica },
    { do: 'corrupt', replica, account, delta: 1 + draw('delta') },
    { do: 'cut', from: replica, to: other },
    { do: 'mend', from: replica, to: other },
    { do: 'partition', groups: [[replica], [other]] },
    { do: 'heal' },
    { do: 'drop', message },
    { do: 'delay', message, byMs: 0.001 * (1 + (draw('by') % 90_000)) },
    { do: 'duplicate', message },
    { do: 'deliver', message },
    { do: 'behave', replica, as: 'silent' },
    { do: 'link', from: replica, to: other, lossRate: (draw('loss') % 100) / 100 },
    { do: 'submit', row: { kind: 'transfer', account, to, asset: 'USD', amount: '0.000001' } },
  ];
  return acts[draw('act') % acts.length] ?? { do: 'heal' };
}

async function throughLink(engine: EngineApi, session: unknown, at: number): Promise<SessionSource> {
  const catalogue = await engine.catalogue();
  const hash = await encodeSessionHash({ session, catalogue, place: { ...NOWHERE, at } });
  const read = await readHash(hash ?? '#too-large', catalogue);
  if (read === null || 'problem' in read) throw new Error(`the link cannot be read: ${read?.problem}`);
  expect(read.place.at).toBe(at);
  return read.source;
}

async function throughFile(_: EngineApi, session: unknown): Promise<SessionSource> {
  const text = `${JSON.stringify(session, null, 2)}\n`;
  const read = await readUserFile(new File([text], 'a.json'));
  if (read.kind !== 'session') throw new Error(`the file cannot be read: ${JSON.stringify(read)}`);
  return { kind: 'json', value: read.value };
}

async function throughDatabase(_: EngineApi, session: unknown, at: number): Promise<SessionSource> {
  const record = createRecord(session, { ...NOWHERE, at }, { id: 'x', title: 'A', words: '', savedAt: 1 });
  const read = readRecord(structuredClone(record));
  const found = read === null ? { problem: 'no record' } : recordToSource(read);
  if ('problem' in found) throw new Error(found.problem);
  expect(found.place.at).toBe(at);
  return found.source;
}

function ok(answer: Moved | Problem): Moved {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}
