/** Says what the active tool needs and what it will do. It takes the caption's place, so nothing moves. */

import { type ReactNode, useEffect } from 'react';
import { endpointNames, formatCount } from '../../../core/text/names.ts';
import {
  type FaultTool,
  listLiars,
  partitionOff,
  whyUnavailable,
} from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { restoreFocus } from '../../parts/skip-to-stage.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import type { ActiveTool } from '../../store/state/tools.ts';
import { Button } from '../../widgets/button.tsx';
import { MATRIX_FROM } from '../../widgets/geometry/level.ts';
import { useNamed } from '../../widgets/names.ts';

type Hint = readonly [title: string, detail: string];

const HINTS: Readonly<Record<FaultTool, Hint>> = {
  crash: [
    'Choose a replica to crash.',
    'It keeps only its disk. You can then make that a pause or a timeout.',
  ],
  lie: ['Choose a replica to lie.', 'It tells two sides different things.'],
  corrupt: ['Choose a replica to corrupt.', 'One balance in its ledger changes, and so does its state hash.'],
  partition: ['Choose the replicas to cut off.', 'You can also draw a line through the ring.'],
  delay: ['Choose a message to delay.', 'Choose a replica instead to delay everything that it sends.'],
  drop: ['Choose a message to drop.', 'Choose a replica instead to drop everything that it sends.'],
};

/** Where only crashes are tolerated, any liar can fork the log. A lying sender may do the least harm. */
export function lieHint({ replicas, task }: Frame, { cluster }: RunInfo): Hint {
  const [title, detail] = HINTS.lie;
  if (cluster.byWork) return [title, 'It mines a secret chain, to undo a payment.'];
  const hasLeader = replicas.some(({ glyph }) => glyph !== null && glyph.leaders.length > 0);
  const isLeaderWorst = hasLeader && task === undefined && cluster.model === 'byzantine';
  return [title, isLeaderWorst ? `${detail} A leader can do the most harm.` : detail];
}

function hintFor({ tool, refusal, isBusy }: ActiveTool, frame: Frame, info: RunInfo): Hint {
  if (isBusy) return ['Preparing the lie …', 'The simulator is looking for a lie that suits this moment.'];
  const [title, detail] = HINTS[tool];
  const reason = whyUnavailable(tool, frame);
  if (reason !== null) return ['This tool does not apply here.', reason];
  if (refusal !== undefined) return [title, refusal];
  if (tool === 'lie' && listLiars(frame).length > 0)
    return ['Choose another liar.', 'The liars will work together to mislead the honest replicas.'];
  if (tool === 'lie') return lieHint(frame, info);
  const isMatrix = frame.replicas.length >= MATRIX_FROM;
  return [title, tool === 'partition' && isMatrix ? 'They will only reach each other.' : detail];
}

export function ToolHint(): ReactNode {
  const named = useNamed();
  const active = useUi((state) => state.activeTool);
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const { announce, applyFault } = useActions();
  const [title, detail] = active && frame && info ? hintFor(active, frame, info) : ['', ''];
  const side = active?.side ?? [];
  const chosen = side.length > 2 ? formatCount(side.length, 'replica') : endpointNames(side);
  const spoken = `${title} ${detail}${side.length > 0 ? ` You have chosen ${chosen}.` : ''}`;
  // Once the tool has acted, the caption tells what it did.
  const isHidden = active?.isUsed === true && active.refusal === undefined;
  useEffect(() => announce(isHidden ? '' : spoken), [announce, isHidden, spoken]);
  useEffect(() => restoreFocus, []);
  // The last message takes the focus with it when it is dropped.
  useEffect(() => {
    if (isHidden && frame?.inFlight.length === 0) restoreFocus();
  }, [isHidden, frame]);
  if (active === null || frame === null || isHidden) return null;
  const half = [...frame.replicas.keys()].slice(Math.ceil(frame.replicas.length / 2));
  const commands = [partitionOff(side.length > 0 ? side : half, frame)];
  return (
    <section className="tool-hint" aria-label="What the tool needs">
      <p>
        <strong>{named(title)}</strong>{' '}
        <span className={active.refusal && 'is-refusal'}>{named(detail)}</span>
      </p>
      {active.tool === 'partition' && half.length > 0 && (
        <Button onClick={() => void applyFault({ commands })}>
          {named(side.length > 0 ? `Cut off ${chosen}` : 'Split in half')}
        </Button>
      )}
    </section>
  );
}
