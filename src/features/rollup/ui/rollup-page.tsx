/** The pages at `#/rollup`: a story in which the visitor decides, and two comparisons. */

import { UnknownAddress } from '../../../app/routes/unknown-address.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { type RollupSide, rollupSides } from '../text/rollup.ts';
import { type RollupLie, rollupLies } from '../text/stories.ts';
import { Compare } from './compare.tsx';
import { Costs } from './costs.tsx';
import { Play } from './play.tsx';
import { route } from './route.ts';
import './rollup.css';

function isKnown(part: string, choice: string): boolean {
  const isStory = part === 'spectator' || Object.hasOwn(rollupSides, part);
  if (isStory) return choice === '' || Object.hasOwn(rollupLies, choice);
  return ['', 'compare', 'costs'].includes(part);
}

export function RollupPage() {
  const { part = '', choice = '', replicas } = useRoute(route).value;
  if (!isKnown(part, choice)) return <UnknownAddress />;
  if (part === 'compare') return <Compare asked={choice} />;
  if (part === 'costs') return <Costs asked={choice} replicas={replicas} />;
  // Both casts follow from the check before them.
  const side = Object.hasOwn(rollupSides, part) ? (part as RollupSide) : 'watcher';
  const lie = Object.hasOwn(rollupLies, choice) ? (choice as RollupLie) : 'false-root';
  return <Play side={part === 'spectator' ? null : side} lie={lie} />;
}
