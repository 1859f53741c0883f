/**
 * The composition root: creates the engine client, the clock, the animation loop and the store, and mounts
 * the page. No other file knows all of them.
 */
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app/screens/sandbox/sandbox.tsx';
import { keepOffline } from './app/shell/offline.ts';
import { PageContext } from './app/store/hooks/use-store.ts';
import { SENTENCES, tellOfOneThread, tellOnce } from './app/store/state/circumstances.ts';
import { createClock } from './app/store/state/clock.ts';
import { createUiStore } from './app/store/store.ts';
import { createLoop } from './app/widgets/canvas/loop.ts';
import { createEngineClient } from './engine/client.ts';
import './app/theme/theme.css';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html: expected an element with id "root", found none');
const engine = createEngineClient();
const clock = createClock();
const loop = createLoop(requestAnimationFrame);
const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
const narrow = () => matchMedia('(max-width: 1100px)').matches;
const roomy = () => matchMedia('(min-width: 761px) and (min-height: 720px)').matches;
const loadMinimiser = () =>
  import('./explore/minimise/client.ts').then(({ startMinimising }) => startMinimising);
const store = createUiStore({
  engine,
  loadMinimiser,
  clock,
  loop,
  reducedMotion,
  stillsMs: 400,
  narrow,
  roomy,
});
tellOfOneThread(store);
// Exposed for the browser's console, for tests and for measurements.
Object.assign(globalThis, { quorumscope: { engine, store, clock } });
void engine.catalogue().then((catalogue) => store.setState({ catalogue }));
createRoot(root).render(
  <StrictMode>
    <PageContext.Provider value={{ store, engine, clock, loop }}>
      <App />
    </PageContext.Provider>
  </StrictMode>,
);
// Sessions are saved in this browser. The module loads after the first picture.
void import('./app/storage/start.ts').then(
  ({ keepSessions }) => keepSessions(store),
  () => tellOnce(store, SENTENCES.notLoaded),
);
// Only the server of `quorumscope try` sets this attribute.
const { own } = document.documentElement.dataset;
if (own === undefined) keepOffline(() => tellOnce(store, SENTENCES.newVersion));
else
  void import('./app/shell/own-protocol.ts').then(({ followOwnProtocol }) => followOwnProtocol(store, own));
