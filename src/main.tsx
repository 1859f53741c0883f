/**
 * The composition root: creates the engine client, the clock, the animation loop and the store, gives the
 * base what the features add to it, and mounts the page. No other file knows all of them.
 */

// It comes first, so that a component's own rules override it.
import './app/widgets/shared.css';
import { type ReactNode, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { type SiteParts, setExtensions } from './app/extensions/extensions.ts';
import { SCREEN_FACTS, screenForHash } from './app/routes/screens.ts';
import { App } from './app/shell/app.tsx';
import { prepareEmbed } from './app/shell/embed/prepare.ts';
import { startEmbed } from './app/shell/embed/start.ts';
import { keepPlace } from './app/shell/keep-place.ts';
import { keepOffline, waitUntilIdle } from './app/shell/offline/start.ts';
import { watchForTranslator } from './app/shell/translation/watch.ts';
import type { PageServices } from './app/store/hooks/use-store.ts';
import { notifyOfSingleThread } from './app/store/state/browser-notices.ts';
import { createClock } from './app/store/state/clock.ts';
import { sharePreferences } from './app/store/state/preferences.ts';
import type { UiStore } from './app/store/state/state.ts';
import { createUiStore } from './app/store/store.ts';
import typeface from './app/theme/inter-latin.woff2?url';
import { loadTypeface } from './app/theme/typeface.ts';
import { createLoop } from './app/widgets/canvas/loop.ts';
import { lazyPart, NotLoaded } from './app/widgets/lazy-part.tsx';
import { retryLater, watchLoadFailures } from './app/widgets/load-failure.ts';
import { createEngineClient } from './engine/client.ts';
import { extensions } from './extensions.ts';
import './app/theme/theme.css';
import './app/theme/screens.css';
import './app/theme/loading.css';

const Embed = lazyPart(() => import('./app/shell/embed/embed.tsx'), 'Embed');

setExtensions(extensions);
void loadTypeface(typeface);
watchForTranslator();
watchLoadFailures();
const isEmbed = prepareEmbed();
keepPlace();
addEventListener('focusin', loadListeners, { once: true });
addEventListener('pointermove', loadListeners, { once: true });
const element = document.getElementById('root');
if (element === null) throw new Error('index.html: expected an element with id "root", found none');
const root = createRoot(element);
const loop = createLoop(requestAnimationFrame);
const dialog = createPage();
const sandbox = { ...createPage(), dialog };
const player = { ...createPage(), dialog };
const { store } = sandbox;
sharePreferences([store, player.store, dialog.store]);
notifyOfSingleThread(store);
// Exposed for the browser's console, for tests and for measurements.
Object.assign(globalThis, { quorumscope: { ...sandbox, player } });
// An embed saves nothing, and keeps no offline copy.
if (isEmbed) void startEmbed(player.store).then(() => show(<Embed page={player} />));
else startPage();

function show(page: ReactNode): void {
  root.render(<StrictMode>{page}</StrictMode>);
}

/** These only react to the visitor, so the first picture does not wait for them. */
function loadListeners(): void {
  const { hash } = location;
  void import('./app/shell/input.ts').then((module) => module.listen(hash), retryLater(loadListeners));
}

function startPage(): void {
  // Only the server of `quorumscope try` sets this attribute.
  const { own } = document.documentElement.dataset;
  const isInSite = startInSite();
  if (!isInSite) mount();
  // The sandbox's sessions are saved in this browser.
  const save = (): void =>
    void import('./app/storage/start.ts').then((module) => module.keepSessions(store), retryLater(save));
  void waitForFirstAnswer(store).then(save);
  if (own !== undefined)
    void import('./app/shell/custom-protocol.ts').then((module) => module.followCustomProtocol(store, own));
  else if (!isInSite) {
    // Some screens never ask an engine.
    const loaded = Promise.race([waitForFirstAnswer(store, player.store), waitUntilIdle()]);
    keepOffline(loaded.then(preloadNextScreen));
  }
}

function mount(parts?: SiteParts): void {
  setExtensions({ ...extensions, ...parts });
  show(<App sandbox={sandbox} player={player} />);
}

/** False if the page is no part of another site. */
function startInSite(): boolean {
  const starting = extensions.startInSite?.(player.engine);
  void starting?.then(mount, (error: unknown) => {
    retryLater(startInSite)(error);
    show(<NotLoaded />);
  });
  return Boolean(starting);
}

/** The files of the screen that most visitors open next come before the offline copy. */
async function preloadNextScreen(): Promise<void> {
  const next = SCREEN_FACTS.get(screenForHash(location.hash))?.next;
  if (next !== undefined) await self.quorumscopePreload?.(next);
}

/** Resolves when an engine has first answered. Until then, the network is left to the first picture. */
function waitForFirstAnswer(...stores: readonly UiStore[]): Promise<void> {
  return new Promise((resolve) => {
    for (const { subscribe } of stores) {
      const stop = subscribe(({ info, catalogue }) => {
        if (info === null && catalogue.length === 0) return;
        stop();
        resolve();
      });
    }
  });
}

/** The engine's worker starts with the first call. */
function createPage(): PageServices {
  const engine = createEngineClient(isEmbed ? 'alone' : 'engine');
  const clock = createClock();
  const matches = (query: string) => () => matchMedia(query).matches;
  const store = createUiStore({
    engine,
    loadMinimiser: () => import('./explore/minimise/client.ts').then((module) => module.startMinimising),
    clock,
    loop,
    reducedMotion: matches('(prefers-reduced-motion: reduce)'),
    stillsMs: 400,
  });
  return { store, engine, clock, loop };
}
