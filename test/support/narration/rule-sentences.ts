/**
 * Checks the sentences that a protocol supplies for its rules. Each is turned into a pattern. If a caption
 * matches it, then every replica that it speaks of must have cited that rule with the very values that stand
 * in the blanks.
 */
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import type { Delivery } from './captions.ts';
import { areValues, GROUP, IN_SLOT, isGroup, MARK, readGroup, splitSentences, VALUES } from './reading.ts';
import { ruleName, type Step } from './steps.ts';

/** A rule that fired, or a refusal. */
type Cite = Extract<Effect, { kind: 'cite' | 'refuse' }>;

/** One sentence of a rule, or of one case of a rule. */
interface Wording {
  readonly row: object;
  /** Its place among the sentences of the rule. The first is the headline. */
  readonly position: number;
  readonly pattern: RegExp;
  /** The blanks in the order of the pattern's groups. */
  readonly blanks: readonly string[];
}

/** A sentence that has been recognised, with the words in its blanks. */
export interface RuleSentence extends Wording {
  readonly filled: readonly (readonly [blank: string, words: string])[];
}

const BLANK_PATTERNS: Readonly<Record<string, string>> = {
  who: GROUP,
  value: `${VALUES}${IN_SLOT}`,
  digest: VALUES,
  sends: '(?: and sends? .+?)?',
};

const wordings = new WeakMap<object, readonly Wording[]>();

/** The words that the protocol has for a citation. */
export function rowOf({ narration }: Manifest, cite: Cite) {
  if (cite.kind === 'refuse')
    return Object.values(narration ?? {}).find(({ refusals }) => refusals?.[cite.why])?.refusals[cite.why];
  const row = narration?.[ruleName(cite)];
  return row?.cases?.[String(cite.because.case)] ?? (row?.says === undefined ? undefined : row);
}

function listWordings({ narration, board }: Manifest): readonly Wording[] {
  if (narration === undefined) return [];
  if (!wordings.has(narration)) {
    const all = Object.values(narration).flatMap((main) =>
      [main, ...Object.values(main.cases ?? {}), ...Object.values(main.refusals ?? {})].flatMap((row) =>
        splitSentences([row.says ?? '', row.why ?? '']).map((template, position) => ({
          row,
          position,
          ...toPattern(['tree', 'graph'].includes(board?.kind) ? withBlockNames(template) : template),
        })),
      ),
    );
    wordings.set(narration, all);
  }
  return wordings.get(narration);
}

/** The name of a block takes the place of the noun before its blank, and of the view after it. */
function withBlockNames(template: string): string {
  const phrase =
    /(?:[Bb]lock )?(\{(?:digest|left|block)\})(?: (?:of|from|in|at) (?:view|epoch|slot|height) \{\w+\})?/g;
  return template.replace(phrase, '$1');
}

function toPattern(template: string): Pick<Wording, 'pattern' | 'blanks'> {
  const blanks: string[] = [];
  const quote = (text: string) => text.replace(/[.?()+*[\]]/g, '\\$&');
  const pieces = template.split(/\{(.*?)\}/).map((piece, index) => {
    if (index % 2 === 0) return quote(piece);
    if (piece.includes('|')) return `(?:${quote(piece)})`;
    const [name] = piece.split(':');
    blanks.push(name);
    return `(${BLANK_PATTERNS[name] ?? '.+?'})`;
  });
  return { pattern: new RegExp(`^${pieces.join('')}$`, 'i'), blanks };
}

/** Several rules may have the same words. */
export function recognise(sentence: string, manifest: Manifest): readonly RuleSentence[] {
  return listWordings(manifest).flatMap((wording) => {
    const found = wording.pattern.exec(sentence);
    if (found === null) return [];
    return { ...wording, filled: wording.blanks.map((blank, index) => [blank, found[index + 1]] as const) };
  });
}

