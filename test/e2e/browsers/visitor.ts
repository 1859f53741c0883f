/** Waiting, reading and pressing, built on the few things that every driver can do. */
import { loadPlaywright } from '../../../scripts/find-browser.mjs';
import type { Driver } from './driver.ts';

export const expect = loadPlaywright().expect.configure({ timeout: 40_000 });

declare global {
  /** The control that `find()` found last. */
  var foundControl: HTMLElement;
}

export interface Visitor extends Driver {
  /** The texts of all elements that fit a selector. */
  texts(selector: string): Promise<string[]>;
  /** Waits for an element. */
  see(selector: string): Promise<void>;
  /** Waits for a visible, enabled control whose label or text begins with `name`. */
  find(selector: string, name?: string): Promise<void>;
  /** Waits for such a control, and presses it. */
  press(selector: string, name?: string): Promise<void>;
  /** Operates a control of any kind. A list goes to another option. */
  use(selector: string): Promise<void>;
  /** Does something outside the page's controls, such as entering an address. */
  act(name: string, action: () => Promise<unknown>): Promise<void>;
  /** Expects that the last action was announced. Only the keyboard's visitor listens. */
  hear(): Promise<void>;
  /** Waits until the screen has loaded, computed and drawn what it shows. */
  settle(): Promise<void>;
}

export function visitorOf(driver: Driver): Visitor {
  const texts = (selector: string): Promise<string[]> =>
    driver.evaluate(
      (all) => [...document.querySelectorAll(all)].map((element) => element.textContent ?? ''),
      selector,
    );
  const isFound = (selector: string, name = ''): Promise<boolean> =>
    driver.evaluate(findControl, JSON.stringify([selector, name]));
  const find = (selector: string, name = ''): Promise<void> =>
    expect.poll(() => isFound(selector, name), `${selector} ${name}`).toBe(true);
  return {
    ...driver,
    texts,
    find,
    act: async (_, action) => void (await action()),
    hear: () => Promise.resolve(),
    async use(selector) {
      await find(selector);
      await driver.evaluate(useFoundControl);
      await this.settle();
    },
    see: (selector) =>
      expect.poll(() => texts(`:is(${selector}):not(.is-covered *)`), selector).not.toEqual([]),
    async settle() {
      await expect
        .poll(() => texts('[aria-busy=true], [data-busy=true], .panel-wait, .loading, #first-screen'))
        .toEqual([]);
      // Three frames let the drawings follow a new size.
      const frames = () => driver.evaluate(() => Number(document.body.dataset.frames));
      await driver.evaluate(countFrames);
      await expect.poll(frames).toBe(3);
    },
    async press(selector, name = '') {
      let point: number[] | null = null;
      // The control must stand at one place twice, because a screen that loads moves its parts.
      const isStill = async (): Promise<boolean> => {
        const before = point;
        point = (await isFound(selector, name)) ? await driver.evaluate(centreOfFound) : null;
        return point !== null && String(point) === String(before);
      };
      await expect.poll(isStill, `${selector} ${name}`).toBe(true);
      const [x = 0, y = 0] = point ?? [];
      await driver.click(x, y);
    },
  };
}

/** Runs in the page. */
function findControl(wanted: string): boolean {
  const [selector, name] = JSON.parse(wanted);
  const control = [...document.querySelectorAll(selector)].find(
    (element) =>
      element.getClientRects().length > 0 &&
      !element.matches(':disabled, [aria-disabled=true], .is-covered *') &&
      [element.ariaLabel, element.textContent].some((text) => text?.trim().startsWith(name)),
  );
  window.foundControl = control;
  return control !== undefined;
}

/** Runs in the page. */
function useFoundControl(): void {
  const control = window.foundControl;
  if (control instanceof HTMLSelectElement) {
    control.selectedIndex = (control.selectedIndex + 1) % control.length;
    control.dispatchEvent(new Event('change', { bubbles: true }));
  } else if (control instanceof HTMLInputElement && control.type === 'range') {
    control.stepUp();
    control.dispatchEvent(new Event('input', { bubbles: true }));
  } else control.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
}

/** Runs in the page. The box of a replica includes its labels, and a radio button may hide in its label. */
function centreOfFound(): number[] {
  const control = window.foundControl;
  const shown = control.querySelector('.ground') ?? control.closest('label') ?? control;
  shown.scrollIntoView({ block: 'nearest' });
  const { x, y, width, height } = shown.getBoundingClientRect();
  return [x + width / 2, y + height / 2].map(Math.round);
}

/** Runs in the page. */
function countFrames(): void {
  const count = (frames: number): void => {
    document.body.dataset.frames = String(frames);
    if (frames < 3) requestAnimationFrame(() => count(frames + 1));
  };
  count(0);
}
