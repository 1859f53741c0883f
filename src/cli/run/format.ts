/** Formats the report of a run, as JSON or as text. */

import { known } from '../../assembly/on-demand/known.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { membersWith } from '../../core/kernel/members.ts';
import { guaranteeNames } from '../../core/kernel/verdicts/assumptions.ts';
import { hasTwoTolerances } from '../../core/kernel/verdicts/tolerance.ts';
import { nameOfValue } from '../../core/kernel/verdicts/values.ts';
import type { RunReport } from '../../core/scenario/expect.ts';
import type { ReplicaEntry } from '../../core/sim/report-types.ts';
import { describeLoop } from '../../core/text/loop.ts';
import { percentWords } from '../../core/text/member-changes.ts';
import { describeCopies, describeMined } from '../../core/text/mining.ts';
import { endpointNames, groupDigits } from '../../core/text/names.ts';
import { describeThreshold } from '../../core/text/thresholds.ts';
import { formatTime } from '../../session/outcome/text/outcome.ts';
import { formatColumns } from '../columns.ts';
import type { Report } from './public-types.ts';
import { describeResult, type RunRecords } from './result.ts';

/** One JSON object on one line. */
export function reportAsJson(report: RunReport, wallMs: number): string {
  return `${JSON.stringify(publicReport(report, wallMs))}\n`;
}

/** The report for other programs. Its keys are printed in this order. */
export function publicReport(report: RunReport, wallMs: number): Report {
  const { scenario, protocol, n, f, seed, traceHash, events, endedBecause, simulatedMs } = report;
  const { messages, commits, replicas, clients, notPromised, accused, bugs, refusals = [], faulty } = report;
  const { members, gst, operators, warnings, tolerance, viewWord, verdicts } = report;
  const head = { scenario, protocol, n, f, seed, traceHash, events, endedBecause, simulatedMs, wallMs };
  const judged = { verdicts, ...(notPromised && { notPromised }), accused };
  const body = { messages, commits, replicas, clients, ...judged, bugs, refusals, faulty, tolerance };
  const optional = {
    ...(report.probableMistake && { probableMistake: report.probableMistake }),
    ...(members && { members }),
    ...(gst && { gst }),
    ...(report.quorumWarning && { quorumWarning: report.quorumWarning }),
    ...(report.substitutes && { substitutes: report.substitutes }),
    ...(operators && { operators }),
    ...(warnings && { warnings }),
    ...(report.logs && { logs: report.logs }),
    ...(report.notReached && { notReached: report.notReached }),
    ...(report.loop && { loop: report.loop }),
    ...(report.blocks && { blocks: report.blocks }),
  };
  // The public type of a message has any fields. Inside, each type of message has its own.
  return { ...head, ...body, viewWord, guarantees: report.guarantees, ...optional } as Report;
}

/** The text lists this many commits and counts the others. */
const maxCommits = 24;

/** Tables for a terminal. */
export function reportAsText(report: RunReport, wallMs: number, records?: RunRecords): string {
  const { scenario, protocol, n, f, seed, events, endedBecause, simulatedMs } = report;
  const values = known.protocols[protocol]?.spec?.values;
  // Miners count by their work.
  const faults = report.tolerance?.work === undefined ? `f = ${f}, ` : '';
  return [
    ...describeResult(report, records),
    '',
    `${scenario}: ${protocol}, n = ${n}, ${faults}seed ${seed}`,
    ...(report.bugs.length > 0 ? [`planted bugs: ${report.bugs.join(', ')}`] : []),
    ...(report.thresholds
      ? [`changed thresholds: ${report.thresholds.map(describeThreshold).join(', ')}`]
      : []),
    `ended by ${endedBecause} after ${groupDigits(simulatedMs)} ms simulated`,
    `${groupDigits(events)} events in ${groupDigits(wallMs)} ms`,
    `trace ${report.traceHash}`,
    '',
    ...messageLines(report),
    ...(report.substitutes ?? []).map(({ atMs, text }) => `  substitute at ${groupDigits(atMs)} ms: ${text}`),
    ...blockLines(report),
    ...gstLines(report),
    ...(report.loop ? [`loop: ${describeLoop(report.loop, report.viewWord)}`] : []),
    '',
    ...(values ? formatColumns(decisionRows(report, values)) : logLines(report)),
    '',
    ...formatColumns(verdictRows(report, records)),
    '',
    ...guaranteeLines(report),
    ...(report.probableMistake ? [] : faultyLines(report)),
    ...accusedLines(report),
    ...refusalLines(report),
    ...(report.probableMistake ? ['', ...mistakeLines(report)] : []),
    '',
  ].join('\n');
}

