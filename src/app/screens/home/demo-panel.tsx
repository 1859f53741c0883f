/** What surrounds the ring on Home: the caption, and each replica's payments beside its switch. */

import { Pause, Play, Power, RotateCcw, Zap } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useSyncExternalStore } from 'react';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { ValueChip } from '../../parts/value-chip.tsx';
import { Caption } from '../../picture/caption.tsx';
import { countRunning, Demo } from '../../player/demo.ts';
import { actsAsLeader } from '../../stage/glyphs/roles.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { useReducedMotion } from '../../store/hooks/use-theme.ts';
import { Button, IconButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import './demo-panel.css';

interface DemoPanelProps {
  readonly source: SessionSource;
  readonly demo: Demo | null;
  /** The ring needs the demo too. */
  readonly onStart: (demo: Demo) => void;
}

const SLOTS_SHOWN = 4;

export function DemoPanel({ source, demo, onStart }: DemoPanelProps): ReactNode {
  const { store } = usePage();
  const panel = useRef<HTMLDivElement>(null);
  const isStill = useReducedMotion();
  useEffect(() => {
    const started = new Demo(store, source);
    const ring = panel.current?.parentElement?.querySelector('.picture');
    const stopWatching = ring && watchSeen(ring, (isSeen) => started.setSeen(isSeen));
    onStart(started);
    return () => {
      stopWatching?.();
      started.close();
    };
  }, [store, source, onStart]);
  useEffect(() => demo?.setOn(!isStill), [demo, isStill]);
  return (
    <>
      <Caption />
      <div className="demo-panel inset" ref={panel} aria-busy={demo === null}>
        {demo && <DemoControls demo={demo} />}
      </div>
    </>
  );
}

function DemoControls({ demo }: { readonly demo: Demo }): ReactNode {
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const { isOn } = useSyncExternalStore(demo.state.subscribe, demo.state.getState);
  if (frame === null || info === null) return null;
  const running = countRunning(frame);
  const { quorum } = info.cluster;
  return (
    <>
      <header>
        <h2>Crash any replica</h2>
        <p className="hint">Each row shows the payments in one replica’s copy of the ledger.</p>
      </header>
      <ul>
        {frame.replicas.map((replica) => (
          <ReplicaRow key={replica.id} {...{ replica, frame, demo }} />
        ))}
      </ul>
      <p role="status" data-has-quorum={running >= quorum}>
        {describeQuorum(frame, quorum)}
      </p>
      <NoticeFor control="faults" />
      <footer className="flex-line">
        <span className="hint flex-fill">This is a real run of {info.protocol.title}.</span>
        <IconButton
          icon={isOn ? Pause : Play}
          label={isOn ? 'Pause' : 'Play'}
          onClick={() => demo.setOn(!isOn)}
        />
        <IconButton
          icon={RotateCcw}
          label="Start over"
          title="Start over"
          onClick={() => void demo.startOver()}
        />
      </footer>
    </>
  );
}

interface ReplicaRowProps {
  readonly replica: ReplicaFrame;
  readonly frame: Frame;
  readonly demo: Demo;
}

function ReplicaRow({ replica: { id, status }, frame, demo }: ReplicaRowProps): ReactNode {
  const named = useNamed();
  const [action, Icon] = status === 'crashed' ? (['Restart', Power] as const) : (['Crash', Zap] as const);
  return (
    <li className="surface flex-line" data-status={status}>
      <b>{named(`R${id}`)}</b>
      <span className="demo-log">
        {latestSlots(frame, id).map(({ slot, letter }) =>
          letter ? <ValueChip key={slot} name={letter === 'no-op' ? '–' : letter} /> : <i key={slot} />,
        )}
      </span>
      <Button aria-label={named(`${action} R${id}`)} onClick={() => void demo.toggle(id)}>
        <Icon size={14} /> {action}
      </Button>
    </li>
  );
}

interface ShownSlot {
  readonly slot: number;
  /** Absent until the replica has executed the slot. */
  readonly letter: string | null | undefined;
}

function latestSlots({ board }: Frame, replica: number): readonly ShownSlot[] {
  if (board?.kind !== 'logs') return [];
  const cells = board.rows.find(({ replicas }) => replicas.includes(replica))?.cells ?? [];
  const last = Math.max(SLOTS_SHOWN, board.lastSlot ?? 0);
  return board.columns
    .flatMap(({ slot }, at) =>
      slot && slot <= last ? { slot, letter: cells[at]?.form === 'final' ? cells[at].letter : null } : [],
    )
    .slice(-SLOTS_SHOWN);
}

function describeQuorum(frame: Frame, quorum: number): string {
  const { replicas } = frame;
  const [running, all] = [countRunning(frame), replicas.length];
  if (running === all) return `All ${all} replicas are running. A payment needs ${quorum} votes.`;
  if (running < quorum) return `With ${all - running} replicas down, no new payment can get ${quorum} votes.`;
  return replicas.some(actsAsLeader)
    ? `The other ${running} replicas still have enough votes to continue.`
    : 'The others need a new leader to order the next payment.';
}

/** Reports whether an element is in a visible window. Returns the function that stops it. */
function watchSeen(element: Element, report: (isSeen: boolean) => void): () => void {
  let isInWindow = false;
  const update = (): void => report(isInWindow && !document.hidden);
  const observer = new IntersectionObserver((entries) => {
    isInWindow = entries.at(-1)?.isIntersecting ?? false;
    update();
  });
  observer.observe(element);
  document.addEventListener('visibilitychange', update);
  return () => {
    observer.disconnect();
    document.removeEventListener('visibilitychange', update);
  };
}
