/** Keeps what a visitor does on the copy of a screen, and repeats it on the live controls. */

const CONTROLS = 'a, button, select, summary, input, [tabindex]';
/** Other links work without the application. */
const BUTTONS = 'button, summary, input, [role=button], [data-personal]';
export const BUSY = '.loading, [aria-busy=true], [data-busy=true]';

const PAUSE_MS = 50;
const MAX_PAUSES = 600;

let pressed: readonly Element[] = [];

export function recordPresses(copy: HTMLElement): void {
  let dragged: Element | null = null;
  const onPress = (event: Event): void => {
    const button = closestTo(event.target, BUTTONS);
    if (button === null) return;
    event.preventDefault();
    record(button);
  };
  copy.addEventListener('click', onPress);
  copy.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && onPress(event));
  copy.addEventListener('change', ({ target }) => record(closestTo(target, 'select')));
  // Dragging a payment onto a replica is the same as pressing one and then the other.
  copy.addEventListener('pointerdown', ({ target, pointerId }) => {
    dragged = closestTo(target, 'button[aria-pressed]');
    if (dragged && target instanceof Element) target.releasePointerCapture(pointerId);
  });
  copy.addEventListener('pointerup', ({ target }) => {
    if (dragged === null) return;
    record(dragged);
    record(closestTo(target, BUTTONS));
  });
}

/** Somebody who presses again because nothing has happened does not mean to undo the first press. */
function record(control: Element | null): void {
  if (control === null || control === pressed.at(-1) || control.matches('[aria-disabled=true]')) return;
  control.setAttribute('data-pressed', '');
  pressed = [...pressed, control];
}

/** Passes the focus and the presses of a part of the copy on to the live part. */
export async function repeatPresses(part: Element, live: Element): Promise<void> {
  const focused = part.querySelector(':focus');
  if (focused !== null) findTwin(focused, live)?.focus({ preventScroll: true });
  // A press may rename other controls, so all are looked up before the first.
  const due = pressed
    .filter((control) => part.contains(control))
    .map((control) => ({ control, twin: findTwin(control, live) }));
  for (const { control, twin } of due) {
    await waitUntilIdle(live);
    if (control instanceof HTMLSelectElement && twin instanceof HTMLSelectElement) {
      twin.value = control.value;
      twin.dispatchEvent(new Event('change', { bubbles: true }));
    } else twin?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  }
}

async function waitUntilIdle(live: Element): Promise<void> {
  for (let pauses = 0; pauses < MAX_PAUSES; pauses++) {
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    if (live.querySelector(BUSY) === null) return;
  }
}

/** The words of the first card and of the main button may differ from those in the copy. */
function findTwin(control: Element, live: Element): HTMLElement | null {
  if (control.hasAttribute('data-personal')) return live.querySelector('.card');
  if (control.matches('.primary')) return live.querySelector('.primary');
  const controls = [...live.querySelectorAll<HTMLElement>(CONTROLS)];
  return controls.find((other) => nameOf(other) === nameOf(control)) ?? null;
}

/** After a comma, a replica's name goes on with its state. */
function nameOf(control: Element): string {
  return (control.getAttribute('aria-label') ?? (control.closest('label') ?? control).textContent).replace(
    /,.*/,
    '',
  );
}

function closestTo(target: EventTarget | null, selector: string): Element | null {
  return target instanceof Element ? target.closest(selector) : null;
}
