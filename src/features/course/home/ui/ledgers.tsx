/** A row for each replica on Home: its latest payments, its state hash, and the button that crashes it. */

import type { ReactNode } from 'react';
import { ValueChip } from '../../../../app/parts/value-chip.tsx';
import { isBlamed, isLiar } from '../../../../app/stage/glyphs/roles.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { CURE_ICONS, TOOL_ICONS } from '../../../../app/widgets/fault-icons.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { shortDigest } from '../../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../../../../session/frames/frame.ts';
import { type FramesBeforeCrash, latestSlots, type ShownSlot, stateHash } from './latest-slots.ts';

interface LedgersProps {
  readonly frame: Frame;
  readonly beforeCrash: FramesBeforeCrash;
  readonly onToggle: (replica: ReplicaId) => void;
}

interface RowProps extends LedgersProps {
  readonly replica: ReplicaFrame;
}

export function Ledgers({ frame, beforeCrash, onToggle }: LedgersProps): ReactNode {
  return (
    <div className="demo-ledgers">
      <p className="hint" aria-hidden>
        <span>Ledger</span> <span>State hash</span>
      </p>
      <ul>
        {frame.replicas.map((replica) => (
          <Row
            key={replica.id}
            replica={replica}
            frame={frame}
            beforeCrash={beforeCrash}
            onToggle={onToggle}
          />
        ))}
      </ul>
    </div>
  );
}

function Row({ replica, frame, beforeCrash, onToggle }: RowProps): ReactNode {
  const { id, status } = replica;
  const isDown = status === 'crashed';
  const action = isDown ? 'Recover' : 'Crash';
  const Icon = isDown ? CURE_ICONS.Recover : TOOL_ICONS.crash;
  return (
    <li className="surface" data-status={status} data-is-forked={isBlamed(replica, frame)}>
      <b>
        R{id}
        {isLiar(replica) && <TOOL_ICONS.lie size={16} role="img" aria-label="lies" />}
      </b>
      <span className="demo-log">
        {latestSlots(frame, id, beforeCrash).map((shown) => (
          <SlotBox key={shown.slot} {...shown} />
        ))}
      </span>
      <code>
        <span className="visually-hidden">{isDown ? 'Down, with the state hash ' : 'State hash '}</span>
        {shortDigest(stateHash(frame, id))}
      </code>
      <Button aria-label={`${action} R${id}`} onClick={() => onToggle(id)}>
        <Icon size={14} /> {action}
      </Button>
    </li>
  );
}

function SlotBox({ letter, isExecuted }: ShownSlot): ReactNode {
  if (letter === undefined) return <i />;
  return (
    <span data-is-executed={isExecuted}>
      <ValueChip name={letter === 'no-op' ? '–' : letter} />
    </span>
  );
}
