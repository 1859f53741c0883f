/** `check`: searches for an attack on a protocol. */
import { getManifest } from '../assembly/loaded.ts';
import { encodeLink } from '../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse } from '../core/scenario/problem.ts';
import { printFile } from '../core/scenario/validate.ts';
import { judgeLiars } from '../explore/attack/faults.ts';
import { type QuestionFields, readQuestion } from '../explore/attack/question.ts';
import { attackWords } from '../explore/attack/text/attack.ts';
import type { SearchQuestion } from '../explore/attack/text/progress.ts';
import type { Attack, SearchAnswer } from '../explore/attack/types.ts';
import { explanationWords } from '../explore/explain/text/explanation.ts';
import type { Arguments } from './arguments.ts';
import { attackLines, coveredLines } from './attack-lines.ts';
import { wrapLine } from './attack-table.ts';
import { type ConditionReport, checkConditions, describeConditions } from './check-conditions.ts';
import { badInput, type Cli, createProgress, exit, formatWriteError, warn } from './cli.ts';
import { readOptionFlags } from './option-flag.ts';
import { searchOnAllCores } from './threads/search-threads.ts';
import { readCores, usualMemory } from './threads/threads.ts';
import { describeUnusedDemands, describeUnusedFlags } from './unused-flags.ts';

/** Resolves to the exit code, which is 1 if there is an attack. */
export async function search(cli: Cli, given: Arguments): Promise<number> {
  const parsed = parseSearchFlags(given);
  const question = parsed.ok ? withOptions(parsed.value, given) : parsed;
  if (!question.ok) return badInput(cli, question.problem);
  const unused = await describeUnusedDemands(cli.ownDemands ?? {}, question.value);
  if (!unused.ok) return badInput(cli, unused.problem);
  const cores = readCores(cli, given);
  if (!cores.ok) return badInput(cli, cores.problem);
  const hasQueue = given.has('--queue');
  if (hasQueue && question.value.method === 'exhaustive')
    return badInput(
      cli,
      'expected a method that workers can share (both or guided), found "exhaustive", at --method',
    );
  const warnings = [...describeUnusedFlags(given, question.value, cli.ownDemands), ...unused.value];
  for (const sentence of warnings) warn(cli, sentence);
  const progress = createProgress(cli);
  const answer = await searchOnAllCores(question.value, {
    cores: cores.value,
    ...(hasQueue && { queue: await (await import('./queue/queue.ts')).openQueue(cli) }),
    onQueueProblem: ({ message }) => cli.err(`${message}; the search goes on\n`),
    onProgress: (now) => now.ended === null && progress(() => attackWords.progress(question.value, now)),
  });
  print(cli, given, question.value, answer, await checkConditions(question.value));
  // Without an attack, the answer itself begins its list of gaps with the warning.
  const [warning] = answer.attack === null ? [] : answer.reached.warnings;
  if (warning !== undefined) warn(cli, warning);
  const problem = answer.attack === null ? attackWords.cutShort(question.value, answer) : null;
  return problem === null ? saveAttack(cli, given, answer.attack) : badInput(cli, problem);
}

/** A threshold has its meaning only in one cluster, so the search tries no larger ones. */
function withOptions(question: SearchQuestion, given: Arguments): Checked<SearchQuestion> {
  const own = readOptionFlags(given, question.protocol, question.replicas);
  if (!own.ok) return own;
  const { options } = getManifest(question.protocol);
  const changed = Object.entries(own.value).filter(([name, value]) => value !== options?.[name]?.default);
  if (changed.length === 0) return accept(question);
  return accept({ ...question, own: Object.fromEntries(changed), sizes: question.sizes.slice(0, 1) });
}

function print(
  cli: Cli,
  given: Arguments,
  question: SearchQuestion,
  answer: SearchAnswer,
  report: ConditionReport,
): void {
  const { conditions } = report;
  const encoded = answer.attack && encodeLink(answer.attack.session);
  const link = encoded && `#${encoded}`;
  const json = { question, ...answer, link, ...(conditions.length > 0 && { conditions }) };
  const text = asText(question, answer, link, describeConditions(question, report, answer.attack !== null));
  cli.out(given.has('--json') ? `${JSON.stringify(json)}\n` : text);
}

interface Defaults extends Pick<QuestionFields, 'budget' | 'swarm'> {
  readonly protocol?: string;
}

export function parseSearchFlags(
  given: Pick<Arguments, 'value'>,
  { protocol, ...usual }: Defaults = {},
): Checked<SearchQuestion> {
  const question = readQuestion({
    ...usual,
    value: (name) => (name === 'protocol' && protocol) || given.value(`--${name}`),
    place: (name) => `--${name}`,
    memory: usualMemory(),
  });
  if (!question.ok || given.value('--goal') !== 'fork') return question;
  if (getManifest(question.value.protocol).notPromised?.agreement === undefined) return question;
  // Such a search would overlook every fork, and report that it found none.
  return refuse(
    'expected the goal "any" while the verdict agreement is switched off, found "fork", at --goal',
  );
}

/** Writes the file that `--out` names, and returns the exit code. */
export function saveAttack(cli: Cli, given: Arguments, attack: Pick<Attack, 'session'> | null): number {
  if (attack === null) return exit.asExpected;
  const out = given.value('--out');
  const written = out === null ? null : cli.writeText(out, printFile(attack.session));
  if (written?.ok !== false) return exit.notAsExpected;
  return badInput(cli, formatWriteError(written.problem, `--out ${out}`));
}

function asText(
  question: SearchQuestion,
  answer: SearchAnswer,
  link: string | null,
  conditions: readonly string[],
): string {
  const { attack } = answer;
  const searched = attackWords.searched(question, answer);
  if (attack === null) {
    const whyNoFork = attackWords.whyNoFork(question, judgeLiars(getManifest(question.protocol), question));
    return [
      attackWords.nothing(question, answer),
      ...conditions,
      ...(whyNoFork === null ? [] : [whyNoFork]),
      ...searched,
      ...coveredLines(answer.covered),
      attackWords.caveat(question, answer),
      '',
    ].join('\n');
  }
  return [
    ...wrapLine(
      `${attack.verdict} is violated at event ${attack.event}: ${explanationWords.facts(attack.told)}`,
    ),
    ...conditions,
    ...wrapLine(attackWords.foundBy(attack, answer)),
    ...attackLines(attack),
    ...searched.flatMap((line) => wrapLine(line)),
    link ?? 'too large for a link: use --out',
    '',
  ].join('\n');
}
