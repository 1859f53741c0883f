/**
 * The headline of an alarm: what happened, without property names. It is written in the engine's worker,
 * because the page's first load has a size limit.
 */
import { decisionVerb, type ProblemName, plainSpec, type Spec } from '../../../core/kernel/spec.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';

const TWO = 'Two honest replicas';

/** By the last part of the property's id. `at` is " about slot 3" or empty. */
const HEADLINES: Readonly<Record<string, (at: string) => string>> = {
  agreement: (at) => `${TWO} disagree${at}`,
  prefix: () => `${TWO} have decided different histories`,
  'total-order': () => `${TWO} executed the same payments in a different order`,
  validity: () => 'Something was decided that no client asked for',
  'exactly-once': () => 'One request was carried out twice',
  'decide-stable': (at) => `An honest replica changed its decision${at}`,
  'state-root': () => `${TWO} hold different balances`,
  certificates: (at) => `A decision${at} lacks the honest votes that it needs`,
  'no-equivocation': (at) => `An honest replica voted for two values${at.replace('about', 'in')}`,
  progress: () => 'A request was not answered in time',
  'catch-up': () => 'An honest replica was left behind',
  evidence: () => 'An honest replica is convicted',
  'client-sound': () => 'A client believes a wrong answer',
  conservation: () => 'Money appeared or vanished',
  custody: () => 'Money entered or left without a deposit or withdrawal',
  range: () => 'An account holds an impossible amount',
  positions: () => 'Contracts appeared or vanished',
  'margin-kept': () => 'An account took on more than it can pay',
  nonces: () => 'One signature was used twice',
  settlement: () => 'An option was settled twice or never',
  authority: () => 'Money moved without its owner',
  prices: () => 'Options have a wrong price',
  margins: () => 'An account has a wrong margin',
  contracts: () => 'A contract lost money, or made some',
  waterfall: () => 'The wrong members paid for a trader',
  'election-safety': () => 'Two replicas lead one term',
  'vote-once': () => 'An honest replica voted for two candidates',
  'leader-completeness': () => 'A leader lacks what was already committed',
  'committed-kept': () => 'An honest replica deleted what it had executed',
  'leader-append-only': () => 'A leader deleted an entry of its own log',
  'majority-stored': () => 'An entry was committed that no majority stores',
  linearizable: () => 'A client read a stale balance',
  'prepared-unique': (at) => `${TWO} are prepared for different values${at.replace('about', 'in')}`,
  'newview-preserves': () => 'A new view does not propose again what was decided',
  'unique-per-epoch': () => 'Two blocks of one epoch are notarised',
  'stream-key': () => 'A final block has a notarised rival',
  'valid-value': () => 'A leader passes over the value that a quorum backed',
  monotone: () => 'An honest replica went back to an earlier view or slot',
  'commit-backed': (at) =>
    `Too few honest replicas had prepared what was decided${at.replace('about', 'in')}`,
  'checkpoint-agree': () => `${TWO} hold different checkpoints of one slot`,
  watermark: () => 'An honest replica voted for a slot outside its window',
  'longest-rule': () => 'An honest replica voted for a shorter chain than before',
  'log-matching': () => 'Two logs differ at or before a slot where their terms match',
  'one-polka': () => 'Two values have a quorum of PREVOTEs in one round',
  'lock-rule': () => 'An honest replica voted against the rules of its lock',
  'promise-kept': () => 'A replica broke its promise',
  'one-value': () => 'One ballot has two values for a slot',
  'chosen-stays': () => 'A later ballot passes over a value that was already chosen',
  'learned-is-chosen': () => 'A replica executed a value that no quorum had accepted',
  'one-per-view': () => 'Two blocks of one view are certified',
  'one-block': () => 'Two blocks of one height are notarised',
  'final-or-skipped': () => 'One height is both final and skipped',
  'same-leaders': () => `${TWO} have decided one leader’s block differently`,
  'final-link': () => 'A checkpoint became final without the votes that this needs',
  slashed: () => 'A validator signed conflicting votes, and nobody kept the evidence',
  work: () => 'A block without work was executed',
};

const OF_PROBLEM: Readonly<Record<ProblemName, Readonly<Record<string, string>>>> = {
  log: {},
  decision: {
    agreement: `${TWO} decided differently`,
    validity: 'A decision does not follow from the inputs',
    integrity: 'An honest replica changed its decision',
    termination: 'An honest replica does not decide',
  },
  broadcast: {
    agreement: `${TWO} delivered different values`,
    validity: 'An honest replica does not deliver the value of an honest sender',
    integrity: 'A replica delivered more than was broadcast',
    totality: 'One honest replica delivered, and another does not',
    termination: 'An honest replica does not deliver',
  },
};

/** "Two honest replicas disagree about slot 3". Null when the property has no headline. */
export function alarmHeadline(
  { property }: Pick<Verdict, 'property'>,
  slot: number | null,
  spec: Spec = plainSpec,
  viewWord = 'view',
): string | null {
  // Where the clock has slots, a place in the log needs another word.
  const place = viewWord === 'slot' ? `place ${slot} of the log` : `slot ${slot}`;
  // A chain that is drawn by height shows no slots.
  const isBlock = viewWord === 'height' && ['agreement', 'decide-stable'].includes(property);
  const at = slot === null ? '' : ` about ${isBlock ? `place ${slot} of the chain` : place}`;
  const own = OF_PROBLEM[spec.solves][property];
  if (own !== undefined)
    return decisionVerb(spec) === 'decide' ? own.replace(/deliver(e(?=d))?/, 'decide') : own;
  return HEADLINES[property.slice(property.lastIndexOf('/') + 1)]?.(at) ?? null;
}
