/**
 * Draws pictures outside the window, in a fixed size and in light colours, for a handout or a video. It has a
 * store and a clock of its own, so the page's playhead does not move.
 */

import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { createStore } from 'zustand/vanilla';
import type { EngineApi } from '../../engine/engine.ts';
import { WithNames } from '../parts/with-names.tsx';
import { PageContext, type PageServices } from '../store/hooks/use-store.ts';
import { type Clock, createClock } from '../store/state/clock.ts';
import type { UiState, UiStore } from '../store/state/state.ts';
import { createViewActions } from '../store/store.ts';
import { partsLoaded } from '../widgets/lazy-part.tsx';
import { nextTask } from '../widgets/next-task.ts';
import type { Size } from '../widgets/use-size.ts';
import './studio.css';

export interface Studio {
  readonly root: HTMLElement;
  readonly clock: Clock;
  /** Draws a new picture. Resolves when it has its parts, its size and its answers from the engine. */
  show(picture: ReactNode, state: Partial<UiState>): Promise<void>;
  /** Draws the same picture at once, in another state. */
  change(state: Partial<UiState>): void;
  close(): void;
}

/** A picture settles in a few animation frames: it is measured, asks, and is measured again. */
const MAX_FRAMES = 60;
const STILL_FRAMES = 2;
/** React needs a task to render a measured size, one for its effects, and one to render what they set. */
const TASKS_PER_FRAME = 3;
const CALM = {
  theme: 'light',
  selection: null,
  reasonChoice: null,
  activeTool: null,
  highlight: null,
  offersChoices: false,
  cover: null,
  mode: 'paused',
} as const;

export function openStudio(page: PageServices, { width, height }: Size): Studio {
  const root = document.body.appendChild(document.createElement('div'));
  Object.assign(root, { className: 'studio', inert: true, translate: false });
  Object.assign(root.style, { width: `${width}px`, height: `${height}px` });
  const [react, clock, asked] = [createRoot(root), createClock(), new Set<unknown>()];
  const store: UiStore = createStore(page.store.getState);
  // What a picture says about itself, such as that it has a caption, must not reach the page.
  const actions = { ...page.store.getState().actions, ...createViewActions(store) };
  const own = { ...page, store, clock, engine: trackCalls(page.engine, asked) };
  let isClosed = false;
  return {
    root,
    clock,
    async show(picture, state) {
      flushSync(() => react.render(null));
      const { frame = page.store.getState().frame } = state;
      const moment = { landed: frame, displayTime: frame?.at ?? 0 };
      store.setState({ ...page.store.getState(), ...CALM, ...moment, ...state, actions });
      clock.set(moment.displayTime);
      const tree = (
        <PageContext.Provider value={own}>
          <WithNames>{picture}</WithNames>
        </PageContext.Provider>
      );
      const render = (): void => {
        if (!isClosed) flushSync(() => react.render(tree));
      };
      render();
      await waitUntilStill(root, asked, render);
    },
    change: (state) => flushSync(() => store.setState(state)),
    close() {
      isClosed = true;
      react.unmount();
      root.remove();
    },
  };
}

/** @param render renders this picture's pending updates, which might else wait behind another studio's */
async function waitUntilStill(root: HTMLElement, asked: Set<unknown>, render: () => void): Promise<void> {
  for (let [frames, still] = [0, 0]; frames < MAX_FRAMES && still < STILL_FRAMES; frames += 1) {
    const [before, answers] = [root.innerHTML, [...asked]];
    asked.clear();
    await Promise.allSettled([partsLoaded(), ...answers]);
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 0)));
    for (let task = 0; task < TASKS_PER_FRAME; task += 1) {
      await nextTask();
      render();
    }
    still = root.innerHTML === before && answers.length + asked.size === 0 ? still + 1 : 0;
  }
}

/** The same engine. The promise of each call is added to `asked`. */
function trackCalls(engine: EngineApi, asked: Set<unknown>): EngineApi {
  return new Proxy(engine, {
    get:
      (target, name) =>
      (...given: unknown[]) => {
        const answer: unknown = Reflect.get(target, name)(...given);
        asked.add(answer);
        return answer;
      },
  });
}