function logLines(report: RunReport): readonly string[] {
  return [
    ...clientLines(report),
    ...singleValueLines(report),
    '',
    ...formatColumns(replicaRows(report)),
    '',
    ...memberLines(report),
    ...commitLines(report),
    ...replicaLogLines(report),
  ];
}

/** Without this line, a reader would think that the protocol had withstood two conflicting requests. */
function singleValueLines({ replicas, clients }: RunReport): readonly string[] {
  const why = 'the clients signed fewer than two, and a liar cannot forge one';
  return replicas.flatMap(({ behaviour }, id) =>
    clients.submitted < 2 && ['equivocate', 'collude'].includes(behaviour)
      ? `R${id} had no second request to offer: ${why}`
      : [],
  );
}

/** A protocol with inputs has no clients, no slots and no ledger. */
function decisionRows(
  { replicas, commits }: RunReport,
  values: readonly string[],
): readonly (readonly string[])[] {
  const rows = replicas.map(({ id, status, behaviour, also = [] }) => {
    const own = commits.findLast((commit) => commit.replicas.includes(id));
    return [`R${id}`, status, [behaviour, ...also].join('+'), own ? nameOfValue(values, own.digest) : 'none'];
  });
  return [['replica', 'status', 'behaviour', 'final value'], ...rows];
}

function messageLines({ messages }: RunReport): readonly string[] {
  const { sent, delivered, dropped, refused, resent, bytes, byType, onLinks, overflowed } = messages;
  const types = Object.entries(byType).map(([type, count]) => `${type} ${groupDigits(count)}`);
  return [
    `messages: ${groupDigits(sent)} sent, ${groupDigits(delivered)} delivered, ` +
      `${groupDigits(dropped)} dropped, ${groupDigits(refused)} refused, ` +
      `${groupDigits(resent)} resent, ${groupDigits(bytes)} bytes`,
    `  ${types.join(', ')}`,
    ...(overflowed ? [`  ${groupDigits(overflowed)} dropped because their sender's uplink was full`] : []),
    ...(onLinks
      ? [`  on links: ${groupDigits(onLinks.messages)} messages, ${groupDigits(onLinks.bytes)} bytes`]
      : []),
  ];
}

function blockLines({ blocks }: RunReport): readonly string[] {
  if (blocks === undefined) return [];
  return [`blocks: ${describeMined(blocks)}`, `  ${describeCopies(blocks)}`];
}

function gstLines({ gst }: RunReport): readonly string[] {
  if (gst === undefined) return [];
  const { atMs, deltaMs, firstDecisionMs: first } = gst;
  const decision = first === null ? 'no decision after it' : `first decision ${groupDigits(first)} ms later`;
  return [
    `GST at ${groupDigits(atMs)} ms, Δ = ${groupDigits(deltaMs)} ms: ${decision}`,
    ...(gst.stableBefore
      ? ['No link is slower than Δ before GST. For an unstable network, raise delayMs or leave out deltaMs.']
      : []),
  ];
}

/** The counts, and a line for each reason for which the ledger rejected requests. */
function clientLines({ clients }: RunReport): readonly string[] {
  const { submitted, accepted, rejected, rejections, latencyMs } = clients;
  const time = (ms: number | null): string => (ms === null ? 'none' : `${groupDigits(ms)} ms`);
  return [
    `clients: ${submitted} submitted, ${accepted} accepted, of these ${rejected} rejected by the ledger; ` +
      `latency p50 ${time(latencyMs.p50)}, p95 ${time(latencyMs.p95)}, max ${time(latencyMs.max)}`,
    ...rejections.map(({ count, reason }) => `  rejected ${groupDigits(count)}: ${reason}`),
  ];
}

