/** The way into the workshop, for cards and the search. It loads no stage. */

import type { NavEntry } from '../../../app/routes/entry.ts';
import { aboutWorkshop } from '../model/about.ts';

export const workshopEntry: NavEntry = {
  hash: '#/workshop',
  title: aboutWorkshop.title,
  says: aboutWorkshop.says,
  figure: (
    <>
      <rect x={8} y={6} width={76} height={60} rx={3} />
      <path className="thin" d="M16 16h30M24 26h48M24 36h34M16 56h12M96 36h96M96 14h72M96 58h72" />
      <path className="accent" d="M24 46h52M160 14L106 36L160 58" />
      {['A', 'B'].map((value, index) => (
        <g key={value} data-colour={`value${value}`}>
          <rect className="solid" x={168} y={4 + 44 * index} width={20} height={20} rx={3} />
          <text x={178} y={14 + 44 * index}>
            {value}
          </text>
        </g>
      ))}
    </>
  ),
};
