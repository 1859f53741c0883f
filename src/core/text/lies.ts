/** Describes the lies in `behave` and `alter` commands, whose parameters may hold any value. */

import { isDigest, isRecord } from '../kernel/form.ts';
import type { LieEdits } from '../kernel/lie.ts';
import { shortDigest } from './names.ts';

/** The most characters for one lie in a sentence. */
const max = 240;

/** "digest other, slot +1" */
export function editWords(edits: LieEdits): string {
  const words = Object.entries(edits).map(([field, value]) => `${field} ${valueWords(value)}`);
  return words.length === 0 ? 'nothing else' : truncate(words.join(', '));
}

/** The lies of a protocol by name. Their titles are the options in a lie's sentence. */
export type LieTitles = Readonly<Record<string, { readonly title: string }>>;

type Lie = { readonly as: string } & Readonly<Record<string, unknown>>;

/** "lies: it waits before it sends (for 100 ms; only COMMIT)". A lie without a title keeps its name. */
export function lieClause(lie: Lie, titles: LieTitles): string {
  if (lie.as !== 'collude') return `lies: ${lieWords(lie, titles)}`;
  const { with: fellows, ...rest } = lie;
  const who =
    Array.isArray(fellows) && fellows.length > 0 ? `together with ${replicaWords(fellows)}` : 'alone';
  return truncate(`lies ${who}: two halves hear different things${parametersWords(rest)}`);
}

/** "it tells one group A and another group B (A to R1; B to R2, R3)" */
export function lieWords(lie: Lie, titles: LieTitles = {}): string {
  if (lie.as === 'tell' && Array.isArray(lie.lies))
    return truncate(lie.lies.filter(isRecord).map(composedWords).join('; '));
  const title = titles[lie.as]?.title;
  return truncate(`${title === undefined ? lie.as : titleClause(title)}${parametersWords(lie)}`);
}

/** "it votes for every candidate", "as leader, it proposes to few" */
export function titleClause(title: string): string {
  return title.replace(/^(?:(as leader),? )?/, (_, role?: string) => (role ? `${role}, it ` : 'it '));
}

function parametersWords(lie: Lie): string {
  const { as: _as, at: _at, after: _after, do: _do, replica: _replica, ...parameters } = lie;
  const words = Object.entries(parameters).map(([name, value]) => {
    const text = Array.isArray(value) ? replicaWords(value) || 'none' : valueWords(value);
    return PARAMETERS.get(name)?.replace('…', () => text) ?? `${name} ${text}`;
  });
  return words.length === 0 ? '' : ` (${words.join('; ')})`;
}

/** The parameters whose names are no plain words. Two sides are named by the letters of their values. */
const PARAMETERS: ReadonlyMap<string, string> = new Map([
  ['a', 'A to …'],
  ['b', 'B to …'],
  ['firstClient', 'first payment from …'],
  ['with', 'together with …'],
  ['for', 'for …'],
  ['rival', 'secret payment from …'],
  ['shown', 'blocks to …'],
  ['told', 'votes to …'],
  ['types', 'only …'],
  ['byMs', 'for … ms'],
  ['perInput', '… at a time'],
  ['share', '… %'],
  ['percent', '… % of the work'],
  ['upTo', 'up to slot …'],
  ['epochs', 'epochs: …'],
  ['leader', 'R…'],
  ['vote', 'with each …'],
  ['how', 'mistake: …'],
]);

/** "its next PRE-PREPARE: digest other to R1, nothing to R2" */
function composedWords(lie: Readonly<Record<string, unknown>>): string {
  const { type, view, slot, times = 1, versions, nothing } = lie;
  const place = [
    view === undefined ? '' : ` of view ${valueWords(view)}`,
    slot === undefined ? '' : ` for slot ${valueWords(slot)}`,
  ].join('');
  const which =
    times === 1 ? `its next ${valueWords(type)}` : `its next ${valueWords(times)} ${valueWords(type)}s`;
  const described = Array.isArray(versions) ? versions.filter(isRecord).map(versionWords) : [];
  const silent = Array.isArray(nothing) && nothing.length > 0 ? [`nothing to ${replicaWords(nothing)}`] : [];
  return `${which}${place}: ${[...described, ...silent].join(', ') || 'as it is'}`;
}

function versionWords({ to, edits }: Readonly<Record<string, unknown>>): string {
  const who = Array.isArray(to) && to.length > 0 ? ` to ${replicaWords(to)}` : '';
  return `${isRecord(edits) ? editWords(edits) : 'nothing else'}${who}`;
}

function replicaWords(list: readonly unknown[]): string {
  return list.map((id) => (typeof id === 'number' ? `R${id}` : valueWords(id))).join(', ');
}

function valueWords(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.map(valueWords).join('+');
  if (typeof value === 'object' && value !== null) return '…';
  return isDigest(value) ? shortDigest(value) : String(value).slice(0, 40);
}

export function truncate(text: string): string {
  return text.length <= max ? text : `${text.slice(0, max)}…`;
}
