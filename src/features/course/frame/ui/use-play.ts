/**
 * The state of a lesson or a challenge while its screen is shown. One change runs at a time. The last state
 * is kept, so that the browser's Back leads from the sandbox to the same moment.
 */
import { useEffect, useRef, useState } from 'react';
import { usePreparedWorkers } from '../../../../app/store/hooks/use-prepared.ts';
import { type PageServices, usePage } from '../../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../../app/store/hooks/use-theme.ts';
import { onRetry } from '../../../../app/widgets/load-failure.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { useClip } from '../../picture/ui/clip-controls.tsx';
import { type Clip, getClipPlayer } from '../../picture/ui/clip-player.ts';

/** `left` aborts when the visitor goes elsewhere. A change with several moves must end then. */
type Change<From, To> = (page: PageServices, from: From, left: AbortSignal) => Promise<To | Problem>;

export interface PlayState<State> {
  /** Null until the run is open, and after a problem. */
  readonly state: State | null;
  readonly problem: string | null;
  /** True while a change runs or its clip plays. */
  readonly busy: boolean;
  /** Does nothing while another change runs. A clip that plays is no obstacle. */
  readonly change: (change: Change<State, State>) => void;
  /** Waits for the changes before it, and then starts from their result. */
  readonly enqueue: (change: Change<State, State>) => void;
}

const NOT_LOADED = 'a file that it needs did not arrive';

interface SavedPlay {
  readonly key: string;
  readonly state: unknown;
  /** What the player showed when the screen was left. */
  readonly left?: { readonly clip: Clip; readonly position: number; readonly viewer: number | undefined };
}

/** The last state of each place. */
const kept = new Map<string, SavedPlay>();
let running: Promise<void> = Promise.resolve();

/**
 * @param key stands for what `begin` opens; with another key, `begin` gets the state that is shown
 * @param place screens that share it keep only one state between them
 * @param isStill true for a screen that never plays a run, and so needs no workers for its replicas
 */
export function usePlay<State extends object>(
  key: string,
  begin: Change<State | null, State>,
  place = 'lesson',
  { isStill = false } = {},
): PlayState<State> {
  const page = usePage();
  const [shown, show] = useState<Omit<PlayState<State>, 'change' | 'enqueue'>>({
    state: null,
    problem: null,
    busy: true,
  });
  const visit = useRef(new AbortController());
  const latest = useRef<State | null>(null);
  const lastRequest = useRef(0);
  const run = (change: (left: AbortSignal) => Promise<State | Problem>): void => {
    const { signal } = visit.current;
    const request = ++lastRequest.current;
    show((before) => ({ ...before, busy: true }));
    running = running.then(async () => {
      if (signal.aborted) return;
      const next = await change(signal).catch(() => ({ problem: NOT_LOADED }));
      // The change may have started a clip that nobody waits for any more.
      if (signal.aborted) return getClipPlayer(page).close();
      if ('problem' in next) {
        onRetry(() => signal.aborted || run(change));
        return show({ state: null, problem: next.problem, busy: false });
      }
      kept.set(place, { key, state: next });
      latest.current = next;
      show({ state: next, problem: null, busy: request !== lastRequest.current });
    });
  };
  usePreparedWorkers(!isStill);
  const isPlaying = usePlayer(page, place);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for what `begin` closes over.
  useEffect(() => {
    const now = new AbortController();
    visit.current = now;
    const last = kept.get(place);
    // The cast holds because equal keys come from the same screen.
    const back = shown.state === null && last?.key === key ? { ...last, state: last.state as State } : null;
    run(async (left) =>
      back ? ((await reopen(page, back.left)) ?? back.state) : begin(page, shown.state, left),
    );
    return () => now.abort();
  }, [key, page]);
  const { state, busy } = shown;
  const enqueue = (change: Change<State, State>): void => {
    if (state !== null) run((left) => change(page, latest.current ?? state, left));
  };
  return {
    ...shown,
    busy: busy || isPlaying,
    change: (change) => busy || enqueue(change),
    enqueue,
  };
}

/** Lends the page's player to a screen. Returns true while it plays. */
function usePlayer(page: PageServices, place: string): boolean {
  const player = getClipPlayer(page);
  const showsStills = useReducedMotion();
  useEffect(() => {
    player.showsStills = showsStills;
  }, [player, showsStills]);
  useEffect(
    () => () => {
      const [last, { clip, position }] = [kept.get(place), player.state.getState()];
      const viewer = page.store.getState().frame?.viewer;
      if (last && clip) kept.set(place, { ...last, left: { clip, position, viewer } });
      player.close();
    },
    [page, player, place],
  );
  return useClip((state) => state.isPlaying);
}

/** Another screen may have used the store meanwhile. */
async function reopen(page: PageServices, left: SavedPlay['left']): Promise<Problem | null> {
  return left === undefined ? null : getClipPlayer(page).open(left.clip, left.position, left.viewer);
}
