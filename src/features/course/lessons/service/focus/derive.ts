/** Chooses the marks that stand out if no line `focus:` does, from the names, blanks and claims of a step. */
import { markKey } from '../../../../../session/frames/step-focus.ts';
import { headingAndRest } from '../../../script/model/caption.ts';
import type { PictureMark } from './marks.ts';
import type { ResolvedName } from './names.ts';
import { type FocusTargets, markNames } from './picture.ts';

export interface SentenceName extends ResolvedName {
  /** An ordinary word after the first sentence. It counts only while few marks are in focus. */
  readonly isOptional: boolean;
}

/** Optional marks are added up to this share of the picture. */
const MAX_SHARE = 1 / 3;

/**
 * A later sentence often states a rule. So its ordinary words, such as "vote", are no names unless it also
 * names a replica or a client.
 */
export function captionNames(caption: string, picture: FocusTargets): SentenceName[] {
  return splitSentences(caption).flatMap(({ text, at }) => {
    const names = markNames(text, picture);
    const isConcrete = at === 0 || names.some(({ marks }) => marks[0]?.kind === 'endpoint');
    return names
      .filter(({ isExact }) => isExact || isConcrete)
      .map((name) => ({ ...name, at: at + name.at, isOptional: at > 0 && !name.isExact }));
  });
}

/** A sentence that begins with a pronoun goes with the one before. */
function splitSentences(text: string, at = 0): { readonly text: string; readonly at: number }[] {
  let [, rest] = headingAndRest(text);
  while (/^(Its?|They|Their) /.test(rest)) [, rest] = headingAndRest(rest);
  const end = text.length - rest.length;
  return [{ text: text.slice(0, end), at }, ...(rest === '' ? [] : splitSentences(rest, at + end))];
}

/** The last refusal of each replica, of the types that these texts name if they name any. */
export function refusalMarks({ refused }: FocusTargets, texts: readonly string[]): PictureMark[] {
  const words = texts.join(' ').split(/[^\w-]/);
  const named = refused.filter(({ label }) => words.includes(label));
  const oldestFirst = (named.length > 0 ? named : refused).toReversed();
  return [...new Map(oldestFirst.map((mark) => [mark.owners[1], mark])).values()];
}

export function derivedMarks(
  names: readonly SentenceName[],
  refusals: readonly PictureMark[],
  claims: readonly string[],
  picture: FocusTargets,
): Set<PictureMark> {
  const marksIn = (texts: readonly string[]): PictureMark[] =>
    texts.flatMap((text) => markNames(text, picture)).flatMap(({ marks }) => marks);
  const said = names.flatMap(({ marks, isOptional }) => (isOptional ? [] : marks));
  const chosen = new Set([...said, ...withReceivers(refusals, said, picture)]);
  const addIfFew = (marks: readonly PictureMark[]): void => {
    const isFew = new Set([...chosen, ...marks]).size <= MAX_SHARE * picture.marks.length;
    if (isFew || chosen.size === 0) for (const mark of marks) chosen.add(mark);
  };
  for (const { marks } of names) addIfFew(marks);
  for (const blank of claims.filter((claim) => /^\{.* (at|of) R\d/.test(claim)))
    addIfFew(marksIn([blank]).filter(({ kind }) => kind !== 'endpoint'));
  if (chosen.size === 0) addIfFew(marksIn(claims.flatMap(aboutReplicas)));
  if ([...chosen].some(({ kind }) => kind !== 'endpoint' && kind !== 'key')) return chosen;
  // Replicas that are named alone bring what they hold, and what they send to replicas.
  const named = new Set([...chosen].flatMap(({ owners }) => owners));
  const major = picture.marks.filter(({ isMinor }) => !isMinor);
  for (const mark of major)
    if (mark.kind !== 'message' && mark.owners.some((end) => named.has(end))) chosen.add(mark);
  const sent = major.filter(({ kind, owners }) => kind === 'message' && named.has(owners[0] ?? -1));
  addIfFew(sent.filter(({ owners }) => typeof owners[1] === 'number'));
  return chosen;
}

/** The refusals of the named replicas, or else all, each with the replica that refuses. */
function withReceivers(
  refusals: readonly PictureMark[],
  said: readonly PictureMark[],
  { marks }: FocusTargets,
): PictureMark[] {
  const receiverOf = ({ owners }: PictureMark): string => markKey.endpoint(owners[1] ?? -1);
  const own = refusals.filter((mark) => said.some(({ key }) => key === receiverOf(mark)));
  return own.length > 0
    ? own
    : [...refusals, ...marks.filter(({ key }) => refusals.map(receiverOf).includes(key))];
}

/** The parts of a claim that say what a replica does or has. */
function aboutReplicas(claim: string): string[] {
  return claim.split(/ (?:and|or) /).filter((part) => !/^(not|nobody|c\d+|a client) /.test(part));
}
