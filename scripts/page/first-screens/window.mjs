/**
 * Makes a thread of Node look like the window of a first visit. It has no workers and no origin, so the page
 * runs its engine on this thread, and fetches nothing.
 */
import { GlobalRegistrator } from '@happy-dom/global-registrator';

/** @typedef {import('happy-dom').Element} Element */
/** @typedef {(entries: { contentRect: { width: number, height: number } }[]) => void} OnResize */

/** The elements that wait to be told their size. @type {Map<Element, OnResize>} */
export const observed = new Map();

/** The window has no layout, so the sizes come from us. */
class ResizeObserver {
  /** @param {OnResize} onResize */
  constructor(onResize) {
    this.observe = (/** @type {Element} */ element) => void observed.set(element, onResize);
  }

  unobserve = () => undefined;
  disconnect = () => undefined;
}

/** @param {string} hash */
export function installWindow(hash) {
  GlobalRegistrator.register({ url: `https://quorumscope.invalid/${hash}`, width: 1366 });
  const document = /** @type {import('happy-dom').Document} */ (Reflect.get(globalThis, 'document'));
  for (const [name, value] of Object.entries({ origin: 'null', ResizeObserver }))
    Object.defineProperty(globalThis, name, { value });
  Object.defineProperty(document, 'currentScript', { value: { src: document.URL } });
  const root = document.createElement('div');
  root.id = 'root';
  document.body.append(root);
  return root;
}

/**
 * The page's policy forbids style attributes, so its script sets the styles from `data-style`.
 * @param {Element} element
 */
export function copyContent(element) {
  const copy = element.cloneNode(true);
  for (const inner of copy.querySelectorAll('*')) {
    const style = inner.getAttribute('style');
    if (style) inner.setAttribute('data-style', style);
    // With its name, a radio button of the copy would join the group of the real ones.
    for (const name of ['style', 'name', 'xmlns']) inner.removeAttribute(name);
  }
  return copy.innerHTML;
}
