/** Tables of a run agree with its report, and with the plots of the page. */

import { describe, expect, it } from 'vitest';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { type TableName, tables } from '../../../src/core/run/tables.ts';
import type { Cell } from '../../../src/core/scenario/formats/csv.ts';
import type { ScenarioCommand } from '../../../src/core/scenario/types.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { examplesOf } from '../../support/fixtures.ts';

type Line = Readonly<Record<string, Cell | undefined>>;

/** @param commands replace those of the scenario */
async function tableOf(id: string, name: TableName, commands?: readonly ScenarioCommand[]) {
  const found = findScenario(id, known);
  const scenario = found && { ...found, commands: commands ?? found.commands };
  const rows = scenario && workloadRows(scenario, null);
  if (scenario === null || !rows?.ok) throw new Error('expected a scenario of the catalogue');
  const lines: Line[] = [];
  const write = (cells: readonly Cell[]): void => {
    expect(cells).toHaveLength(tables[name].length);
    lines.push(Object.fromEntries(tables[name].map((column, index) => [column, cells[index]])));
  };
  return { report: await runScenario(scenario, rows.value, { table: { name, write } }), lines };
}

const count = (lines: readonly Line[], column: string, value: Cell): number =>
  lines.filter((line) => line[column] === value).length;

describe('a row for each', () => {
  it('request: answered or not', async () => {
    const { report, lines } = await tableOf('fork-two-colluders', 'requests');
    expect(lines).toHaveLength(report.clients.submitted);
    expect(count(lines, 'latency_ms', null)).toBe(report.clients.submitted - report.clients.accepted);
    const { report: calm, lines: answered } = await tableOf('primary-crash', 'requests');
    const latencies = answered.map(({ latency_ms }) => Number(latency_ms));
    expect(Math.max(...latencies)).toBe(calm.clients.latencyMs.max);
    expect(
      answered.every(({ accepted_ms, sent_ms, latency_ms }) => {
        return Number(accepted_ms) - Number(sent_ms) === latency_ms;
      }),
    ).toBe(true);
  });

  it('message: where it went and what became of it', async () => {
    const { report, lines } = await tableOf('primary-crash', 'messages');
    const { sent, delivered, dropped, bytes } = report.messages;
    expect(lines).toHaveLength(sent);
    expect(count(lines, 'fate', 'delivered')).toBe(delivered);
    expect(count(lines, 'fate', 'receiver down')).toBe(dropped);
    expect(lines.reduce((sum, { size_bytes }) => sum + Number(size_bytes), 0)).toBe(bytes);
  });

  it.each([['primary-crash', 1], ...examplesOf('fork').map((id) => [id, 0])])(
    'change of a replica: the last one is how it ended, %s',
    async (id, crashed) => {
      const { report, lines } = await tableOf(id, 'replicas');
      for (const { id, status, view, executedSlot, stateRoot } of report.replicas) {
        const own = lines.filter(({ replica }) => replica === `R${id}`);
        expect(own.at(-1)).toMatchObject({
          status,
          view,
          executed_slot: executedSlot,
          state_root: stateRoot,
        });
      }
      expect(count(lines, 'status', 'crashed')).toBe(crashed);
    },
  );

  it.each(['fault-free', ...examplesOf('calm')])(
    'decision: as the plots of the page have it, %s',
    async (id) => {
      const { report, lines } = await tableOf(id, 'decisions');
      expect(lines.map(({ slot }) => slot)).toEqual(report.commits.map(({ slot }) => slot));
      const engine = createEngine();
      await engine.open({ kind: 'catalogue', id }, 'inline');
      await engine.move(0, { kind: 'event', target: report.events });
      const { slots } = await engine.metrics(report.events);
      expect(
        lines.map((line) => [line.proposed_ms, line.first_executed_ms, line.messages, line.size_bytes]),
      ).toEqual(
        slots.map(({ proposedAt, executedAt, messages, bytes }) => [
          proposedAt / 1000,
          executedAt / 1000,
          messages,
          bytes,
        ]),
      );
    },
  );

  it('decision: a replica that executes it again after a crash counts once', async () => {
    const { report, lines } = await tableOf('first-light', 'decisions', [
      { atMs: 110, do: 'crash', replica: 3 },
      { atMs: 120, do: 'recover', replica: 3 },
    ]);
    expect(lines.map((line) => [line.executed_by, line.last_executed_ms])).toEqual(
      report.commits.map(({ replicas, lastMs }) => [replicas.length, lastMs]),
    );
  });

  it('decision: two where replicas disagree', async () => {
    const { lines } = await tableOf('fork-two-colluders', 'decisions');
    const slots = lines.map(({ slot }) => slot);
    expect(new Set(slots).size).toBeLessThan(slots.length);
  });
});
