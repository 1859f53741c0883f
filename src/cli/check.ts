/** `check`: searches for an attack on a protocol. */
import { getManifest } from '../assembly/loaded.ts';
import { encodeLink } from '../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse } from '../core/scenario/problem.ts';
import { printFile } from '../core/scenario/validate.ts';
import { judgeLiars } from '../explore/attack/faults.ts';
import { limits } from '../explore/attack/limits.ts';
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
import type { Command } from './command.ts';
import { optionFlag, readOptionFlags } from './option-flag.ts';
import { searchOnAllCores } from './threads/search-threads.ts';
import { coresFlag, readCores, usualMemory } from './threads/threads.ts';
import { describeUnusedDemands, describeUnusedFlags } from './unused-flags.ts';

export const searchFlags = {
  '--replicas': {
    value: 'N',
    help: 'Number of replicas.',
    default: 'the fewest that tolerate a fault, and usually the next two sizes as well',
  },
  '--requests': { value: 'N', help: 'Number of requests, each from a different client.', default: 2 },
  '--liars': {
    value: 'N',
    help: 'Number of replicas that lie.',
    default: 'as many as the protocol tolerates, or 1 if the cluster is below its usual minimum',
  },
  '--goal': {
    value: 'G',
    isId: true,
    help: 'What counts as an attack: "any" violated verdict, or only a "fork".',
    default: 'fork if there are more liars than the protocol tolerates, otherwise any',
  },
  '--timeouts': {
    value: 'N',
    help: 'Maximum number of timeouts in one schedule of the exhaustive search.',
    default: 'the number of replicas',
  },
  '--crashes': {
    value: 'N',
    help: 'Maximum number of restarts in one schedule of the exhaustive search.',
    default: "1, or 0 if the protocol's replicas never restart",
  },
  '--method': {
    value: 'M',
    isId: true,
    help:
      'Search method: exhaustive (shortest schedules first), walk (looks for forks) or guided (runs ' +
      'with simulated time).',
    default: 'all that apply',
  },
  '--budget': {
    value: 'RUNS',
    help: 'Stop after this many runs. The result is the same on every machine.',
  },
  '--seconds': { value: 'N', help: 'Stop after this many seconds.' },
  '--memory': {
    value: 'MB',
    help: 'Memory limit in megabytes.',
    default: `a quarter of the machine's memory, but at least ${limits.minMb}`,
  },
  '--seed': { value: 'N', help: 'Random seed for the search.', default: 1 },
  '--cores': coresFlag,
  '--out': { value: 'FILE', help: 'Save the attack as a session file for "run".' },
} satisfies Command['flags'];

export const check: Command = {
  name: 'check',
  summary: 'Search for an attack on a protocol.',
  help:
    'The search delays messages, crashes replicas and lets some of them lie, until a verdict is ' +
    'violated or it reaches its limit.',
  example: 'check --protocol pbft --liars 2 --out attack.json',
  exitCodes: {
    0: 'No attack was found. This does not prove that there is none.',
    1: 'An attack was found.',
    2: 'The input is invalid, a file cannot be written, or the search could not be completed.',
  },
  takesProtocolFile: true,
  flags: {
    '--protocol': {
      value: 'P',
      isRequired: true,
      isId: true,
      isPositional: true,
      help: 'The id of a built-in protocol, or a protocol file.',
    },
    '--bug': {
      value: 'LIST',
      help: 'Plant these bugs, separated by commas. Each removes a rule of the protocol.',
    },
    '--option': optionFlag,
    '--queue': { value: '[URL]', help: 'Let the workers of a queue search as well (see "work").' },
    ...searchFlags,
    '--seconds': { ...searchFlags['--seconds'], default: '60, unless you pass --budget' },
    '--json': {
      help:
        'Print JSON whose keys include question, exhaustive, guided, tried, elapsedMs, ended, attack, ' +
        'covered and link. With --option, it also has conditions.',
    },
  },
  run: search,
};

/** Resolves to the exit code, which is 1 if there is an attack. */
async function search(cli: Cli, given: Arguments): Promise<number> {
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
