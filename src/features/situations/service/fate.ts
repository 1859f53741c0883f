/** Finds the fate of an entry or a value from the answers about its loss and its commit. */
import { invariant } from '../../../core/kernel/assert.ts';
import { formatCount, joinWithAnd, plural } from '../../../core/text/names.ts';
import { nameOfRow } from '../model/cells.ts';
import type { Fate, FateAnswer, Situation } from '../model/situation.ts';
import type { Claim, FateQuestion, FateQuestions, Question, Solution } from '../model/solver.ts';
import { listSubsets } from '../model/subsets.ts';
import { confirmClaim } from './confirm.ts';

const NO_MORE_LIARS = 'nobody else lies';

export interface Solved {
  readonly situation: Situation;
  readonly solution: Solution<unknown>;
}

/** The two answers from which a fate follows. */
interface Outlook extends Solved {
  readonly question: Question<unknown>;
  readonly further: FateQuestions<unknown>;
  readonly loss: FateAnswer;
  readonly commit: FateAnswer;
  readonly name: Fate['name'];
}

/** @param restarted the same situation with all replicas up; absent if none is down */
export async function findFate(solved: Solved, id: string, restarted?: Solved): Promise<Fate> {
  const now = await findOutlook(solved, id);
  invariant(now !== null, `expected a question about a loss, found ${id}`);
  const later = restarted && now.name !== 'open' ? await findOutlook(restarted, id) : null;
  const { name } = isStuck(now) ? (later ?? now) : now;
  const liars = name === 'safe' ? await askAboutLiarsAndRestart(now, later) : null;
  const changed = later && findChange(now, later);
  const { executed, accept } = now.further;
  const answers = [
    now.loss,
    liars,
    now.commit,
    changed && addCondition({ ...changed, kind: 'restart' }, `if ${describeDown(now, 'restart')}`),
    await ask(solved, 'executed', executed),
    accept ? await ask(solved, 'accept', accept) : null,
  ];
  const conditions: string[] = [];
  // Only a loss is tried with further liars, so they may still save a doomed value.
  if (name === 'doomed' && countLiars(now) > 0) conditions.push(NO_MORE_LIARS);
  if (liars !== null && liars.answer !== 'no') conditions.push(NO_MORE_LIARS);
  if (name !== 'unknown' && later !== null && later.name !== name)
    conditions.push(`${describeDown(now, 'stay')} down`);
  if (name === 'open' && isStuck(now)) conditions.push(describeDown(now, 'restart'));
  const condition = conditions.join(' and ');
  return { name, ...(condition && { condition }), answers: answers.filter((answer) => answer !== null) };
}

/** Without a quorum that is up, nothing can happen at all. The fate is then the one after a restart. */
function isStuck({ loss, commit }: Outlook): boolean {
  return loss.answer === 'no' && commit.answer === 'no';
}

/** "R0 restarts" or "R0 and R1 restart" */
function describeDown({ situation }: Solved, verb: string): string {
  const names = (situation.down ?? []).map((row) => nameOfRow(situation, row));
  return `${joinWithAnd(names)} ${plural(names.length, `${verb}s`, verb)}`;
}

/** A liar may need the help of a replica that restarts. */
async function askAboutLiarsAndRestart(now: Outlook, later: Outlook | null): Promise<FateAnswer | null> {
  const first = isStuck(now) ? null : await askAboutLiars(now);
  if (later?.name !== 'safe' || first?.answer === 'yes') return first;
  const second = await askAboutLiars(later);
  if (second === null || (first !== null && second.answer === 'no')) return first;
  return addCondition(second, `and ${describeDown(now, 'restart')}`);
}

async function findOutlook(solved: Solved, id: string): Promise<Outlook | null> {
  const question = solved.solution.questions.find((candidate) => candidate.id === id);
  if (question?.fate === undefined) return null;
  const loss = await ask(solved, 'loss', question);
  const commit = await ask(solved, 'commit', question.fate.commit);
  return { ...solved, question, further: question.fate, loss, commit, name: nameFate(loss, commit) };
}

function nameFate(loss: FateAnswer, commit: FateAnswer): Fate['name'] {
  if (commit.answer === 'no') return 'doomed';
  if (loss.answer === 'no') return 'safe';
  return loss.answer === 'yes' && commit.answer === 'yes' ? 'open' : 'unknown';
}

async function ask(
  { situation }: Solved,
  kind: FateAnswer['kind'],
  question: FateQuestion<unknown>,
): Promise<FateAnswer> {
  return { kind, question: question.text, ...(await confirmClaim(situation, question.solve())) };
}

/** The first answer that is a no now, but not after the restart. */
function findChange(now: Outlook, later: Outlook): FateAnswer | null {
  if (now.loss.answer === 'no' && later.loss.answer !== 'no') return later.loss;
  return now.commit.answer === 'no' && later.commit.answer !== 'no' ? later.commit : null;
}

function addCondition(answer: FateAnswer, condition: string): FateAnswer {
  return { ...answer, question: answer.question.replace(/\?$/, ` ${condition}?`) };
}

/** How many replicas may lie without being named. */
function countLiars({ solution: { suspects } }: Solved): number {
  return Math.min(suspects?.max ?? 0, suspects?.rows.length ?? 0);
}

/** A yes names as few liars as possible. A no needs only the largest sets, as they can do the most. */
async function askAboutLiars(outlook: Outlook): Promise<FateAnswer | null> {
  const { situation, solution, question, further } = outlook;
  const max = countLiars(outlook);
  if (further.loseWith === undefined || max <= 0) return null;
  const who = max === 1 ? 'one more replica lies' : `up to ${formatCount(max, 'more replica')} lie`;
  const asked = { kind: 'liars', question: question.text.replace(/\?$/, ` if ${who}?`) } as const;
  let safest: Claim<unknown> | undefined;
  let doubt: FateAnswer | undefined;
  for (let size = 1; size <= max; size++)
    for (const liars of listSubsets(solution.suspects?.rows ?? [], size)) {
      const claim = further.loseWith(liars);
      if (claim.answer === 'no') {
        if (size === max) safest = pickTighter(safest, claim);
        continue;
      }
      const answer = { ...asked, ...(await confirmClaim(situation, claim)) };
      const names = joinWithAnd(liars.map((row) => nameOfRow(situation, row)));
      const headline = `Yes, if ${names} ${plural(size, 'lies', 'lie')}.`;
      if (answer.answer === 'yes') return { ...answer, headline, liars };
      if (size === max) doubt ??= answer;
    }
  if (doubt !== undefined || safest === undefined) return doubt ?? null;
  const reason = `We checked every choice of liars, and show one as an example. ${safest.reason}`;
  return { ...asked, ...(await confirmClaim(situation, safest)), headline: 'No, whoever lies.', reason };
}

/** The argument whose two groups share fewer replicas. */
function pickTighter(first: Claim<unknown> | undefined, second: Claim<unknown>): Claim<unknown> {
  const countShared = ({ groups }: Claim<unknown>): number =>
    groups?.[0].rows.filter((row) => groups[1].rows.includes(row)).length ?? Number.POSITIVE_INFINITY;
  return first !== undefined && countShared(first) <= countShared(second) ? first : second;
}
