/**
 * Makes a thread of Node look like the window of a first visit. It has no workers and no origin, so the page
 * runs its engine on this thread, and fetches nothing.
 */
import { ElementNode, TextNode } from './nodes.mjs';

/** @typedef {(entries: { contentRect: { width: number, height: number } }[]) => void} OnResize */

/** The elements that wait to be told their size. @type {Map<ElementNode, OnResize>} */
export const observed = new Map();

class SilentObserver {
  observe = (/** @type {ElementNode} */ _element) => undefined;
  unobserve = () => undefined;
  disconnect = () => undefined;
}

class ResizeObserver extends SilentObserver {
  /** @param {OnResize} onResize */
  constructor(onResize) {
    super();
    this.observe = (/** @type {ElementNode} */ element) => void observed.set(element, onResize);
  }
}

/**
 * @param {string} hash
 * @returns {{ root: ElementNode, head: ElementNode }}
 */
export function installWindow(hash) {
  const location = new URL(`https://quorumscope.invalid/${hash}`);
  const document = new ElementNode('#document');
  const events = new EventTarget();
  const storage = { getItem: () => null, setItem: () => undefined, removeItem: () => undefined };
  const globals = {
    window: globalThis,
    self: globalThis,
    parent: globalThis,
    top: globalThis,
    origin: 'null',
    document,
    location,
    history: { replaceState: () => undefined },
    navigator: { userAgent: '' },
    localStorage: storage,
    sessionStorage: storage,
    devicePixelRatio: 1,
    addEventListener: events.addEventListener.bind(events),
    removeEventListener: events.removeEventListener.bind(events),
    dispatchEvent: events.dispatchEvent.bind(events),
    matchMedia: () => Object.assign(new EventTarget(), { matches: false }),
    getComputedStyle: () => ({ getPropertyValue: () => '' }),
    requestAnimationFrame: (/** @type {(now: number) => void} */ draw) =>
      setTimeout(() => draw(performance.now())),
    cancelAnimationFrame: clearTimeout,
    Element: ElementNode,
    HTMLElement: ElementNode,
    HTMLIFrameElement: class {},
    IntersectionObserver: SilentObserver,
    MutationObserver: SilentObserver,
    ResizeObserver,
  };
  // Some versions of Node have getters with these names, which an assignment would not replace.
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value });
  const root = new ElementNode('div');
  const head = new ElementNode('head');
  Object.assign(document, {
    nodeType: 9,
    head,
    body: new ElementNode('body'),
    documentElement: new ElementNode('html'),
    currentScript: { src: location.href },
    getElementById: (/** @type {string} */ id) => (id === 'root' ? root : null),
    createElement: (/** @type {string} */ tag) => new ElementNode(tag),
    createElementNS: (/** @type {string} */ _space, /** @type {string} */ tag) => new ElementNode(tag),
    createTextNode: (/** @type {string} */ text) => new TextNode(text),
  });
  return { root, head };
}