/** The replicas that the sentence itself speaks of. Undefined if it continues an earlier one. */
export function subjectOf({ filled }: RuleSentence, { run }: Delivery): readonly ReplicaId[] | undefined {
  const blanks = Object.fromEntries(filled);
  if (blanks.self !== undefined) return [Number(blanks.self)];
  return blanks.who === undefined ? undefined : readGroup(blanks.who, run);
}

export function isTrueOf(sentence: RuleSentence, replica: ReplicaId, delivery: Delivery): boolean {
  return delivery
    .stepsOf(replica)
    .some((step) => step.cites.some((cite) => tellsCite(sentence, cite, step, delivery)));
}

export function tellsCite(sentence: RuleSentence, cite: Cite, step: Step, delivery: Delivery): boolean {
  return (
    rowOf(delivery.run.assembly.manifest, cite) === sentence.row &&
    sentence.filled.every(([blank, words]) => fits(blank, words, cite, step, delivery))
  );
}

function fits(blank: string, words: string, cite: Cite, step: Step, delivery: Delivery): boolean {
  const { frame, run } = delivery;
  // What is sent, decided or locked is checked in every sentence by its verb.
  if (['who', 'self', 'sends', 'lockedOn'].includes(blank)) return true;
  // A step that decides several slots is told with all their values, whichever one its last rule cites.
  const decidesSeveral = step.commits.length > 1 && rowOf(run.assembly.manifest, cite).kind === 'decision';
  if (blank === 'value' && (cite.because.value === undefined || decidesSeveral))
    return isValueOfStep(words, cite, step, delivery);
  const message = { type: (cite.kept ?? step.received)?.type, sender: `R${step.received?.peer}` };
  // The length of a chain is told as it is at the end of the delivery.
  const cites =
    blank === 'length' && cite.because.case === 'abandons'
      ? delivery.stepsOf(step.replica).flatMap((own) => own.cites)
      : [];
  const latest = cites.findLast(({ rule }) => rule === cite.rule) ?? cite;
  const cited = { ...message, ...latest.because }[blank];
  const plain = words.replaceAll(MARK, '').replace(/ in slot \d+|, up to slot \d+/, '');
  if (Array.isArray(cited)) {
    const isReplicas = cited.length > 0 && cited.every((item) => /^R?\d+\b/.test(`${item}`));
    const ids = cited.map((item) => Number(/\d+/.exec(`${item}`)?.[0]));
    return !isReplicas || isGroup(words, ids, run);
  }
  if (typeof cited === 'number') {
    const said = /^no /i.test(plain) ? 0 : Number.parseFloat(plain.replace(/[,\u202f\u00a0]/g, ''));
    return blank.endsWith('Ms') ? Math.abs(said - cited) < 1 : said === cited;
  }
  if (/^[\da-f]{64}$/.test(`${cited}`)) return areValues(words, [cited], frame, run);
  return plain.toLowerCase() === `${cited}`.toLowerCase();
}

/** A rule that cites no value speaks of what its step decides, or else sends or receives for its slot. */
function isValueOfStep(words: string, cite: Cite, step: Step, delivery: Delivery): boolean {
  const { frame, run, isOneOfSeveral } = delivery;
  if (rowOf(run.assembly.manifest, cite).kind === 'decision') {
    const meant = step.commits.filter(({ slot }) => !isOneOfSeveral || words.endsWith(` slot ${slot}`));
    const decided = meant.map(({ digest }) => digest);
    return meant.length > 0 && areValues(words, decided, frame, run);
  }
  if (cite.kind === 'refuse') {
    const refused = run.assembly.manifest.summary(cite.kept ?? step.received.envelope.message);
    return areValues(words, [refused.digest], frame, run);
  }
  const slot = cite.because.slot;
  if (Number(/slot (\d+)/.exec(words)?.[1] ?? slot) !== slot && slot !== undefined) return false;
  if (cite.because.digest !== undefined) return areValues(words, [cite.because.digest], frame, run);
  return [...step.sent, step.received ?? []]
    .flat()
    .some((copy) => copy.slot === (slot ?? copy.slot) && areValues(words, [copy.digest], frame, run));
}
