/**
 * The texts of a violated guarantee for its indicator, the live region and a lecture. Values have the
 * same letters as on the stage.
 */

import { isDigest } from '../../../core/kernel/form.ts';
import type { Digest, Slot } from '../../../core/kernel/ids.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import { toleranceOf } from '../../../core/kernel/verdicts/assumptions.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import { listCounted } from '../../../core/kernel/verdicts/tolerance.ts';
import { describeBroken, nameTolerance, workWords } from '../../../core/text/faults.ts';
import { fill } from '../../../core/text/fill.ts';
import { endpointNames, formatCount, plural, shortDigest } from '../../../core/text/names.ts';
import type { Board } from '../board.ts';
import type { Broken, ContestedValue, Frame } from '../frame.ts';
import { NO_OP } from '../letters.ts';
import { nameOfProperty } from './properties.ts';

export interface BrokenWords {
  /** "Two honest replicas disagree about slot 3" */
  readonly title: string;
  /** The promise that was broken; null if there is no text for it. */
  readonly promise: string | null;
  readonly facts: string;
  /** Compares the faults with what the violated guarantee assumes; null if that explains nothing. */
  readonly faults: string | null;
}

export function brokenWords(broken: Broken, frame: Frame): BrokenWords {
  const { contested } = frame;
  const { title, meaning } = nameOfProperty(broken.property);
  return {
    title: broken.headline ?? `${title} is violated`,
    promise: broken.promise ?? meaning,
    facts: factsWords(broken, contested, broken.slot, frame.board),
    faults: faultWords(broken, frame),
  };
}

/** The same as one text for screen readers. */
export function spokenBroken(broken: Broken, frame: Frame): string {
  const { title, facts, faults } = brokenWords(broken, frame);
  return [`${title}.`, facts.replaceAll('\n', ' '), faults ?? ''].filter((part) => part !== '').join(' ');
}

/**
 * The reason of a verdict. Blocks have their names. Other values have the letters of the stage,
 * "A (25 USD to account 2)", if one slot has a letter for each of them.
 * @param slot the slot that the verdict is about; null if it names none
 */
export function factsWords(
  { because, template }: Pick<Verdict, 'because' | 'template'>,
  contested: readonly ContestedValue[],
  slot: Slot | null,
  board?: Board,
): string {
  if (template === undefined) return because;
  const digests = Object.values(template.because).filter((blank) => isDigest(blank) && blank !== NO_OP);
  const valuesAt = (at: Slot) => contested.filter((value) => value.slot === at);
  const places = contested.filter((value) => slot === null || value.byView === true || value.slot === slot);
  const values = places
    .map((place) => valuesAt(place.slot))
    .find((known) => digests.every((digest) => known.some((value) => value.digest === digest)));
  // Where blocks belong to the slots of a clock, a place in the log needs another word.
  const hasSlots = board?.kind === 'tree' && board.axis === 'slot';
  const sentence = template.sentence.replace(
    'at slot {slot}',
    hasSlots ? 'in place {slot} of the log' : '$&',
  );
  return fill(sentence, template.because, (digest) => {
    if (digest === NO_OP) return 'a no-op';
    const value = values?.find((known) => known.digest === digest);
    return blockWords(digest, board) ?? (value ? valueWords(value) : `${shortDigest(digest)}…`);
  });
}

/** "block 5′ (B, 25 USD to account 2)" */
function blockWords(digest: Digest, board: Board | undefined): string | undefined {
  if (board === undefined || !('blocks' in board)) return undefined;
  const logged = board.kind === 'graph' ? board.rows.flatMap(({ log }) => log) : [];
  const block = [...board.blocks, ...logged].find(({ id }) => id === digest);
  if (block === undefined) return undefined;
  const { name, letter } = block;
  const payment = 'payment' in block ? block.payment : board.key.find((key) => key.letter === letter)?.words;
  return letter && payment ? `${name} (${letter}, ${payment})` : name;
}

function valueWords({ letter, digest, asks }: ContestedValue): string {
  return asks === undefined ? `${letter}\u00a0${shortDigest(digest)}` : `${letter} (${asks})`;
}

/** "There are 2 liars (R0 and R1)" */
function countWords(who: Broken['replicas'], faulty: Broken['faulty']): string {
  const { now, lied, from, weights } = faulty;
  const count = formatCount(who.length, lied && who.length === now.length ? 'liar' : 'faulty replica');
  const votes = weights || from ? ` with ${formatCount(weightOf(faulty, who), 'vote')}` : '';
  const since = from ? ` from slot ${from} on` : '';
  return `There ${plural(who.length, 'is', 'are')} ${count} (${endpointNames(who)})${votes}${since}`;
}

function faultWords(
  { property, kind, faulty, replicas: named }: Broken,
  { replicas, groups }: Frame,
): string | null {
  const { work, mistaken, missing, changed, timely, from } = faulty;
  // The validity of a broadcast is liveness, unless a replica has delivered a wrong value.
  const isWrongValue = property === 'validity' && named.some((id) => replicas[id]?.decided !== undefined);
  const guarantee = kind === 'always' || isWrongValue ? 'safety' : 'liveness';
  const tolerance = toleranceOf(guarantee, property);
  const [first, ...further] = faulty[tolerance].broken;
  if (first?.kind === 'work') {
    // The work of miners that had stopped lying is no certain cause if another assumption is broken too.
    const haveStopped = first.replicas.every((id) => faulty.formerLiars?.includes(id));
    const withoutWork = { ...faulty, [tolerance]: { ...faulty[tolerance], broken: further } };
    return (haveStopped && describeBroken(withoutWork, tolerance, groups)) || workWords(faulty);
  }
  const reasons = describeBroken(faulty, tolerance, groups);
  const namesWeights = from && first?.kind === 'count' && faulty[tolerance].members === undefined;
  if (reasons !== null)
    return namesWeights ? `${reasons} These weights apply from slot ${from} on.` : reasons;
  if (mistaken !== undefined) {
    const phrases = mistaken.map(({ title, replicas: who }) => {
      const names = who.length === replicas.length ? 'all replicas' : endpointNames(who);
      return `${names} (${title})`;
    });
    return `No protocol can prevent a mistake in the ledger of ${phrases.join(' and of ')}.`;
  }
  if (kind === 'eventually' && missing === undefined) return null;
  if (work !== undefined)
    return missing === undefined
      ? workWords(faulty, property === 'client-sound')
      : `A rule of the protocol is missing (${missing.join('; ')}).`;
  const promised =
    timely === true ? 'prevents this only while every message arrives soon' : 'had to prevent this';
  const rules = [...(missing ?? []), ...(changed ?? [])].join('; ');
  const why =
    rules === ''
      ? `: the protocol ${promised}`
      : `, but a rule of the protocol is ${changed ? 'changed' : 'missing'} (${rules})`;
  const who = guarantee === 'safety' ? listCounted(faulty) : faulty.now;
  if (who.length === 0) return `Nobody is faulty${why}.`;
  return `${countWords(who, faulty)}, which ${nameTolerance(faulty, tolerance)} tolerates${why}.`;
}
