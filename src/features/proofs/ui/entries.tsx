/** The ways to "Why is it safe?", for Learn, a protocol's page and the search. */

import type { NavEntry } from '../../../app/routes/entry.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import { proofProtocols } from './protocols.ts';

const figure = (
  <>
    <path className="thin" d="M72 14H128M72 36L128 14M72 36H128" />
    <path className="absent" d="M72 58H128" />
    <rect x={28} y={6} width={44} height={16} rx={2} />
    <rect x={28} y={28} width={44} height={16} rx={2} />
    <rect className="absent" x={28} y={50} width={44} height={16} rx={2} />
    {[14, 36, 58].map((y) => (
      <circle key={y} cx={137} cy={y} r={9} />
    ))}
    <path className="accent" d="M133 14l3 3 5-6M133 36l3 3 5-6" />
    <path d="M134 55l6 6m0-6l-6 6" />
  </>
);

const covered = joinWithAnd(proofProtocols.map(({ title }) => title));

export const proofOverview: NavEntry = {
  hash: '#/proof',
  title: 'Why is it safe?',
  says: `Drop a rule, and see where the proof of agreement fails. It works for ${covered}.`,
  figure,
};

export const proofEntries: readonly NavEntry[] = proofProtocols.map(({ id, title }) => ({
  hash: `#/proof/${id}`,
  title: `Why is ${title} safe?`,
  says: 'Read the proof of agreement, drop a rule, and see which lemma fails.',
  protocol: id,
  figure,
}));
