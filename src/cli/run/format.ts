/** Formats the report of a run, as JSON or as text. */

import { known } from '../../assembly/known.ts';
import { nameOfValue } from '../../core/kernel/verdicts/values.ts';
import type { RunReport } from '../../core/scenario/expect.ts';
import { firstName } from '../../core/scenario/renamed-verdicts.ts';
import { grouped } from '../../core/text/names.ts';
import { columns } from '../columns.ts';
import { memberLines } from './member-lines.ts';
import type { Report } from './public-types.ts';

/** One JSON object on one line. */
export function reportAsJson(report: RunReport, wallMs: number): string {
  return `${JSON.stringify(publicReport(report, wallMs))}\n`;
}

/** The report for other programs. Its keys are printed in this order. */
export function publicReport(report: RunReport, wallMs: number): Report {
  const { scenario, protocol, n, f, seed, traceHash, events, endedBecause, simulatedMs } = report;
  const { messages, commits, replicas, clients, notPromised, accused, bugs, refusals = [], faulty } = report;
  const { members, operators, warnings, tolerance, viewWord } = report;
  const verdicts = underBothNames(report);
  const head = { scenario, protocol, n, f, seed, traceHash, events, endedBecause, simulatedMs, wallMs };
  const judged = { verdicts, ...(notPromised && { notPromised }), accused };
  const body = { messages, commits, replicas, clients, ...judged, bugs, refusals, faulty, tolerance };
  const optional = {
    ...(members && { members }),
    ...(operators && { operators }),
    ...(warnings && { warnings }),
  };
  // The public type of a message has any fields. Inside, each type of message has its own.
  return { ...head, ...body, viewWord, ...optional } as Report;
}

/** Repeats renamed verdicts under their first names, which other programs may look for. */
function underBothNames({ verdicts, protocol }: RunReport): RunReport['verdicts'] {
  return verdicts.flatMap((verdict) => {
    const property = firstName(verdict.property, protocol);
    return property === null ? [verdict] : [verdict, { ...verdict, property }];
  });
}

/** The text lists so many commits and counts the others. */
const maxCommits = 24;

/** Tables for a terminal. */
export function reportAsText(report: RunReport, wallMs: number): string {
  const { scenario, protocol, n, f, seed, events, endedBecause, simulatedMs } = report;
  const values = known.protocols[protocol]?.spec?.values;
  // Miners count by their work.
  const faults = report.tolerance?.work === undefined ? `f = ${f}, ` : '';
  return [
    `${scenario}: ${protocol}, n = ${n}, ${faults}seed ${seed}`,
    ...(report.bugs.length > 0 ? [`planted bugs: ${report.bugs.join(', ')}`] : []),
    `ended by ${endedBecause} after ${grouped(simulatedMs)} ms simulated`,
    `${grouped(events)} events in ${grouped(wallMs)} ms`,
    `trace ${report.traceHash}`,
    '',
    ...messageLines(report),
    '',
    ...(values ? columns(decisionRows(report, values)) : logLines(report)),
    '',
    ...columns(verdictRows(report)),
    ...faultyLines(report),
    ...accusedLines(report),
    ...refusalLines(report),
    '',
  ].join('\n');
}

function logLines(report: RunReport): readonly string[] {
  return [
    ...clientLines(report),
    '',
    ...columns(replicaRows(report)),
    '',
    ...memberLines(report),
    ...commitLines(report),
  ];
}

/** A protocol with inputs has no clients, no slots and no ledger. */
function decisionRows(
  { replicas, commits }: RunReport,
  values: readonly string[],
): readonly (readonly string[])[] {
  const rows = replicas.map(({ id, status, behaviour }) => {
    const own = commits.findLast((commit) => commit.replicas.includes(id));
    return [`R${id}`, status, behaviour, own ? nameOfValue(values, own.digest) : 'none'];
  });
  return [['replica', 'status', 'behaviour', 'final value'], ...rows];
}

function messageLines({ messages }: RunReport): readonly string[] {
  const { sent, delivered, dropped, refused, resent, bytes, byType, onLinks } = messages;
  const types = Object.entries(byType).map(([type, count]) => `${type} ${grouped(count)}`);
  return [
    `messages: ${grouped(sent)} sent, ${grouped(delivered)} delivered, ${grouped(dropped)} dropped, ` +
      `${grouped(refused)} refused, ${grouped(resent)} resent, ${grouped(bytes)} bytes`,
    `  ${types.join(', ')}`,
    ...(onLinks
      ? [`  on links: ${grouped(onLinks.messages)} messages, ${grouped(onLinks.bytes)} bytes`]
      : []),
  ];
}

