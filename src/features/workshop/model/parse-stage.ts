/** Reads a stage's file. It has the lines of a lesson file, and its code stands between fences. */
import { normaliseId } from '../../../core/scenario/ids.ts';
import { accept, type Checked, refuse } from '../../../core/scenario/problem.ts';
import { isBuiltInLesson } from '../../course/migrations/model/released-steps.ts';
import { splitLines } from '../../course/path/model/custom-file.ts';
import {
  checkKeys,
  isComment,
  readLanguage,
  readScript,
  requireLine,
  type ScriptLine,
  singleLine,
} from '../../course/script/model/lines.ts';
import { expectedError, toProblem } from '../../course/script/model/mistake.ts';
import { limits } from './limits.ts';
import { clusterOf, parseAttack, readChoices, readNumberAt, readYesOrNo } from './parse-attack.ts';
import { readMessages } from './parse-messages.ts';
import { describeProgress } from './progress.ts';
import { type StageVerdict, type StoredAttack, stageVerdicts, type WorkshopStage } from './stage.ts';

const textKeys = ['id', 'headline', 'task', 'hint', 'success', 'lesson', 'licence', 'language'];
const ruleKeys = ['solves', 'replicas', 'message', 'verdicts', 'liars', 'timeouts', 'trusted', 'budget'];

const promises: Record<WorkshopStage['solves'], Partial<Record<StageVerdict, string>>> = {
  decision: {
    agreement: 'Agreement: no two honest replicas decide differently.',
    validity: 'Validity: if nobody lies, the decision is the input of some replica (weak validity).',
    termination:
      'Termination: every honest replica decides once the network is timely, even if a fault persists.',
  },
  broadcast: {
    agreement: 'Agreement: no two honest replicas deliver different values.',
    validity: 'Validity: if the sender R0 is honest, every honest replica delivers its input.',
    totality: 'Totality: if one honest replica delivers, all of them do.',
    integrity: 'Integrity: if the sender R0 is honest, no honest replica delivers another value.',
  },
};

/** A stage that students already have, such as one in a link, opens even if its lesson is unknown. */
export function parseStage(text: string, { isAssigned = false } = {}): Checked<WorkshopStage> {
  try {
    return accept(readStage(text, isAssigned));
  } catch (error) {
    return refuse(toProblem(error).problem);
  }
}

/** The file without its solution and its comments. Those in the starting code stay. */
export function stageForStudents({ text }: WorkshopStage): string {
  const { script } = extractCode(text);
  const { sections } = readScript(script);
  const scriptLines = splitLines(script);
  const isSolution = (line: number): boolean =>
    sections.findLast((section) => section.line <= line)?.text.toLowerCase() === 'solution';
  return splitLines(text)
    .filter((_, at) => !isSolution(at + 1) && !isComment(scriptLines[at] ?? ''))
    .join('\n');
}

function readStage(text: string, isAssigned: boolean): WorkshopStage {
  if (text.length > limits.fileCharacters)
    throw expectedError(`at most ${limits.fileCharacters} characters`, text.length);
  const { script, blocks } = extractCode(text);
  const { head, sections } = readScript(script);
  checkKeys(head.lines, [...textKeys, ...ruleKeys], 'below the title');
  const id = requireLine(head, 'id');
  if (!/^[a-z0-9-]{1,40}$/.test(id.text))
    throw expectedError('an id of up to 40 small letters, digits and dashes', id.text, id.line);
  const rules = readRules(head);
  const code = new Map<string, string | undefined>();
  const attacks: StoredAttack[] = [];
  for (const section of sections) {
    const [name, title] = [section.text.toLowerCase(), /^attack ?: *(.+)/i.exec(section.text)?.[1]];
    if (title !== undefined)
      attacks.push(parseAttack(readShort({ ...section, text: title }), section, rules));
    else if (['start', 'solution'].includes(name) && !code.has(name))
      code.set(name, readCode(section, blocks));
    else throw expectedError('one "Start", one "Solution", or "Attack: title"', section.text, section.line);
    if (attacks.length > limits.attacks)
      throw expectedError(`at most ${limits.attacks} attacks`, attacks.length, section.line);
  }
  const start = code.get('start');
  if (start === undefined) throw expectedError('a section "## Start"', undefined, head.line);
  if (!attacks.some(({ needsProgress }) => needsProgress))
    throw expectedError('an attack with "progress: yes", so that silence cannot pass', undefined, head.line);
  const texts = (wanted: string) => head.lines.flatMap((entry) => (entry.key === wanted ? entry.text : []));
  return {
    id: id.text,
    title: readShort(head),
    language: readLanguage(head),
    headline: requireLine(head, 'headline').text,
    task: texts('task'),
    hints: texts('hint'),
    success: readShort(singleLine(head.lines, 'success') ?? { ...head, text: '' }, limits.successCharacters),
    lesson: readLesson(singleLine(head.lines, 'lesson'), isAssigned),
    start,
    solution: code.get('solution') ?? null,
    demands: describeDemands(rules, attacks),
    powers: describePowers(rules),
    attacks,
    ...rules,
    text,
  };
}

