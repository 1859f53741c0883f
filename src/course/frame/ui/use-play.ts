/**
 * The state of a lesson or a challenge while its screen is shown. One change runs at a time. The last state
 * is kept, so that the browser's Back leads from the sandbox to the same moment.
 */
import { useEffect, useRef, useState } from 'react';
import { usePreparedWorkers } from '../../../app/store/hooks/use-prepared.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import type { Problem } from '../../../session/open/call.ts';
import { goTo, type Moment, momentNow, openRun, type Stage } from './moment.ts';

/** `left` aborts when the visitor goes elsewhere. A change with several moves must end then. */
type Change<From, To> = (page: Stage, from: From, left: AbortSignal) => Promise<To | Problem>;

export interface Play<State> {
  /** Null until the run is open, and after a problem. */
  readonly state: State | null;
  readonly problem: string | null;
  readonly busy: boolean;
  /** Does nothing while another change runs. */
  readonly change: (change: Change<State, State>) => void;
}

const NOT_LOADED = 'a part of the page could not be loaded, so reload it';

type Kept = { readonly key: string; readonly state: unknown; readonly moment: Moment };

/** The last state of each place. */
const kept = new Map<string, Kept>();
let running: Promise<void> = Promise.resolve();

/**
 * @param key stands for what `begin` opens; with another key, `begin` gets the state that is shown
 * @param place screens that share it keep only one state between them
 */
export function usePlay<State extends object>(
  key: string,
  begin: Change<State | null, State>,
  place = 'lesson',
): Play<State> {
  const page = usePage();
  const [shown, show] = useState<Omit<Play<State>, 'change'>>({ state: null, problem: null, busy: true });
  const visit = useRef(new AbortController());
  const run = (change: (left: AbortSignal) => Promise<State | Problem>) => {
    const { signal } = visit.current;
    show((before) => ({ ...before, busy: true }));
    running = running.then(async () => {
      if (signal.aborted) return;
      const next = await change(signal).catch(() => ({ problem: NOT_LOADED }));
      if (signal.aborted) return;
      if ('problem' in next) return show({ state: null, problem: next.problem, busy: false });
      kept.set(place, { key, state: next, moment: momentNow(page) });
      show({ state: next, problem: null, busy: false });
    });
  };
  usePreparedWorkers();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for what `begin` closes over.
  useEffect(() => {
    const now = new AbortController();
    visit.current = now;
    const last = kept.get(place);
    // The cast holds because equal keys come from the same screen.
    const back = shown.state === null && last?.key === key ? { ...last, state: last.state as State } : null;
    run(async (left) =>
      back ? ((await reopen(page, back.moment)) ?? back.state) : begin(page, shown.state, left),
    );
    return () => {
      now.abort();
      page.store.getState().actions.pause();
    };
  }, [key, page]);
  const { state, busy } = shown;
  return {
    ...shown,
    change: (change) => state !== null && !busy && run((left) => change(page, state, left)),
  };
}

/** Another screen may have used the store meanwhile. */
async function reopen(page: Stage, moment: Moment): Promise<Problem | null> {
  return (await openRun(page, { kind: 'json', value: moment.session }, moment.cursor)) ?? goTo(page, moment);
}
