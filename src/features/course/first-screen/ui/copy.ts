/** Fills in the copy of a screen, and fits it to what the build cannot know: the window and the visitor. */
import { fitCaption } from '../../../../app/picture/caption/fit.ts';
import { fitRing } from './ring.ts';

const COLUMN_PADDING = 8;

/** An address without a copy of its own gets only the bar. */
export function fillCopy(copy: HTMLElement, templates: DocumentFragment): void {
  const screens = [...templates.querySelectorAll('template')];
  const hash = location.hash.replace(/^#?$/, '#/').replace(/\/1$/, '');
  const screen = screens.find(({ dataset }) => dataset.hash === hash);
  const content = screen?.content ?? screens[0]?.content.querySelector('.top-bar');
  copy.replaceChildren(content?.cloneNode(true) ?? '');
  for (const styled of copy.querySelectorAll<HTMLElement>('[data-style]'))
    styled.style.cssText = styled.dataset.style ?? '';
  // Home's first card leads a returning learner to their next lesson.
  const hasProgress = readStorage(() => Object.keys(localStorage).join().includes('quorumscope.lessons.'));
  if (hasProgress) copy.querySelector('.home .card')?.setAttribute('data-personal', '');
  fitCopy(copy);
}

export function fitCopy(copy: HTMLElement): void {
  const caption = copy.querySelector<HTMLElement>('.caption-words > p');
  if (caption?.parentElement) fitCaption(caption.parentElement, caption);
  const stage = copy.querySelector('.stage');
  if (stage !== null) fitRing(stage, [...copy.querySelectorAll('template')]);
  const column = copy.querySelector('.course-text');
  if (column !== null && column.scrollHeight > column.clientHeight + COLUMN_PADDING) holdQuestion(copy);
}

/** In a column that is too short, a lesson's question waits until the learner continues. */
function holdQuestion(copy: HTMLElement): void {
  const main = copy.querySelector('.course-buttons .primary');
  copy.querySelector('.question')?.remove();
  main?.classList.remove('is-help');
  main?.querySelector('span')?.replaceChildren('Continue');
}

/** The store reads the same preference, but importing its code would bring React along. */
export function readTheme(): string {
  const chosen = readStorage(() => JSON.parse(localStorage['quorumscope.preferences.1']).theme);
  if (chosen === 'light' || chosen === 'dark') return chosen;
  return matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
}

function readStorage(read: () => unknown): unknown {
  try {
    return read();
  } catch {
    return null;
  }
}
