/**
 * Traces for other tools, read back by their parsers. ShiViz has no package, so its rules are checked here.
 */

import { ofItf, toItf } from '@informalsystems/quint/dist/src/itf.js';
import { parseSequence } from '@mermaid-js/diagram-sequence/language';
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../src/assembly/catalogue/catalogue.ts';
import { builtIn } from '../../src/assembly/protocols.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { formats, traceFile } from '../../src/cli/run/traces/formats.ts';
import type { TraceEvent } from '../../src/core/kernel/trace.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import { endpointName } from '../../src/core/text/names.ts';
import { readSession } from '../../src/session/run/page-session.ts';
import { sim } from '../support/cli/fake-cli.ts';
import { examplesOf } from '../support/fixtures.ts';

async function written(id: string, name: string) {
  const opened = readSession({ kind: 'catalogue', id });
  if ('problem' in opened) return expect.unreachable(opened.problem);
  const [lines, events]: [string[], TraceEvent[]] = [[], []];
  const out = { write: (line: string) => lines.push(line), close: () => accept(null) };
  const file = traceFile(out, formats.get(name) ?? expect.unreachable(), opened.scenario);
  const report = await runScenario(opened.scenario, opened.rows, { onEvent: (event) => events.push(event) });
  events.forEach(file.add);
  file.close();
  return { text: lines.join('\n'), events, report };
}

function getReceived(event: TraceEvent) {
  const input = event.kind === 'replica' ? event.input : event.kind === 'client' ? event.action : null;
  return input !== null && 'envelope' in input ? [input.envelope] : [];
}

describe.each(['primary-crash', ...examplesOf('exported')])('%s', (id) => {
  it('Quint reads every state, and the last one is that of the report', async () => {
    const { text, report } = await written(id, 'itf');
    const trace = JSON.parse(text);
    const { states } = toItf(trace.vars, ofItf(trace)).unwrap();
    expect(states).toHaveLength(report.events);
    const executed = report.replicas.filter(({ executedSlot }) => executedSlot > 0);
    const roots = executed.map(({ id, stateRoot }) => [endpointName(id), stateRoot]);
    expect(roots.length).toBeGreaterThan(0);
    expect(states.at(-1)?.state_root).toEqual({ '#map': expect.arrayContaining(roots) });
  });

  it('Mermaid reads an arrow for each message that arrived', async () => {
    const { text, events } = await written(id, 'mermaid');
    const { model, diagnostics } = parseSequence(text);
    expect(diagnostics).toEqual([]);
    expect(model?.statements.filter(({ kind }) => kind === 'message')).toMatchObject(
      events.flatMap(getReceived).map(({ from, to }) => ({ from: endpointName(from), to: endpointName(to) })),
    );
  });

  it('a vector clock counts exactly the events that happened before', async () => {
    const { text, events } = await written(id, 'shiviz');
    const [pattern = '', , ...log] = text.split('\n');
    const read = [...log.join('\n').matchAll(new RegExp(pattern, 'g'))].map(({ groups }) => groups ?? {});
    const pasts: Set<number>[] = [];
    for (const event of events) {
      const { host, clock = '' } = read[event.index] ?? {};
      const previous = read.slice(0, event.index).findLastIndex((entry) => entry.host === host);
      const causes = [previous, ...getReceived(event).map(({ cause }) => cause)];
      const past = new Set([event.index, ...causes.flatMap((cause) => [...(pasts[cause] ?? [])])]);
      pasts.push(past);
      const counted = Object.entries<number>(JSON.parse(clock)).flatMap(([name, count]) =>
        Array(count).fill(name),
      );
      expect(counted.sort().join()).toBe(
        [...past]
          .map((index) => read[index]?.host)
          .sort()
          .join(),
      );
    }
  });
});

/** The type of a value as Apalache writes it. All entries of a function must have the same. */
function typeOf(value: unknown): string {
  if (typeof value === 'string') return 'Str';
  if (typeof value !== 'object' || value === null) return `not in ITF: ${value}`;
  if ('#bigint' in value && /^-?\d+$/.test(`${value['#bigint']}`)) return 'Int';
  if ('#map' in value && Array.isArray(value['#map']))
    return [...new Set(value['#map'].map((pair) => pair.map(typeOf).join(' -> ')))].join(' or ');
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${typeOf(field)}`);
  return `[${fields.join(', ')}]`;
}

it.each(Object.keys(builtIn))('each value in an ITF trace of %s has its declared type', async (protocol) => {
  const { id } = catalogue.find((scenario) => scenario.protocol.id === protocol) ?? expect.unreachable();
  const { '#meta': meta, vars, states } = JSON.parse((await written(id, 'itf')).text);
  expect(Object.keys(meta.varTypes)).toEqual(vars);
  expect(states.length).toBeGreaterThan(0);
  for (const { '#meta': _index, ...state } of states) {
    const types = Object.entries(state).map(([name, value]) => [name, typeOf(value)]);
    expect(Object.fromEntries(types)).toEqual(meta.varTypes);
  }
});

it('a long run stays within what Mermaid draws', async () => {
  const { text } = await written('bug-nobody-joins', 'mermaid');
  expect(text.length).toBeLessThan(50_000);
  expect(parseSequence(text).model?.statements.at(-1)).toMatchObject({
    kind: 'note',
    text: expect.stringMatching(/^\d+ /),
  });
});

it('--format chooses the format, and a wrong one leaves the file alone', async () => {
  const run = (format: string) =>
    sim(['run', 'first-light', '--trace', 'out', '--format', format], { out: 'old' });
  expect(JSON.parse((await run('itf')).files.get('out') ?? '').states).toHaveLength(2);
  expect(await run('tla')).toMatchObject({ code: 2, files: new Map([['out', 'old']]) });
});