/**
 * Puts a line `code:` in the place of each block. All lines keep their numbers, which are the blocks' keys.
 */
function extractCode(text: string): {
  readonly script: string;
  readonly blocks: ReadonlyMap<number, string>;
} {
  const blocks = new Map<number, string>();
  let open = 0;
  const lines = text.split(/\r\n|\r|\n/).map((line, at) => {
    if (line.trim().startsWith('```')) {
      open = open === 0 ? at + 1 : 0;
      return open === 0 ? '' : 'code: block';
    }
    if (open === 0) return line;
    blocks.set(open, `${blocks.get(open) ?? ''}${line.trimEnd()}\n`);
    return '';
  });
  if (open > 0) throw expectedError('``` at the end of this code', undefined, open);
  return { script: lines.join('\n'), blocks };
}

function readCode({ lines: [first, second], line }: ScriptLine, blocks: ReadonlyMap<number, string>): string {
  const code = blocks.get(first?.line ?? 0);
  if (code !== undefined && second === undefined) return code;
  throw expectedError('only code between two lines of ```', second?.key, second?.line ?? line);
}

function readLesson(entry: ScriptLine | undefined, isAssigned: boolean): string | null {
  const id = normaliseId(entry?.text ?? '');
  if (isBuiltInLesson(id)) return id;
  if (entry === undefined || isAssigned) return null;
  throw expectedError('the id of a built-in lesson, such as why-four', entry.text, entry.line);
}

function readShort({ text, line }: ScriptLine, max: number = limits.titleCharacters): string {
  if (text.length <= max) return text;
  throw expectedError(`at most ${max} characters`, text.length, line);
}

type Rules = Pick<
  WorkshopStage,
  'solves' | 'replicas' | 'messages' | 'verdicts' | 'liars' | 'hasTimeouts' | 'trusted' | 'budget'
>;

function readRules(head: ScriptLine): Rules {
  const messages = readMessages(head.lines.filter(({ key }) => key === 'message'));
  const [trusted, budget] = [singleLine(head.lines, 'trusted'), singleLine(head.lines, 'budget')];
  const setting = readSetting(head);
  const possible = stageVerdicts.filter((verdict) => verdict in promises[setting.solves]);
  const verdicts = [...new Set(readChoices(requireLine(head, 'verdicts'), possible))];
  const usualBudget = singleLine(head.lines, 'replicas') ? limits.largeBudget : limits.usualBudget;
  const timeouts = singleLine(head.lines, 'timeouts');
  const hasTimeouts = readYesOrNo(timeouts) ?? true;
  if (!hasTimeouts && verdicts.includes('termination'))
    throw expectedError('timeouts in a stage that demands termination', 'no', timeouts?.line);
  return {
    messages,
    verdicts,
    ...setting,
    hasTimeouts,
    trusted: trusted ? readChoices(trusted, Object.keys(messages)) : [],
    budget: budget ? readNumberAt(budget, { min: 0, max: limits.budget, decimals: 0 }) : usualBudget,
  };
}

function readSetting(head: ScriptLine): Pick<Rules, 'solves' | 'replicas' | 'liars'> {
  const [problem, size] = [singleLine(head.lines, 'solves'), singleLine(head.lines, 'replicas')];
  const solves = problem?.text ?? 'decision';
  if (solves !== 'decision' && solves !== 'broadcast')
    throw expectedError('decision or broadcast', solves, problem?.line);
  const liars = readNumberAt(requireLine(head, 'liars'), { min: 0, max: 1, decimals: 0 });
  const replicas = size ? readNumberAt(size, { min: 3, max: limits.replicas, decimals: 0 }) : 4;
  const { least } = clusterOf(liars);
  if (replicas < least)
    throw expectedError(`at least ${least} replicas in a stage with a liar`, replicas, size?.line);
  return { solves, replicas, liars };
}

function describeDemands(rules: Rules, attacks: readonly StoredAttack[]): readonly string[] {
  const promised = rules.verdicts.flatMap((verdict) => promises[rules.solves][verdict] ?? []);
  return [...promised, ...describeProgress({ ...rules, attacks })];
}

/** The sentences follow from the rules, so a file cannot state other powers than the search has. */
function describePowers({ replicas, liars, hasTimeouts, trusted, verdicts }: Rules): readonly string[] {
  const faulty = `${clusterOf(liars).faultsOf(replicas)} of the ${replicas} replicas`;
  const until = verdicts.includes('termination') ? '' : ` Most runs go up to view ${limits.lastView}.`;
  return [
    'The adversary delays and reorders messages. Between honest replicas, it loses none.',
    liars === 0
      ? `It may crash ${faulty}. Nobody lies.`
      : `It may crash ${faulty}, or make it lie. It cannot forge a signature.`,
    ...trusted.map((type) => `In the search, the liar cannot make up or change a ${type}.`),
    hasTimeouts ? `It may let any timer run out early.${until}` : 'In the search, no timer runs out early.',
  ];
}
