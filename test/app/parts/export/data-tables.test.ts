/** Tables of the page as tidy rows: what they hold at a moment of a real run. */

import { describe, expect, it } from 'vitest';
import { signaturesTable } from '../../../../src/app/inspector/certificates/certificate-overlay.tsx';
import { buildSeries, seriesTable, typesTable } from '../../../../src/app/inspector/metrics/series.ts';
import { linksTable } from '../../../../src/app/inspector/network/network-tab.tsx';
import { ledgersTable, logTable, recordsTable } from '../../../../src/app/inspector/replica/csv.ts';
import { ledgerRows } from '../../../../src/app/inspector/replica/ledger-rows.ts';
import { votesTable } from '../../../../src/app/inspector/replica/vote-grid.tsx';
import type { DataTable } from '../../../../src/app/parts/export/csv-button.tsx';
import { messagesTable, replicasTable } from '../../../../src/app/stage/stage-table.tsx';
import { changeTable } from '../../../../src/app/tools/view-change/change-rows.tsx';
import { createEngine } from '../../../../src/engine/engine.ts';
import { good } from '../../../support/pages.ts';

const engine = createEngine();
good(await engine.open({ kind: 'catalogue', id: 'primary-crash' }, 'inline'));
const { frame } = good(await engine.move(0, { kind: 'time', target: 390_000 }));

/** Rows as objects; each has a cell for each column. */
function linesOf({ columns, rows }: DataTable) {
  expect(new Set(rows.map((row) => row.length))).toEqual(new Set([columns.length]));
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index]])));
}

describe('the stage as rows', () => {
  it('has one for each replica', () => {
    const lines = linesOf(replicasTable(frame));
    expect(lines).toHaveLength(4);
    expect(lines[1]).toMatchObject({ time_ms: frame.at / 1000, replica: 'R1', status: 'up', view: 0 });
  });

  it('has one for each message, the ended ones first', () => {
    const lines = linesOf(messagesTable(frame));
    expect(lines).toHaveLength(frame.fates.length + frame.inFlight.length);
    const [flight] = frame.inFlight;
    const line = { type: flight?.summary.type, due_ms: (flight?.dueAt ?? 0) / 1000, fate: 'on its way' };
    expect(lines[frame.fates.length]).toMatchObject(line);
  });

  it('has one for each link', () => {
    const delay = { min: 40_000, max: 80_000 };
    const set = { from: 0, to: 2, delay, lossRate: 0.5, duplicateRate: null };
    const lines = linesOf(linksTable({ ...frame, cuts: [[0, 1]], links: [set] }));
    expect(lines).toHaveLength(12);
    expect(lines[0]).toMatchObject({ from: 'R0', to: 'R1', cut: 'yes', least_delay_ms: null });
    expect(lines[1]).toMatchObject({
      to: 'R2',
      cut: 'no',
      least_delay_ms: 40,
      most_delay_ms: 80,
      loss_rate: 0.5,
    });
  });

  it('has one for each vote that can be held', () => {
    const slots = frame.replicas[1]?.glyph?.slots ?? [];
    const lines = linesOf(votesTable(frame, 1));
    expect(lines).toHaveLength(4 * slots.flatMap(({ rings }) => rings).length);
    expect(lines).toContainEqual(expect.objectContaining({ sender: 'R1', vote: 'own' }));
  });
});

it('two certificates have a row for each signature', async () => {
  const certificate = good(await engine.certificate(frame.cursor, 1, 1, 0));
  const lines = linesOf(signaturesTable([{ certificate, holder: 'held by R1' }]));
  expect(lines).toHaveLength(certificate.votes.length);
  expect(lines[0]).toMatchObject({ holder: 'held by R1', slot: 1, signer: 'R0' });
});

describe('one replica as rows', async () => {
  const inspected = good(await engine.replica(frame.cursor, 1));
  const accounts = inspected.tables[0] ?? { name: '', columns: [], records: [] };

  it('has its accounts and its log', () => {
    const lines = linesOf(recordsTable(accounts));
    expect(lines).toContainEqual(expect.objectContaining({ account: '1', USD: '1000.00' }));
    const largest = { id: '1', values: ['79,228,162,514,264,337,593,543.950335'] };
    const { rows } = recordsTable({ name: 'account', columns: ['USD'], records: [largest] });
    expect(rows).toEqual([['1', '79228162514264337593543.950335']]);
    const log = inspected.detail?.log ?? { columns: [], rows: [] };
    expect(linesOf(logTable(log)).map(({ slot }) => slot)).toEqual(log.rows.map(({ slot }) => slot));
  });

  it('stands beside another one', () => {
    const comparison = { slots: [4, 4], roots: ['a', 'a'], differences: [] } as const;
    const rows = ledgerRows(accounts, [], comparison);
    const usd = linesOf(ledgersTable('account', rows, ['R1', 'R2'])).find(({ field }) => field === 'USD');
    expect(usd).toEqual({ account: '1', field: 'USD', R1: '1000.00', R2: null });
  });
});

it('plots have a unit in the name of each column that needs one', async () => {
  const metrics = await engine.metrics(frame.cursor);
  const series = buildSeries(metrics, frame.at / 1000);
  expect(series.map(({ columns }) => columns.join())).toEqual([
    'slot,messages',
    'slot,size_kb',
    'slot,message_delays',
    'slot,time_ms',
    'accepted_ms,latency_ms',
    'from_ms,requests_per_s',
    'from_ms,view',
  ]);
  const latency = series.find(({ id }) => id === 'latency');
  expect(latency && linesOf(seriesTable(latency))[0]).toEqual({ accepted_ms: 100, latency_ms: 100 });
  expect(linesOf(typesTable(metrics.byType))[0]).toMatchObject({ type: 'REQUEST' });
});

it('a view change has a row for each sender and slot', () => {
  const cell = { view: 0, digest: 'ab', signers: [0, 1, 2] };
  const row = { replica: 1, included: true, checkpoint: 4, cells: [cell, null], needless: [] };
  const story = { slots: [5, 6], rows: [row] } as unknown as Parameters<typeof changeTable>[0];
  expect(linesOf(changeTable(story))).toEqual([
    { from: 'R1', checkpoint_slot: 4, slot: 5, view: 0, digest: 'ab', signers: 3 },
    { from: 'R1', checkpoint_slot: 4, slot: 6, view: null, digest: null, signers: 0 },
  ]);
});
