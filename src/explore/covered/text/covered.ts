/** What "No violation found" rests on, as data and as a table of words. */

import type { ClusterRules } from '../../../core/kernel/cluster.ts';
import { hasTrait } from '../../../core/kernel/commands/traits.ts';
import type { CommandName } from '../../../core/kernel/commands/types.ts';
import type { Spec } from '../../../core/kernel/spec.ts';
import { formatCount, joinWithAnd } from '../../../core/text/names.ts';
import type { SearchReach } from './reached.ts';

/** Why a verdict was not tested. */
export type NotJudged = 'no-decision' | 'no-time';

export interface Covered
  extends Pick<SearchReach, 'replicas' | 'lies' | 'warnings'>,
    Pick<Spec, 'solves' | 'assumes'> {
  /** False if no replica decided in any run with an adversary. */
  readonly hasDecision: boolean;
  /** The kinds of command that took effect. */
  readonly faults: readonly string[];
  readonly model: ClusterRules['model'];
  /** The verdicts that the runs have tested, and those that count but were not tested. */
  readonly judged: readonly string[];
  readonly notJudged: Readonly<Record<string, NotJudged>>;
  /** The verdicts that the protocol has switched off, with its reasons. */
  readonly notPromised: Readonly<Record<string, string>>;
  readonly neverReached: Readonly<Record<'rules' | 'refusals' | 'messages', readonly string[]>>;
}

export interface CoveredRow {
  /** If the text lists ids from the code, this counts them for a reader who does not know it. */
  readonly summary?: string;
  readonly name: string;
  readonly text: string;
  /** The search says nothing about this part. */
  readonly isGap?: boolean;
}

/** What the table calls each command, in the order of the table. `loss` is a message that a link has lost. */
const faultNames: Readonly<Record<CommandName | 'loss', string | null>> = {
  deliver: 'late messages',
  delay: 'late messages',
  link: 'late messages',
  'delay-all': 'late messages',
  'drop-all': 'lost messages',
  drop: 'lost messages',
  loss: 'lost messages',
  cut: 'lost messages',
  duplicate: 'duplicates',
  partition: 'partitions',
  expire: 'early timeouts',
  pause: 'pauses',
  crash: 'crashes',
  recover: 'restarts',
  'lose-disk': 'lost disks',
  corrupt: 'damaged ledgers',
  alter: 'changed messages',
  say: 'invented messages',
  // Each lie is listed under its own name.
  behave: null,
  control: null,
  choose: null,
  // These are no faults.
  resume: null,
  heal: null,
  mend: null,
  lift: null,
  submit: null,
  retry: null,
  read: null,
  members: null,
  operator: null,
};
/** A longer list ends with a count. The JSON has all of it. */
const MAX_NAMED = 8;

const whyNotJudged: Readonly<Record<NotJudged, string>> = {
  'no-decision': 'no replica decided',
  'no-time': 'no run waited for decisions or replies',
};

/** The result of a search without a finding. If nobody ever decided, it says that instead. */
export function describePass(covered: Covered | null, usual: string): string {
  if (covered === null || covered.hasDecision) return usual;
  return 'No schedule reached a decision, so this search says nothing about agreement.';
}

export function coveredRows(covered: Covered): readonly CoveredRow[] {
  const { replicas, faults, lies, assumes, model, judged, notPromised, neverReached } = covered;
  const never = Object.entries(neverReached).flatMap(([kind, names]) =>
    names.length === 0 ? [] : `${names.length === 1 ? kind.slice(0, -1) : kind} ${some(names)}`,
  );
  const off = Object.entries(notPromised).map(([verdict, why]) => `${verdict} (${why})`);
  const assumed = [...(model === 'crash' ? ['no liars'] : []), ...assumes];
  const neverCounts = Object.entries(neverReached).flatMap(([kind, { length }]) =>
    length === 0 ? [] : formatCount(length, kind.slice(0, -1)),
  );
  const count = (verdicts: object): string => formatCount(Object.keys(verdicts).length, 'verdict');
  const rows = [
    { name: 'Warning', text: covered.warnings[0] ?? '', isGap: true },
    { name: 'Not judged', text: describeNotJudged(covered), summary: count(covered.notJudged), isGap: true },
    {
      name: 'Never reached',
      text: never.join('; ') || allReached,
      summary: neverCounts.join(', '),
      isGap: never.length > 0,
    },
    { name: 'Switched off', text: off.join('; '), summary: count(notPromised), isGap: true },
    { name: 'Judged', text: judged.join(', ') || 'nothing', summary: count(judged) },
    { name: 'Assumed', text: assumed.join(', ') },
    { name: 'Replicas', text: joinWithAnd(replicas.map(String)) },
    { name: 'Faults', text: namesOfTried(faults, false).join(', ') || 'none' },
    {
      name: 'Lies',
      text: [...namesOfTried(faults, true), ...lies.filter((lie) => lie !== 'bribed')].join(', ') || 'none',
    },
  ];
  return rows.filter(({ text }) => text !== '');
}

function describeNotJudged({ notJudged }: Covered): string {
  const groups = Object.entries(whyNotJudged).flatMap(([reason, why]) => {
    const verdicts = Object.keys(notJudged).filter((verdict) => notJudged[verdict] === reason);
    return verdicts.length === 0 ? [] : `${verdicts.join(', ')} (${why})`;
  });
  return groups.join('; ');
}

/** The names of the lies among these commands, or of the other faults. */
function namesOfTried(commands: readonly string[], areLies: boolean): readonly string[] {
  const tried = Object.entries(faultNames).filter(
    ([command]) => commands.includes(command) && hasTrait({ do: command }, 'isLie') === areLies,
  );
  return [...new Set(tried.flatMap(([, name]) => name ?? []))];
}

const allReached = 'nothing: every rule, refusal and type of message occurred';

function some(names: readonly string[]): string {
  const more = names.length - MAX_NAMED;
  return joinWithAnd(more > 1 ? [...names.slice(0, MAX_NAMED), `${more} more`] : names);
}
