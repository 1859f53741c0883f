/** Which screen an address shows. Each screen reads the rest of its address itself. */

import { CUSTOM_ANSWER } from '../../explore/custom/text/news.ts';
import { featureScreens, labPages, parseLabId, type ScreenFacts } from './features.ts';
import { useMistakes } from './mistake.ts';
import { parseProtocolPlace } from './protocol-place.ts';
import { ROOT } from './root.ts';
import { useHash } from './use-route.ts';

/** The name of a screen. */
export type Screen = string;
/** The name of a screen that has a link in the bar. */
export type NavPage = string;

/** The screens that are found by their addresses. */
const ADDRESSED = new Map<Screen, ScreenFacts>([
  ['sandbox', { bar: { title: 'Sandbox', order: 40 }, help: 'experiment/sandbox', namesReplicas: true }],
  ['terms', { help: 'learn/glossary' }],
  ['manual', {}],
  ...featureScreens,
]);
if (labPages.size > 0) ADDRESSED.set('labs', { bar: { title: 'Labs', order: 30 } });

export const SCREEN_FACTS = new Map<Screen, ScreenFacts>([
  ...ADDRESSED,
  ['lab', { under: 'labs' }],
  ['protocol', { namesReplicas: true }],
  ['own', { help: 'experiment/your-own-protocol' }],
]);

/** The titles of the bar's links, in their order. Each has the address `#/NAME`. */
export const NAV_PAGES: Readonly<Record<NavPage, string>> = Object.fromEntries(
  [...ADDRESSED]
    .flatMap(([name, { bar }]) => (bar === undefined ? [] : { name, ...bar }))
    .sort((a, b) => a.order - b.order)
    .map(({ name, title }) => [name, title]),
);

/** Opens the sandbox with the session that waits there. */
export const SANDBOX = '#/sandbox';

/** The sandbox gets every other address that may name a run, until it finds that one is unknown. */
export function screenForHash(hash: string): Screen {
  if (ROOT.test(hash)) return findByAddress(hash) ?? 'sandbox';
  if (hash === useMistakes.getState().unknown) return 'unknown';
  if (hash === CUSTOM_ANSWER) return 'own';
  // The first run of a protocol file, which may have the name of a screen.
  if (/^#\/([^/?]+)\/\1-first(\?|$)/.test(hash)) return 'sandbox';
  if (parseLabId(hash) !== null) return 'lab';
  const [, first = ''] = /^#\/([^/?]+)/.exec(hash) ?? [];
  const screen = findByAddress(hash) ?? findByName(first);
  if (screen !== undefined) return screen;
  if (parseProtocolPlace(hash) !== null) return 'protocol';
  return mayNameRun(first) ? 'sandbox' : 'unknown';
}

function findByAddress(hash: string): Screen | undefined {
  return [...ADDRESSED].find(([, { address }]) => address?.test(hash))?.[0];
}

function findByName(first: string): Screen | undefined {
  return [...ADDRESSED].find(([name, { address }]) => address === undefined && name === first)?.[0];
}

/** True if the address opens the sandbox, and names no run. */
export function isBareSandbox(hash: string): boolean {
  return hash === SANDBOX || ROOT.test(hash);
}

/** The address of a run begins with its protocol, or with the id of a scenario, which is never one word. */
function mayNameRun(name: string): boolean {
  // Under `quorumscope try`, only the engine knows the protocol's name.
  const hasOwnProtocol = globalThis.document?.documentElement?.dataset.own !== undefined;
  return hasOwnProtocol || !/^\w+$/.test(name) || parseProtocolPlace(`#/${name}`) !== null;
}

export function useScreen(): Screen {
  const hash = useHash();
  return useMistakes(() => screenForHash(hash));
}

/** The link of the bar that is marked on a screen. */
export function navPageOf(screen: Screen): NavPage | null {
  const isAbove = ([name, { bar }]: [Screen, ScreenFacts]) =>
    bar !== undefined && (name === screen || bar.marks?.includes(screen));
  return SCREEN_FACTS.get(screen)?.under ?? [...ADDRESSED].find(isAbove)?.[0] ?? null;
}
