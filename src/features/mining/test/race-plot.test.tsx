/** The plot of a race. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import * as size from '../../../app/widgets/use-size.ts';
import { RacePlot } from '../ui/race-plot.tsx';

it('draws a falling chance from the upper left to the lower right', () => {
  vi.spyOn(size, 'useSize').mockReturnValue({ width: 400, height: 220 });
  const lines = [
    {
      name: 'law',
      look: 'law',
      points: [
        [0, 1],
        [1, 0],
      ],
    },
  ];
  const markup = renderToStaticMarkup(
    <RacePlot title="" xName="" x={[0, 1]} xText={String} lines={lines} dots={[]} />,
  );
  const [left, top, right, bottom] = /d="M([\d.]+),([\d.]+)L([\d.]+),([\d.]+)"/
    .exec(markup)
    .slice(1)
    .map(Number);
  expect([left < right, top < bottom]).toEqual([true, true]);
});
