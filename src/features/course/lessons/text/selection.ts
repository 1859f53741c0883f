/** The sentences about a lie that the learner has put together: who hears what, and who passes it on. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { endpointNames } from '../../../../core/text/names.ts';
import type { Selection } from '../model/gestures.ts';
import type { OfferedLie } from '../model/played.ts';
import { joinClauses, type MoveWords } from './moves.ts';

export interface Relay {
  readonly replica: ReplicaId;
  /** The round in which it passed on what the liar had told it. Null if it never did. */
  readonly round: number | null;
}

/** "Send A to R1 and R2, and nothing to R3." */
export function describeSelection({ choice, names }: OfferedLie, { hears, round }: Selection): MoveWords {
  if (hears.every((option) => option === 'silence'))
    return { text: 'Send nothing to anybody.', move: 'You sent nothing to anybody.' };
  const hasOneValue = choice.options.filter(({ value }) => value !== null).length === 1;
  const parts = choice.options.flatMap(({ id, value }) => {
    const hearers = choice.receivers.flatMap(({ replica }, index) => (hears[index] === id ? replica : []));
    const what =
      value === null ? 'nothing' : hasOneValue ? choice.about.type : quoteWord(names.letters?.[value]);
    return hearers.length === 0 ? [] : `${what} to ${endpointNames(hearers)}`;
  });
  const sent = `${joinClauses(parts)}.`;
  if (round === null) return { text: `Send ${sent}`, move: `You sent ${sent}` };
  return { text: `In round ${round}, send ${sent}`, move: `In round ${round}, you sent ${sent}` };
}

/** A value such as “attack” needs quotes in a sentence, and a letter does not. */
function quoteWord(name = ''): string {
  return /^[a-z]{2}/.test(name) ? `“${name}”` : name;
}

/** "R1 and R2 passed your value on in round 2." */
export function describeRelays(relays: readonly Relay[], isLastRound: boolean): readonly string[] {
  return [...groupBy(relays, ({ round }) => round)].map(([round, group]) => {
    const names = endpointNames(group.map(({ replica }) => replica));
    if (round !== null) return `${names} passed your value on in round ${round}.`;
    return isLastRound
      ? `${names} got your value in the last round, too late to pass it on.`
      : `${names} did not pass your value on.`;
  });
}