/** A protocol without leaders gets no column for them. */
function replicaRows({ replicas, viewWord = 'view' }: RunReport): readonly (readonly string[])[] {
  const isLed = replicas.some(({ leader }) => typeof leader === 'number');
  const rows = replicas.map((replica) => [
    `R${replica.id}`,
    replica.status,
    [replica.behaviour, ...(replica.also ?? [])].join('+'),
    viewCell(replica, viewWord),
    ...(isLed ? [leaderCell(replica)] : []),
    `slot ${replica.executedSlot}`,
    replica.stateRoot.slice(0, 16),
  ]);
  return [
    ['replica', 'status', 'behaviour', viewWord, ...(isLed ? ['leader'] : []), 'executed', 'state root'],
    ...rows,
  ];
}

function viewCell({ view, wantsView }: ReplicaEntry, viewWord: string): string {
  if (wantsView === view) return `wants ${viewWord} ${view}`;
  return wantsView === undefined ? `${viewWord} ${view}` : `${viewWord} ${view}, wants ${wantsView}`;
}

function leaderCell({ leader, view, wantsView }: ReplicaEntry): string {
  if (typeof leader !== 'number') return 'none';
  return wantsView === view ? `next: R${leader}` : `R${leader}`;
}

function commitLines({ commits }: RunReport): readonly string[] {
  const rows = commits
    .slice(0, maxCommits)
    .map(({ slot, digest, replicas, firstMs, lastMs }) => [
      `${slot}`,
      digest === null ? 'null' : digest.slice(0, 16),
      replicas.map((id) => `R${id}`).join(' '),
      `${groupDigits(firstMs)} … ${groupDigits(lastMs)} ms`,
    ]);
  const more = commits.length - rows.length;
  const table = formatColumns([['slot', 'digest', 'executed by', 'when'], ...rows]);
  return more > 0 ? [...table, `and ${groupDigits(more)} more`] : table;
}

/** The text lists this many different logs and counts the others. */
const maxLogs = 8;

function replicaLogLines({ logs = [], viewWord = 'view' }: RunReport): readonly string[] {
  const lines = logs.slice(0, maxLogs).flatMap(({ replicas, truncated, entries }) => {
    const rows = entries.map(({ slot, view, decided, requests }) => [
      `  slot ${slot}`,
      view === null ? '' : `${viewWord === 'slot' ? 'time slot' : viewWord} ${view}`,
      decided ? 'decided' : 'stored',
      requests === null ? 'unknown requests' : requests.join(', ') || 'no-op',
    ]);
    const title = `${truncated ? 'end of the log' : 'log'} of ${endpointNames(replicas)}`;
    return rows.length === 0 ? ['', `${title}: empty`] : ['', title, ...formatColumns(rows)];
  });
  return logs.length > maxLogs ? [...lines, `and ${logs.length - maxLogs} more, which --json lists`] : lines;
}

/** A verdict that is violated after the run has stopped must not seem to hold. */
function verdictRows(report: RunReport, records?: RunRecords): readonly (readonly string[])[] {
  const { verdicts, notPromised = {}, protocol } = report;
  const rows = verdicts.map(({ property, verdict, because }) => {
    const later = records?.final.violations.find((violation) => violation.property === property);
    if (verdict === 'violated' || later === undefined) return [verdict, property, because];
    return ['will fail', property, `If the run goes on, this is violated at ${formatTime(later.at)}.`];
  });
  return [
    ...rows,
    ...Object.entries(notPromised).map(([property, because]) => [
      'none',
      property,
      `${protocol} does not promise this: ${because}.`,
    ]),
  ];
}

