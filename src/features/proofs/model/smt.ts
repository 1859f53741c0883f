/**
 * Translates the parts of a model into SMT-LIB. Replicas, views, values and groups are sorts of unknown
 * size, so what the solver proves holds for any number of them. All that it knows of views is their order.
 */
import {
  type Atom,
  type Comparison,
  type Formula,
  parseAddition,
  parseAtom,
  parseFormula,
  type Sum,
  sortOf,
} from '../../../core/proof/formula.ts';
import {
  bindSizes,
  kindOf,
  type Lemma,
  listConditions,
  type Model,
  QUORUM_SIZE,
  type Step,
  sizeVariables,
} from '../../../core/proof/model.ts';
import type { Overlap, QuorumSetting } from '../../../core/proof/overlap.ts';

/** The suffix of a relation before and after a step. */
export type Moment = '' | '.next';

export function assert(formula: string, comment: string): string {
  return `; ${comment}\n(assert ${formula})`;
}

/** Declares the sorts, and a state about which nothing is known yet. */
export function declareState(model: Model): readonly string[] {
  const quorums = Object.values(model.quorums);
  const relations = Object.keys(model.relations).map(parseAtom);
  return [
    '(set-logic UF)',
    '; Replica is the sort of the honest replicas.',
    ...['Replica', 'View', 'Value', 'Group'].map((sort) => `(declare-sort ${sort} 0)`),
    ...quorums.map((kind) => `(declare-fun ${kind} (Group) Bool)`),
    '; No quorum needs more than all replicas.',
    '(declare-const everyone Group)',
    ...quorums.map((kind) => `(assert (${kind} everyone))`),
    '(declare-fun in (Replica Group) Bool)',
    '(declare-fun before (View View) Bool)',
    '; Views are totally ordered.',
    '(assert (forall ((u View)) (not (before u u))))',
    '(assert (forall ((u View) (v View) (w View)) (=> (and (before u v) (before v w)) (before u w))))',
    '(assert (forall ((u View) (v View)) (or (before u v) (= u v) (before v u))))',
    ...relations.map(
      ({ name, variables }) => `(declare-fun ${name} (${variables.map(sortOf).join(' ')}) Bool)`,
    ),
    ...defineAbbreviations(model, ''),
  ];
}

export function assertStart(model: Model): readonly string[] {
  return Object.keys(model.relations).map((relation) => {
    const formula = `forall ${parseAtom(relation).variables.join()}: not ${relation}`;
    return assert(translate(parseFormula(formula)), 'At the start, there is no such fact.');
  });
}

/** Asserts that the step is allowed, and defines the state after it. */
export function assertStep(model: Model, step: Step): readonly string[] {
  return [
    ...step.parameters.map((variable) => `(declare-const ${variable} ${sortOf(variable)})`),
    ...listConditions(model, step).map(([name, text]) =>
      assert(translate(parseFormula(text)), `Guard: ${name}`),
    ),
    ...Object.keys(model.relations).map((relation) => defineNext(parseAtom(relation), step)),
    ...defineAbbreviations(model, '.next'),
  ];
}

export function translateLemma(lemma: Lemma, moment: Moment): string {
  return translate(parseFormula(lemma.formula), moment);
}

export function translateOverlap(model: Model, { between }: Overlap): string {
  const [first, second] = between.map((option) => kindOf(model, option));
  const overlap = '(exists ((m Replica)) (and (in m P) (in m Q)))';
  return `(forall ((P Group) (Q Group)) (=> (and (${first} P) (${second} Q)) ${overlap}))`;
}

/**
 * Asks for two quorums without a common honest replica, by counting the regions of their Venn diagram.
 * Without a setting, they may have any sizes that the model's guard allows.
 */
