/** The figures as cards and as results of the search. */
import type { NavEntry } from '../../../../app/routes/entry.ts';
import type { StandaloneFigure } from '../../script/model/figures/names.ts';

export const FIGURE_ENTRIES: Readonly<Record<StandaloneFigure, NavEntry>> = {
  quorums: {
    hash: '#/figure/quorums',
    title: 'Quorums: why 3f + 1',
    says: 'Find a quorum size that is both safe and live.',
    figure: (
      <>
        <g data-colour="valueA">
          <rect x="28" y="14" width="108" height="38" rx="19" />
        </g>
        <g data-colour="valueB" fillOpacity="0.6">
          <rect x="64" y="20" width="108" height="38" rx="19" />
        </g>
        {[46, 82, 118, 154].map((x) => (
          <circle key={x} cx={x} cy="36" r="10" />
        ))}
      </>
    ),
  },
  time: {
    hash: '#/figure/time',
    title: 'Time: GST and timeouts',
    says: 'Drag GST and the timeout to see when liveness returns under partial synchrony.',
    figure: (
      <>
        <path className="thin" d="M10 22H190M10 58H190M14 22L66 58M36 58L98 22M108 22L120 58L132 22L144 58" />
        <path className="accent" d="M92 16V68" />
        <text x="92" y="8">
          GST
        </text>
        <circle className="solid" cx="148" cy="22" r="6" />
        <circle className="solid" cx="148" cy="58" r="6" />
      </>
    ),
  },
  possible: {
    hash: '#/figure/possible',
    title: 'What is possible',
    says: 'Compare the lower bounds on the number of replicas, from synchrony to asynchrony.',
    figure: (
      <>
        <path d="M25 6H175V66H25ZM75 6V66M125 6V66M25 26H175M25 46H175" />
        {['f + 1', '3f + 1', 'FLP'].map((text, index) => (
          <text key={text} x={index === 1 ? 150 : 50} y={16 + 20 * index}>
            {text}
          </text>
        ))}
      </>
    ),
  },
};

export const figureEntries: readonly NavEntry[] = Object.values(FIGURE_ENTRIES);
