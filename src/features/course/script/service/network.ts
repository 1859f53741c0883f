/** The claims about cuts and standing rules, and the words in which a file names the messages of a rule. */
import { patternId } from '../../../../core/kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../../../../core/kernel/commands/types.ts';
import type { Endpoint } from '../../../../core/kernel/ids.ts';
import { type PhraseArguments, parseNumber } from './phrase.ts';
import { type EventRange, frameAt, replicaIds, type StatePhrase } from './reading.ts';

/** The view is an `id`, because a number that is left out would be 0. */
export const EVERY =
  'every (?:message|<type>)[ of (?:view|term|round|epoch|ballot) <id>][ from <from>][ to <to>]';

export const networkStates: readonly StatePhrase[] = [
  {
    form: '<from> reaches <to>',
    example: 'R0 reaches R1, R2',
    means: 'none of these links is cut in this direction',
    holds: ({ from, to }, at) => from.every((sender) => to.every((receiver) => !isCut(sender, receiver, at))),
  },
  {
    form: '<replica> is cut off',
    example: 'R3 is cut off',
    means: 'it reaches no other replica',
    holds: ({ replica }, at) => replicaIds(at.run).every((id) => id === replica || isCut(replica, id, at)),
  },
  {
    form: `there is a rule for ${EVERY}`,
    example: 'there is a rule for every COMMIT to R2',
    means: 'a standing rule loses or delays exactly these messages',
    holds: (slots, at) =>
      (frameAt(at).rules ?? []).some(({ pattern }) => patternId(pattern) === patternId(toPattern(slots))),
  },
];

export function toPattern({ type, id, from, to }: PhraseArguments): MessagePattern {
  return {
    ...(type !== '' && { type }),
    ...(id !== '' && { view: parseNumber(id) }),
    ...(from.length > 0 && { from }),
    ...(to.length > 0 && { to }),
  };
}

function isCut(from: Endpoint, to: Endpoint, at: EventRange): boolean {
  return frameAt(at).cuts.some(([sender, receiver]) => sender === from && receiver === to);
}
