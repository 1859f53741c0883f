/** The ways into practice, for cards, the chapters and the search. */
import type { NavEntry } from '../../../app/routes/entry.ts';
import { formatCount } from '../../../core/text/names.ts';
import { missedRules } from './progress.ts';
import { OVERVIEW, practiceProtocols, practiceRoute } from './route.ts';

export interface PracticeEntry extends NavEntry {
  /** "practice", or "2 rules missed". */
  readonly state: string;
}

const OTHERS = [
  [40, 22],
  [100, 13],
  [160, 22],
];

const figure = (
  <>
    {OTHERS.map(([x, y]) => (
      <g key={x}>
        <line className="thin" x1={x} y1={y} x2={100} y2={55} />
        <circle cx={x} cy={y} r={12} strokeDasharray="3 3" />
        <text x={x} y={y}>
          ?
        </text>
      </g>
    ))}
    <circle className="solid" cx={100} cy={55} r={16} />
    <text x={100} y={54}>
      you
    </text>
  </>
);

export const practiceOverview: PracticeEntry = {
  hash: OVERVIEW.hash,
  title: 'Be a replica',
  says: 'A message arrives, and you decide what to do.',
  state: 'practice',
  figure,
};

/** Each starts a new round of one protocol, about what is taught up to this chapter. */
export function practiceEntries(chapter?: string): readonly PracticeEntry[] {
  return practiceProtocols.map(({ id, title }) => {
    const { length } = missedRules(id);
    return {
      ...practiceOverview,
      hash: practiceRoute.hash({ protocol: id, chapter }),
      title: `Be a replica: ${title}`,
      protocol: id,
      ...(length > 0 && { state: `${formatCount(length, 'rule')} missed` }),
    };
  });
}

/** The practice for the protocols of a chapter's lessons. If they have none, it is the overview. */
export function practiceAfter(
  lessons: readonly Pick<NavEntry, 'protocol'>[],
  chapter?: string,
): readonly PracticeEntry[] {
  const own = practiceEntries(chapter).filter((entry) =>
    lessons.some(({ protocol }) => protocol === entry.protocol),
  );
  return own.length > 0 ? own : [practiceOverview];
}
