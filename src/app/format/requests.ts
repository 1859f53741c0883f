/** Puts a request, and where it stands, into a few words. */

import type { TimeUs } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { inMs } from '../../core/kernel/time-text.ts';
import { sentenceCase } from '../../core/text/names.ts';
import type { RequestLabel, RequestPlace, RequestRow, RequestState } from '../../session/frames/requests.ts';
import { groupName } from '../../session/narration/text/replicas.ts';

/** "Account 1 pays 25 USD to account 2" */
export function nameRequest({ kind, account, words }: RequestLabel): string {
  if (kind === 'payment') return `Account ${account} pays ${words}`;
  return sentenceCase(words);
}

/** "held for 200 ms", "proposed for slot 2". A place is named only where it is that of the row. */
export function describeState(state: RequestState, row: RequestRow, now: TimeUs): string {
  switch (state.kind) {
    case 'unheard':
      return 'not received';
    case 'on-its-way':
      return 'on its way';
    case 'down':
      return 'crashed';
    case 'held':
      return `held for ${inMs(now - state.since)}`;
    case 'held-back':
      return `proposal held back for ${inMs(now - state.since)}`;
    case 'proposed':
    case 'executed':
      return `${state.kind}${namePlace('in', state.place, row)}`;
    case 'discarded':
      return `discarded${namePlace('from', state.place, row)}`;
    case 'refused':
      return state.reason === undefined ? 'refused' : `refused (${state.reason})`;
    case 'answered':
      return row.answer === undefined ? 'answered' : `answered: ${row.answer.says}`;
    default:
      return state.kind;
  }
}

/** "R0: ignored; R1, R2 and R3: held for 200 ms". A local view tells only of its own replica. */
export function describeAtReplicas(row: RequestRow, now: TimeUs): string {
  const known = row.states.flatMap((state, replica) =>
    state === null ? [] : { replica, words: describeState(state, row, now) },
  );
  return [...groupBy(known, ({ words }) => words)]
    .map(([words, alike]) => `${groupName(alike.map(({ replica }) => replica))}: ${words}`)
    .join('; ');
}

function namePlace(preposition: string, place: RequestPlace | undefined, row: RequestRow): string {
  const ofRow = 'place' in row.state ? row.state.place : undefined;
  if (place === undefined || place.value !== ofRow?.value) return '';
  return ` ${preposition} ${row.blockName ?? `slot ${place.number}`}`;
}
