/** What surrounds the ring on Home: the caption, the choice of liars, and the replicas' ledgers. */

import { Pause, Play, RotateCcw } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useSyncExternalStore } from 'react';
import { NoticeFor } from '../../../../app/parts/notice-for.tsx';
import { createGlancer } from '../../../../app/picture/caption/reading.ts';
import { Caption } from '../../../../app/picture/caption.tsx';
import { useAsk, useRunKey } from '../../../../app/store/hooks/use-ask.ts';
import { usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../../app/store/hooks/use-theme.ts';
import { IconButton } from '../../../../app/widgets/button.tsx';
import { LIVE_TEXT } from '../../../../app/widgets/live-text.ts';
import type { Frame } from '../../../../session/frames/frame.ts';
import type { RunInfo } from '../../../../session/open/run-info.ts';
import { Demo } from './demo.ts';
import { describeCalm, findStatus } from './demo-words.ts';
import { Ledgers } from './ledgers.tsx';
import './demo-panel.css';

interface DemoPanelProps {
  readonly demo: Demo | null;
  /** The ring needs the demo too. */
  readonly onStart: (demo: Demo) => void;
}

const LIAR_CHOICES = [
  [0, 'Nobody'],
  [1, 'The leader'],
  [2, 'The leader and R1'],
] as const;

export function DemoPanel({ demo, onStart }: DemoPanelProps): ReactNode {
  const { store } = usePage();
  const panel = useRef<HTMLDivElement>(null);
  const isStill = useReducedMotion();
  useEffect(() => {
    const started = new Demo(store);
    const ring = panel.current?.parentElement?.querySelector('.picture');
    const stopWatching = ring && watchSeen(ring, (isSeen) => started.setSeen(isSeen));
    onStart(started);
    return () => {
      stopWatching?.();
      started.close();
    };
  }, [store, onStart]);
  useEffect(() => demo?.setOn(!isStill), [demo, isStill]);
  return (
    <>
      <Caption createReader={createGlancer} />
      <div className="demo-panel inset" ref={panel} aria-busy={demo === null}>
        {demo && <DemoControls demo={demo} />}
      </div>
    </>
  );
}

function DemoControls({ demo }: { readonly demo: Demo }): ReactNode {
  const frame = useUi((state) => state.frame);
  const landed = useUi((state) => state.landed);
  const info = useUi((state) => state.info);
  const { isOn, liars, beforeCrash } = useSyncExternalStore(demo.state.subscribe, demo.state.getState);
  if (frame === null || info === null) return null;
  return (
    <>
      <header>
        <h2 id="who-lies">Who lies?</h2>
        <div className="segmented" role="radiogroup" aria-labelledby="who-lies">
          {LIAR_CHOICES.map(([count, text]) => (
            <label key={count}>
              <input
                type="radio"
                name="liars"
                checked={count === liars}
                onChange={() => void demo.chooseLiars(count)}
              />
              {text}
            </label>
          ))}
        </div>
      </header>
      <Ledgers frame={frame} beforeCrash={beforeCrash} onToggle={(replica) => void demo.toggle(replica)} />
      <StatusLine frame={landed ?? frame} info={info} />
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
          label="Start again"
          title="Start again"
          onClick={() => void demo.startAgain()}
        />
      </footer>
    </>
  );
}

function StatusLine({ frame, info }: { readonly frame: Frame; readonly info: RunInfo }): ReactNode {
  // The three runs of Home differ only in their liars.
  const liars = frame.replicas.map(({ behaviour }) => behaviour);
  const key = [useRunKey(), liars, frame.cursor, frame.closing !== undefined].join();
  const { value } = useAsk(key, (engine) => findStatus(engine, frame, info));
  const { outcome, text } = value ?? describeCalm(info);
  return (
    <p {...LIVE_TEXT} data-outcome={outcome}>
      {text}
    </p>
  );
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
