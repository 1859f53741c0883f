/** Checks every summary of one run against the truth: on the page, and in the report of the command line. */
import { captionForFrame } from '../../../src/app/picture/caption/content.ts';
import { captionText } from '../../../src/app/picture/caption/words.ts';
import type { Assembly } from '../../../src/assembly/assemble.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { describeResult, readRecords } from '../../../src/cli/run/result.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { describeLie } from '../../../src/session/every-lie/text/table.ts';
import { hasKnownEnd } from '../../../src/session/frames/outcome.ts';
import { withoutMarks } from '../../../src/session/narration/text/values.ts';
import { compareOutcomes } from '../../../src/session/outcome/text/comparison.ts';
import { describeEffect, summariseReport } from '../../../src/session/outcome/text/report.ts';
import { DELIVER } from '../app/narrated.ts';
import { requireFilled } from '../blanks.ts';
import type { Audit } from '../narration/audit.ts';
import { splitSentences } from '../narration/reading.ts';
import { good } from '../pages.ts';
import {
  type Claim,
  fingerprint,
  judgeClaims,
  listBehind,
  listCorrupted,
  listOpen,
  type Subject,
} from './claims.ts';
import { checkDiagram } from './diagram.ts';
import type { DrawnRun } from './draw.ts';
import { openTiles } from './tiles.ts';
import { readTruth, type Truth } from './truth.ts';

/** What a run can do to its users, or change, in the order of importance. */
const CONSEQUENCES = [
  'harm',
  'lost',
  'unanswered',
  'invariant',
  'corrupted',
  'behind',
  'leader',
  'convicted',
  'repaired',
  'next',
];

const SIDES = { here: 'Here', there: 'There' };
const MAX_PRESSES = 120;
const ROOM_IN_CAPTION = 2;

export async function checkSummaries(drawn: DrawnRun, audit: Audit): Promise<void> {
  const { scenario, faults, usual } = drawn;
  const truth = await readTruth(scenario);
  const subject = createSubject(scenario, truth, usual);
  const judge = async (kind: string, marked: string, about = subject): Promise<readonly Claim[]> => {
    const text = requireFilled(withoutMarks(marked));
    const claims = await judgeClaims(text, about);
    for (const { topic, words, isTrue } of claims)
      audit.claim(`${kind}: ${topic}`, isTrue, `“${words}” in “${text}”`);
    return claims;
  };
  const demand = async (kind: string, claims: readonly Claim[], text: string): Promise<void> => {
    const topics = claims.map(({ topic }) => topic);
    if (topics.includes('unknown')) return audit.count(`${kind} claims no end`);
    for (const topic of await listDemands(subject))
      audit.claim(`${kind} mentions ${topic}`, topics.includes(topic), `“${withoutMarks(text)}”`);
  };

  const engine = createEngine();
  const { info } = good(await engine.open({ kind: 'json', value: scenario }, 'inline'));
  const report = await engine.outcome();
  const { result, told, rest } = summariseReport(report);
  const answer = [result, ...told, ...rest].join(' ');
  const onPage = await judge('answer', answer);
  await demand('answer', onPage, answer);

  if (report.effects.length > 0)
    audit.claim('each fault has a line', report.effects.length === faults.length, answer);
  for (const [index, effect] of report.effects.entries()) {
    const without = drawn.with(faults.toSpliced(index, 1));
    const own = faults.length === 1 ? usual : await readTruth(without);
    await judge('line', describeEffect(effect, report), createSubject(without, own, truth));
  }

  const printed = await printResult(scenario);
  const inReport = [
    ...judgeViolation(printed, truth, audit),
    ...(await judge('report', printed.replace(VERDICTS, ''))),
  ];
  // A page that has tried no further claims no end, so the longer run of the report may know better.
  const hasGivenUp = report.outcome.ending === 'unanswered' && listOpen(truth).length === 0;
  if (hasGivenUp) audit.count('answer gives up before a late answer');
  else if (!onPage.some(({ topic }) => topic === 'unknown')) {
    await demand('report', inReport, printed);
    const isSame = findMain(inReport) === findMain(onPage);
    audit.claim('page and report agree', isSame, `“${withoutMarks(answer)}” against “${printed}”`);
  }

  const headline = compareOutcomes({ here: report.outcome, there: report.usual }, SIDES);
  const calm = createSubject(drawn.with([]), usual, truth);
  for (const sentence of splitSentences([headline.result, ...headline.told, ...headline.rest])) {
    const [opening = ''] = /^(?:No difference: in both runs|In both runs|Here|There), /.exec(sentence) ?? [];
    const clauses = sentence.slice(opening.length);
    if (!opening.startsWith(SIDES.there)) await judge('comparison', clauses);
    if (!opening.startsWith(SIDES.here)) await judge('comparison', clauses, calm);
    if (opening.startsWith('No difference'))
      audit.claim('comparison: same', fingerprint(truth) === fingerprint(usual), sentence);
  }

  for await (const tile of openTiles(drawn)) {
    const opened = tile.truth;
    const text = describeLie(tile.lie);
    const claims = await judge('tile', text, createSubject(tile.scenario, opened, opened));
    audit.count(tile.isUnderWay ? 'tiles while a payment is under way' : 'tiles at rest');
    for (const [inTable, inRun] of tile.letters)
      audit.claim('tile: letters', inTable === (inRun ?? inTable), `${inTable} against ${inRun}`);
    if (!hasKnownEnd(tile.lie.outcome)) continue;
    const [main] = listHappened(opened);
    const isNamed = claims.some(({ topic }) => topic === main);
    if (main !== undefined) audit.claim(`tile mentions ${main}`, isNamed, text);
    const winners = `${tile.lie.winners.toSorted()}`;
    if (opened.takesRequests)
      audit.claim('tile: winners', winners === `${tile.winners}`, `${winners} against ${tile.winners}`);
  }

  checkDiagram(await engine.wholeRun(), info, report.outcome, audit);
  await checkClosing(drawn, drawn.scenario, audit);
  await checkClosing(drawn, drawn.with([]), audit);
  audit.count('runs');
  audit.count(`runs of ${scenario.protocol.id}`);
  audit.count(`runs with ${truth.requests.length} payments`);
  for (const { phase } of faults) audit.count(`faults ${phase}`);
}

