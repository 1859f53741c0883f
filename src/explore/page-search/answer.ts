/** Answers the page's request for an attack, and reports its progress on the way. */
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import { EDITION } from '../../core/scenario/edition.ts';
import { verdictName } from '../../core/scenario/migrations/renamed-verdicts.ts';
import { loadPreparedRun } from '../../session/inspection/droppable-rules.ts';
import { buildAttack, isShortest } from '../attack/attack-of.ts';
import { summariseCoverage } from '../attack/covered-of.ts';
import { type FoundAttack, search as searchAlone } from '../attack/search.ts';
import type { SearchQuestion } from '../attack/text/progress.ts';
import { mergeReached, Reach } from '../covered/reach.ts';
import { shortenAttack } from '../minimise/attack/shorten.ts';
import { describeSmallestCase } from '../minimise/minimise.ts';
import { createQuestion } from './rule-question.ts';
import { describeRuleRun, findLaterHarm } from './rule-run.ts';
import { withNames } from './text/names.ts';
import type { ReportNews, RuleQuestion, RuleRun, SearchRequest } from './types.ts';
import { findForcedViewChange, findUnpromisedStall } from './without-verdict.ts';

type Search = typeof searchAlone;

export async function answerRequest(
  request: SearchRequest,
  report: ReportNews,
  search: Search = searchAlone,
): Promise<void> {
  if ('without' in request) return answerRuleQuestion(request, report, search);
  const found = await findAttack(request, report, search);
  if (found === null) return;
  // The attack is first reported as it was found, so that Stop does not lose it.
  if (!isShortest(found)) report({ attack: await buildAttack(found, () => true) });
  report({ attack: await buildAttack(found) });
}

async function answerRuleQuestion(asked: RuleQuestion, report: ReportNews, search: Search): Promise<void> {
  const question = createQuestion(asked);
  if (asked.goal === 'forced-view-change') {
    const reach = new Reach();
    const run = await findForcedViewChange(question, reach);
    return report(run ? { run } : { question, covered: await summariseCoverage(question, reach.reached) });
  }
  const stall = asked.goal === 'stall' ? await findUnpromisedStall(question) : null;
  if (stall !== null) return report({ run: stall });
  const prepared = await playPreparedRun(asked, question);
  if (prepared !== null) report({ run: prepared });
  const run = prepared ?? (await searchForRun(question, report, search));
  // A run ends at its first violation, which is often that of a lemma. Only harm shows why the rule matters.
  if (run?.outcome === 'lemma') await searchForRun({ ...question, awaitsHarm: true }, report, search);
}

/** Null unless a scenario has exactly the rules and the cluster of the question, and reaches its goal. */
async function playPreparedRun(asked: RuleQuestion, question: SearchQuestion): Promise<RuleRun | null> {
  const [bug, ...others] = question.bugs;
  if (bug === undefined || others.length > 0 || question.own || question.faults !== undefined) return null;
  const { scenario: prepared, stored } = (await loadPreparedRun(asked.protocol, bug)) ?? {};
  if (!prepared?.until?.violated) return null;
  if (asked.replicas !== undefined && asked.replicas !== prepared.protocol.replicas) return null;
  const session = { scenario: stored ?? prepared.id, commands: [], edition: EDITION };
  const file = { version: 1, session } as const;
  const verdict = verdictName(prepared.until.violated);
  const harm = isHarm(verdict) ? verdict : await findLaterHarm(file);
  const run = await describeRuleRun(file, harm ?? verdict);
  return asked.goal === undefined || asked.goal === run.outcome ? run : null;
}

/** The run keeps the rules and the cluster that were asked about, even if it needs only some of them. */
async function searchForRun(
  question: SearchQuestion,
  report: ReportNews,
  search: Search,
): Promise<RuleRun | null> {
  report({ question });
  const found = await findAttack(question, report, search);
  if (found === null) return null;
  const keepsScenario = question.sizes.length === 1 || question.bugs.length > 1;
  // Shrinking the scenario too takes seconds, and Stop must not lose the run meanwhile.
  if (!keepsScenario && !isShortest(found)) report({ run: await buildRun(found, null) });
  const run = await buildRun({ ...found, keepsScenario }, isShortest(found) ? null : () => false);
  report({ run });
  return run;
}

async function buildRun(found: FoundAttack, isStopped: (() => boolean) | null): Promise<RuleRun> {
  const { played } = await shortenAttack(found, found.verdict, isStopped);
  const { session } = await describeSmallestCase(played, found.verdict);
  return describeRuleRun(withNames(session), found.verdict);
}

async function findAttack(
  question: SearchQuestion,
  report: ReportNews,
  search: Search,
): Promise<FoundAttack | null> {
  let reached = mergeReached([]);
  const found = await search(question, (progress) => {
    reached = progress.reached;
    report(progress);
  });
  if (found === null) report({ covered: await summariseCoverage(question, reached) });
  return found;
}