export function assertNoOverlap(model: Model, setting?: QuorumSetting): readonly string[] {
  const sizes = Object.values(model.quorums).map((kind) => sizeVariables[kind]);
  const regions = ['onlyP', 'onlyQ', 'bothHonest', 'bothLying', 'neither'];
  const counts = ['n', 'f', ...sizes, ...regions];
  const sizeRule = translate(parseFormula(model.guards[QUORUM_SIZE].formula), '', compareNumbers);
  const pairs = model.overlaps.map(({ between }) => {
    const [first, second] = between.map((option) => sizeVariables[kindOf(model, option)]);
    return `(and (>= (+ onlyP bothHonest bothLying) ${first}) (>= (+ onlyQ bothHonest bothLying) ${second}))`;
  });
  return [
    '(set-logic QF_LIA)',
    ...counts.map((count) => `(declare-const ${count} Int) (assert (>= ${count} 0))`),
    setting ? assertSetting(model, setting) : assert(sizeRule, `Guard: ${QUORUM_SIZE}`),
    assert(`(= n (+ ${regions.join(' ')}))`, 'Each replica is in exactly one region.'),
    assert(`(or false ${pairs.join(' ')})`, 'P and Q are two quorums that must overlap.'),
    assert(`(<= bothLying ${model.hasNoLiars ? 0 : 'f'})`, 'The number of liars is limited.'),
    assert('(= bothHonest 0)', 'Suppose that P and Q share no honest replica.'),
  ];
}

function assertSetting(model: Model, setting: QuorumSetting): string {
  const numbers = Object.entries(bindSizes(model, setting)).map(([name, value]) => `(= ${name} ${value})`);
  return assert(`(and ${numbers.join(' ')})`, 'The numbers of this cluster.');
}

function defineAbbreviations(model: Model, moment: Moment): readonly string[] {
  return Object.entries(model.definitions).map(([head, { formula }]) => {
    const { name, variables } = parseAtom(head);
    const parameters = variables.map((variable) => `(${variable} ${sortOf(variable)})`).join(' ');
    return `(define-fun ${name}${moment} (${parameters}) Bool ${translate(parseFormula(formula), moment)})`;
  });
}

/** A fact holds after the step if it held before, or if the step adds it. */
function defineNext({ name, variables }: Atom, step: Step): string {
  const parameters = variables.map((variable, index) => `(p${index} ${sortOf(variable)})`).join(' ');
  const held = `(${name} ${variables.map((_, index) => `p${index}`).join(' ')})`;
  const additions = step.adds.map(parseAddition).filter(({ fact }) => fact.name === name);
  const added = additions.map(({ fact, variable, condition }) => {
    const tests = fact.variables.map((argument, index) =>
      argument === variable
        ? `(let ((${variable} p${index})) ${translate(condition)})`
        : `(= p${index} ${argument})`,
    );
    return `(and ${tests.join(' ')})`;
  });
  const body = added.length === 0 ? held : `(or ${held} ${added.join(' ')})`;
  return `(define-fun ${name}.next (${parameters}) Bool ${body})`;
}

function translate(formula: Formula, moment: Moment = '', compare = compareViews): string {
  const inner = (part: Formula): string => translate(part, moment, compare);
  switch (formula.kind) {
    case 'true':
      return 'true';
    case 'atom':
      return `(${formula.name}${moment} ${formula.variables.join(' ')})`;
    case 'comparison':
      return compare(formula);
    case 'not':
      return `(not ${inner(formula.body)})`;
    case 'and':
    case 'or':
      return `(${formula.kind} ${inner(formula.left)} ${inner(formula.right)})`;
    case 'implies':
      return `(=> ${inner(formula.left)} ${inner(formula.right)})`;
    case 'forall':
    case 'exists':
      return `(${formula.kind} ((${formula.variable} ${sortOf(formula.variable)})) ${inner(formula.body)})`;
    default: {
      const { kind, variable, body } = formula;
      const forMember = `(=> (in ${variable} Q) ${inner(body)})`;
      return `(exists ((Q Group)) (and (${kind} Q) (forall ((${variable} Replica)) ${forMember})))`;
    }
  }
}

function compareViews(comparison: Comparison): string {
  const left = translateSum(comparison.left);
  const right = translateSum(comparison.right);
  if (comparison.operator === '<') return `(before ${left} ${right})`;
  if (comparison.operator === '>') return `(before ${right} ${left})`;
  if (comparison.operator === '<=') return `(not (before ${right} ${left}))`;
  return compareNumbers(comparison);
}

function compareNumbers({ operator, left, right }: Comparison): string {
  return `(${operator === '!=' ? 'distinct' : operator} ${translateSum(left)} ${translateSum(right)})`;
}

function translateSum(sum: Sum): string {
  const terms = sum.map(({ factor, variable }) => (factor === 1 ? variable : `(* ${factor} ${variable})`));
  return terms.length === 1 ? terms.join('') : `(+ ${terms.join(' ')})`;
}