/** The closing caption tells the run as it stands. What it takes from the narrator has a sweep of its own. */
async function checkClosing(drawn: DrawnRun, scenario: Scenario, audit: Audit): Promise<void> {
  const engine = createEngine();
  const session = { scenario: drawn.with([]), commands: scenario.commands };
  let now = good(await engine.open({ kind: 'json', value: { version: 1, session } }, 'inline'));
  for (let presses = 0; presses < MAX_PRESSES && now.stopped === null; presses++)
    now = await engine.move(now.frame.cursor, DELIVER);
  const { frame, info, stopped } = now;
  const said = captionForFrame(frame, info, stopped);
  const text = requireFilled(captionText(now));
  if (said.kind !== 'done' && !(said.kind === 'rests' && said.act === null)) return;

  audit.count('closing captions');
  audit.claim('caption has the record', frame.closing !== undefined, `“${text}”`);
  const truth = await readTruth(scenario, frame.cursor);
  const subject = createSubject(scenario, truth, truth);
  const narrated = frame.narration?.sentences.map(withoutMarks) ?? [];
  const own = narrated.reduce((rest, sentence) => rest.replace(sentence, ''), text);
  const claims = (await judgeClaims(own, subject)).filter(({ topic }) => topic !== 'unread');
  for (const { topic, words, isTrue } of claims)
    audit.claim(`caption: ${topic}`, isTrue, `“${words}” in “${text}”`);
  // Without requests, the caption lists the decisions instead.
  const demands = truth.takesRequests ? listHappened(truth) : [];
  for (const topic of demands.slice(0, ROOM_IN_CAPTION))
    audit.claim(
      `caption mentions ${topic}`,
      claims.some((claim) => claim.topic === topic),
      `“${text}”`,
    );
}

function findMain(claims: readonly Claim[]): string | undefined {
  return CONSEQUENCES.find((consequence) => claims.some(({ topic }) => topic === consequence));
}

/** After a harm, summaries need not say more. */
function listHappened(truth: Truth): readonly string[] {
  if (truth.harms.length > 0) return ['harm'];
  const unanswered = truth.takesRequests ? listOpen(truth).length > 0 : truth.decisions.length === 0;
  const happened = {
    unanswered,
    invariant: truth.invariants.length > 0,
    corrupted: listCorrupted(truth).length > 0,
    behind: listBehind(truth).length > 0 && (truth.takesRequests || !unanswered),
    leader: truth.leaders.length > 0 || truth.isLeaderUnstable,
    convicted: truth.convicted.length > 0,
  };
  return Object.keys(happened).filter((topic) => happened[topic]);
}

async function listDemands({ own, probe }: Subject): Promise<readonly string[]> {
  const happened = listHappened(own);
  const isServed = own.takesRequests && !happened.includes('harm') && !happened.includes('unanswered');
  return isServed && !(await probe()).isAnswered ? [...happened, 'next'] : happened;
}

function createSubject(scenario: Scenario, own: Truth, other: Truth): Subject {
  const playFurther = async () => {
    const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };
    const request = { atMs: Math.ceil(own.endsAt / 1000), do: 'submit', row };
    const further = await readTruth({ ...scenario, commands: [...scenario.commands, request] });
    return {
      isAnswered: listOpen(further).length === 0,
      hasNewLeader: further.leaders.length > own.leaders.length,
    };
  };
  let probed: ReturnType<typeof playFurther> | undefined;
  return { own, other, probe: () => (probed ??= playFurther()) };
}

const VERDICTS = /(?:Every verdict holds|No verdict is violated|The run violates).*?\.(?= |$)/;

/** The first lines of the report, as `run` prints them. */
export async function printResult(scenario: Scenario): Promise<string> {
  const { report, records } = await runWithRecords(scenario);
  return requireFilled(describeResult(report, records).join(' '));
}

export async function runWithRecords(scenario: Scenario) {
  let ended: Assembly | undefined;
  const onEnd = (assembly) => {
    ended = assembly;
  };
  const report = await runScenario(scenario, workloadRows(scenario, null).value, { hashes: false, onEnd });
  return { report, records: await readRecords(ended, scenario.commands) };
}

function judgeViolation(printed: string, { harms, invariants }: Truth, audit: Audit): readonly Claim[] {
  const [words, property, event] = /The run violates (\S+) at event (\d+)/.exec(printed) ?? [];
  if (words === undefined) return [];
  const violation = [...harms, ...invariants].find((one) => one.property === property);
  const isTrue = violation?.event === Number(event);
  audit.claim('report: violation', isTrue, printed);
  return [{ topic: violation?.isHarm ? 'harm' : 'invariant', words, isTrue, position: 0 }];
}