/** What each guarantee assumes, and below that, why it has lapsed. */
function guaranteeLines({ guarantees }: RunReport): readonly string[] {
  if (guarantees === undefined) return [];
  const { safety, agreement, liveness } = guarantees;
  const lines = [safety.assumes];
  if (!safety.applies) lines.push(`  ${safety.because}`);
  // Liars who came after a client was deceived may have been enough for a fork.
  const hasLapsedLater =
    !agreement.applies && hasTwoTolerances(guarantees) && agreement.because !== safety.because;
  if (agreement.applies !== safety.applies || hasLapsedLater) lines.push(`  ${agreement.because}`);
  lines.push(liveness.assumes);
  if (!liveness.applies) lines.push(`  ${liveness.because}`);
  return lines;
}

/** The faulty replicas, if they explain a violation or look sound in the table. */
function faultyLines({ verdicts, tolerance, guarantees, faulty, replicas, n }: RunReport): readonly string[] {
  const isViolated = verdicts.some(({ verdict }) => verdict === 'violated');
  // If safety has lapsed, its own lines name the repaired replicas.
  const repaired = guarantees?.safety.applies ? (tolerance?.repaired ?? []) : [];
  const looksSound = [...faulty, ...repaired].some(
    (id) => replicas[id]?.status === 'up' && replicas[id].behaviour === 'honest',
  );
  if (tolerance === undefined || (tolerance.tolerated && !isViolated && !looksSound)) return [];
  const isNobodyJudged = faulty.length === n && !isViolated && !looksSound;
  const isExplained =
    !tolerance.tolerated && !looksSound && guaranteeNames.some((name) => !guarantees?.[name].applies);
  return [...(isExplained ? [] : [tolerance.because]), ...(isNobodyJudged ? [NOBODY_JUDGED] : [])];
}

const NOBODY_JUDGED = 'No replica is left to judge: all are faulty, and verdicts speak only of correct ones.';

export function mistakeLines({ probableMistake }: RunReport): readonly string[] {
  if (probableMistake === undefined) return [];
  return [
    `The run violates ${probableMistake.property}. ${probableMistake.text}`,
    'Please report it with the file that reproduces it. The flag --save FILE writes that file.',
  ];
}

/** The first proof against each convicted replica. */
function accusedLines({ accused }: RunReport): readonly string[] {
  return [...groupBy(accused, ({ replica }) => replica)].map(([replica, [first, ...more]]) => {
    const others = more.length === 0 ? '' : ` (and ${more.length} more)`;
    return `convicted: R${replica} ${first.because}${others}`;
  });
}

/** Refused commands and lies, each with its reason, warnings, and the commands that were not reached. */
function refusalLines(report: RunReport): readonly string[] {
  const { refusals = [], notReached = [] } = report;
  return [
    ...refusals.map(({ atMs, text }) => `refused at ${groupDigits(atMs)} ms: ${text}`),
    ...warningLines(report),
    ...notReached.map(({ atMs, text }) => `not reached, due at ${groupDigits(atMs)} ms: ${text}`),
  ];
}

export function warningLines({ warnings = [] }: RunReport): readonly string[] {
  return warnings.map(({ atMs, text }) => `warning at ${groupDigits(atMs)} ms: ${text}`);
}

/** The members' weights, shares and operators. With operators, each replica gets a line for its name. */
function memberLines({ members = [], operators = [], replicas }: RunReport): readonly string[] {
  const hasNames = operators.length > 0;
  const tenures = members.map(({ fromSlot, weights, f, quorum }) =>
    [fromSlot, hasNames ? `${membersWith(weights).total} in all` : weights.join(' '), f, quorum].map(String),
  );
  const named = replicas.map(({ id }) => [
    `R${id}`,
    ...members.flatMap(({ weights }) => [
      `${weights[id]}`,
      percentWords(weights[id] ?? 0, membersWith(weights).total),
    ]),
    operators.find((operator) => operator.replicas.includes(id))?.name.replace(/\p{Cc}/gu, ' ') ?? '',
  ]);
  const titles = members.flatMap(({ fromSlot }) => [`weight from slot ${fromSlot}`, 'share']);
  return [
    ...(members.length > 0
      ? [...formatColumns([['from slot', 'weights', 'f', 'quorum'], ...tenures]), '']
      : []),
    ...(hasNames ? [...formatColumns([['replica', ...titles, 'operator'], ...named]), ''] : []),
  ];
}
