/** The trace for tools that draw it as a diagram: Mermaid and ShiViz. */

import { inMs } from '../../../core/kernel/time-text.ts';
import { endpointName } from '../../../core/text/names.ts';
import type { TraceFormat } from './exported-event.ts';

/** By default, Mermaid draws no diagram of more than 50,000 characters. */
const maxCharacters = 49_000;

/** A sequence diagram: an arrow when a message arrives, and a note for every other event. */
export const createMermaidWriter: TraceFormat = (write, { replicas, clients }) => {
  const everybody = `${replicas[0]},${replicas.at(-1)}`;
  const head = ['sequenceDiagram', ...[...clients, ...replicas].map((name) => `  participant ${name}`)].join(
    '\n',
  );
  let characters = head.length;
  let omitted = 0;
  write(head);
  return {
    add({ at, received, text, results }) {
      const name = endpointName(at ?? everybody);
      const note = `Note over ${name}`;
      const first = line(received === null ? note : `${endpointName(received.from)}->>${name}`, text);
      const lines = [first, ...results.map((result) => line(note, result))].join('\n');
      characters += lines.length + 1;
      if (characters <= maxCharacters) write(lines);
      else omitted++;
    },
    end() {
      if (omitted > 0) write(line(`Note over ${everybody}`, `${omitted} more events are left out`));
    },
  };
};

/** Characters that end a statement or begin markup are written as entities. */
function line(statement: string, text: string): string {
  return `  ${statement}: ${text.replace(/[#;<>%]/g, (character) => `#${character.charCodeAt(0)};`)}`;
}

type VectorClock = Readonly<Record<string, number>>;

/** A file begins with the pattern of an event, and with an empty line because it holds only one run. */
const shivizHead = ['(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})', ''];

/** A log with vector clocks (Beschastnikh et al., Visualizing Distributed System Executions, 2020). */
export const createShivizWriter: TraceFormat = (write) => {
  const clocks = new Map<string, VectorClock>();
  /** By the index of an event that sent something. */
  const stamps = new Map<number, VectorClock>();
  for (const text of shivizHead) write(text);
  return {
    add({ event, at, received, text, results }) {
      const host = endpointName(at ?? 'network');
      const clock: Record<string, number> = { ...clocks.get(host) };
      for (const [other, count] of Object.entries(stamps.get(received?.cause ?? -1) ?? {}))
        clock[other] = Math.max(clock[other] ?? 0, count);
      clock[host] = (clock[host] ?? 0) + 1;
      clocks.set(host, clock);
      if (event.sent.length > 0) stamps.set(event.index, clock);
      const what = received === null ? text : `receives from ${endpointName(received.from)}: ${text}`;
      write(`${inMs(event.at)}: ${[what, ...results].join('; ')}`);
      write(`${host} ${JSON.stringify(clock)}`);
    },
  };
};
