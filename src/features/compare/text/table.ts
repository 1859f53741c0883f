/** Results as rows for programs, and as a table for people. */
import type { Cell } from '../../../core/scenario/formats/csv.ts';
import { type ComparedRun, type CompareResult, isRun, measureNames } from '../model/result.ts';
import { clientCount, paymentCount, usualScript } from '../model/script.ts';
import {
  compareWords,
  measureName,
  measureText,
  noteWords,
  paperText,
  troubleWords,
  valueText,
} from './compare.ts';
import { conclusionWords } from './conclusion.ts';

/** The same keys in every row. Names end in their unit. */
export function toTableRow(result: CompareResult): Readonly<Record<string, Cell>> {
  const { replicas, network, fault, seed } = result.script;
  const run: Partial<ComparedRun> = isRun(result) ? result : {};
  const { measures, paper } = run;
  const inMs = (time: number | null = null) => (time === null ? null : time / 1000);
  return {
    protocol: result.protocol.id,
    ...{ replicas, network, fault, seed, payments: paymentCount(result.script) },
    outcome: outcomeLabel(result),
    latency_ms: inMs(measures?.latency.value),
    messages: measures?.messages.value ?? null,
    size_bytes: measures?.bytes.value ?? null,
    signatures: measures?.signatures.value ?? null,
    no_progress_ms: inMs(measures?.standstill.value),
    proposals: run.proposals ?? null,
    paper_formula: paper?.formula ?? null,
    paper_messages: paper?.messages ?? null,
    paper_delays: paper?.delays ?? null,
    paper_source: paper?.source ?? null,
    clients: clientCount(result.script),
    busiest_link_bytes: run.busiestLink ?? null,
    median_latency_ms: inMs(run.median),
    latency_without_fault_ms: inMs(run.baseline),
    victim: fault === 'none' ? null : (run.victim ?? null),
    notes: isRun(result) ? noteWords(result).join(' ') : null,
  };
}

function outcomeLabel(result: CompareResult): string {
  if (!isRun(result)) return `lacks-${result.lacks}`;
  return result.lacksLie && result.ending !== 'broken' ? 'lacks-lie' : result.ending;
}

/** The lines for the results of one script. */
export function tableLines(results: readonly CompareResult[]): readonly string[] {
  const { script = usualScript } = results[0] ?? {};
  const hasFault = script.fault !== 'none';
  const lastHead = hasFault ? `slowest ${compareWords.baseline}` : compareWords.onPaper;
  const head = [
    `n = ${script.replicas}`,
    ...measureNames.map((name) => measureName(name, script).toLowerCase()),
    hasFault || clientCount(script) === 1 ? lastHead : '',
  ];
  const rows = results.filter(isRun).map((run) => {
    const paper = [paperText(run, 'latency'), paperText(run, 'messages')].filter(Boolean).join('; ');
    const last = hasFault ? valueText('latency', run.baseline) : paper;
    return [run.protocol.title, ...measureNames.map((name) => measureText(run, name)), last];
  });
  return [
    ...alignColumns([head, ...rows]),
    ...results.flatMap((result) => troubleWords(result) ?? []),
    ...results.filter(isRun).flatMap((run) => {
      const notes = noteWords(run);
      return notes.length > 0 ? `Note on ${run.protocol.title}: ${notes.join(' ')}` : [];
    }),
    '',
    ...conclusionWords(results),
  ];
}

/** The first and the last column are text, and the others are numbers. */
export function alignColumns(rows: readonly (readonly string[])[]): readonly string[] {
  const [head = []] = rows;
  const widths = head.map((_, at) => Math.max(...rows.map((row) => row[at]?.length ?? 0)));
  const padCell = (cell: string, at: number): string =>
    at === 0 || at === head.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell.padStart(widths[at] ?? 0);
  return rows.map((row) => row.map(padCell).join('  ').trimEnd());
}
