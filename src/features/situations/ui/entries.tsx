/** The ways into a situation, for Learn, a protocol's page and the search. */

import type { NavEntry } from '../../../app/routes/entry.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { situationProtocols } from './protocols.ts';

const figure = [3, 1, 2].map((length, row) =>
  Array.from({ length: length + 1 }, (_, column) => ({ x: 28 + column * 38, y: 6 + row * 22 })).map(
    (corner, column) => (
      <rect
        key={`${corner.x} ${corner.y}`}
        className={column === length ? 'absent' : column === 1 ? 'solid' : ''}
        {...corner}
        width={30}
        height={16}
        rx={2}
      />
    ),
  ),
);

const covered = joinWithAnd(situationProtocols.map(({ title }) => title));

export const situationOverview: NavEntry = {
  hash: '#/situation',
  title: 'Your own situation',
  says: `Set up a state from an exam, and learn what can follow. It works for ${covered}.`,
  figure,
};

export const situationEntries: readonly NavEntry[] = situationProtocols.map(({ id, title }) => ({
  hash: `#/situation/${id}`,
  title: `Your own situation: ${title}`,
  says: 'Set up a state from an exam question, and learn whether it can happen and what can follow.',
  protocol: id,
  figure,
}));

/** A protocol without situations leads to those of the others. */
export function findSituationEntry(protocol: string): NavEntry {
  return situationEntries.find((entry) => entry.protocol === protocol) ?? { ...situationOverview, protocol };
}