/** The counts, and a line for each reason for which the ledger rejected requests. */
function clientLines({ clients }: RunReport): readonly string[] {
  const { submitted, accepted, rejected, rejections, latencyMs } = clients;
  const time = (ms: number | null): string => (ms === null ? 'none' : `${grouped(ms)} ms`);
  return [
    `clients: ${submitted} submitted, ${accepted} accepted, of these ${rejected} rejected by the ledger; ` +
      `latency p50 ${time(latencyMs.p50)}, p95 ${time(latencyMs.p95)}, max ${time(latencyMs.max)}`,
    ...rejections.map(({ count, reason }) => `  rejected ${grouped(count)}: ${reason}`),
  ];
}

/** A protocol without leaders gets no column for them. */
function replicaRows({ replicas, viewWord = 'view' }: RunReport): readonly (readonly string[])[] {
  const isLed = replicas.some(({ leader }) => typeof leader === 'number');
  const rows = replicas.map(({ id, status, behaviour, view, leader, executedSlot, stateRoot }) => [
    `R${id}`,
    status,
    behaviour,
    `${viewWord} ${view}`,
    ...(isLed ? [typeof leader === 'number' ? `R${leader}` : 'none'] : []),
    `slot ${executedSlot}`,
    stateRoot.slice(0, 16),
  ]);
  return [
    ['replica', 'status', 'behaviour', viewWord, ...(isLed ? ['leader'] : []), 'executed', 'state root'],
    ...rows,
  ];
}

function commitLines({ commits }: RunReport): readonly string[] {
  const rows = commits
    .slice(0, maxCommits)
    .map(({ slot, digest, replicas, firstMs, lastMs }) => [
      `${slot}`,
      digest === null ? 'null' : digest.slice(0, 16),
      replicas.map((id) => `R${id}`).join(' '),
      `${grouped(firstMs)} … ${grouped(lastMs)} ms`,
    ]);
  const more = commits.length - rows.length;
  const table = columns([['slot', 'digest', 'executed by', 'when'], ...rows]);
  return more > 0 ? [...table, `and ${grouped(more)} more`] : table;
}

function verdictRows({ verdicts, notPromised = {}, protocol }: RunReport): readonly (readonly string[])[] {
  return [
    ...verdicts.map(({ property, verdict, because }) => [verdict, property, because]),
    ...Object.entries(notPromised).map(([property, because]) => [
      'none',
      property,
      `${protocol} does not promise this: ${because}.`,
    ]),
  ];
}

/** The faulty replicas, if they explain a violation or are more than the protocol tolerates. */
function faultyLines({ verdicts, tolerance, faulty, n }: RunReport): readonly string[] {
  const isViolated = verdicts.some(({ verdict }) => verdict === 'violated');
  if (tolerance === undefined || (tolerance.tolerated && !isViolated)) return [];
  const isNobodyJudged = faulty.length === n && !isViolated;
  return [tolerance.because, ...(isNobodyJudged ? [NOBODY_JUDGED] : [])];
}

const NOBODY_JUDGED = 'No replica is left to judge: all are faulty, and verdicts speak only of correct ones.';

/** The first proof against each convicted replica. */
function accusedLines({ accused }: RunReport): readonly string[] {
  const replicas = [...new Set(accused.map(({ replica }) => replica))];
  return replicas.map((replica) => {
    const [first, ...more] = accused.filter((one) => one.replica === replica);
    const others = more.length === 0 ? '' : ` (and ${more.length} more)`;
    return `convicted: R${replica} ${first?.because ?? ''}${others}`;
  });
}

/** Refused commands and lies, each with its reason, and warnings. */
function refusalLines({ refusals = [], warnings = [] }: RunReport): readonly string[] {
  return [
    ...refusals.map(({ atMs, text }) => `refused at ${grouped(atMs)} ms: ${text}`),
    ...warnings.map(({ atMs, text }) => `warning at ${grouped(atMs)} ms: ${text}`),
  ];
}
