/**
 * A journey through every screen. All three browsers take it by mouse, also under a mock translator, and by
 * keyboard. Each step opens its own screen, so that it can be taken alone, and may end in an open dialog.
 */
import { hashOfFile } from '../../../src/features/course/path/model/file-link.ts';
import { labs } from '../../../src/registry/features.ts';
import { expect, type Visitor } from './visitor.ts';

/** Lesson 1.1 has fewer. */
const MAX_PRESSES = 80;
/** A step that jumps shows its two ends, and little else. */
const MIN_PICTURES = 6;
/** The answers to the tasks of lesson 1.1. */
const SOLUTIONS = /Cut R3 off|to R2 and R3|three honest replies/;
const MAIN_BUTTON = '.course-buttons .primary';

const STATEMENT = 'Date,Payee,Amount\n1.3.,Salary,1200.00\n2.3.,Rent,-700.00';

const CONTROLS = 'button, summary, select, [type=radio], [type=checkbox], [type=range], [role=slider]';
const MAX_CONTROLS = 4;
/** The journey tries the first controls of these screens. */
const SCREENS = `learn learn/1/end challenges terms raft practice workshop
  figure/quorums figure/time figure/possible teach assign teach/grade?example teach/embed
  market contracts rollup rollup/compare rollup/costs choose throughput manual/teach/grading marke`;

type Step = (visitor: Visitor) => Promise<void>;

export type Device = 'mouse' | 'keyboard';

/** The steps whose names match a pattern. The keyboard's journey has reduced motion, so no lesson moves. */
export function listSteps(device: Device, pattern = ''): [string, Step][] {
  const steps = Object.entries(JOURNEY).filter(([name]) => new RegExp(pattern).test(name));
  if (steps.length === 0) throw new Error(`Expected a pattern that matches a step, found '${pattern}'`);
  return steps.filter(([name]) => device === 'mouse' || name !== 'lesson-moves');
}

export async function closeDialog(visitor: Visitor): Promise<void> {
  const dialogs = () => visitor.texts('dialog[open], [role=dialog]');
  if ((await dialogs()).length === 0) return;
  await visitor.key('Escape');
  await expect.poll(dialogs, 'Escape closes the dialog').toEqual([]);
}

const JOURNEY: Readonly<Record<string, Step>> = {
  async home(visitor) {
    await visitor.see('[data-replica="0"]');
    const isStill = await visitor.evaluate(() => matchMedia('(prefers-reduced-motion)').matches);
    if (isStill) await visitor.press('button', 'Play');
    await expect.poll(() => cursorOf(visitor)).toBeGreaterThan(10);
    expect(await visitor.evaluate(() => quorumscope.player.store.getState().info?.host)).toBe('workers');
    await visitor.press('button', 'Crash');
    await visitor.see('[data-replica="0"][aria-label*="crashed"]');
  },

  async introduction(visitor) {
    await go(visitor, '#/', '.hero');
    await visitor.press('a', 'Start');
    await visitor.see('main.course [aria-label^="R0"]');
    await expectFocus(visitor, 'h1');
    await visitor.press('button', 'Give A to R0');
    await visitor.hear();
  },

  async 'lesson-moves'(visitor) {
    await go(visitor, '#/lesson/one-decision', 'main.course [data-replica]');
    await visitor.evaluate(watchPictures, String(MIN_PICTURES));
    // The first beats may have no message to deliver.
    for (let presses = 0; presses < 8; presses += 1) {
      await visitor.see('body[data-motion]');
      if ((await visitor.texts('body[data-motion=moves]')).length > 0) return;
      await pressOn(visitor);
    }
    throw new Error(`expected a step with ${MIN_PICTURES} different pictures, found only steps that jump`);
  },

  async 'lesson-ends'(visitor) {
    if (!(await visitor.evaluate(() => location.hash)).startsWith('#/lesson/one-decision'))
      await go(visitor, '#/lesson/one-decision', 'main.course [data-replica]');
    for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
      await visitor.settle();
      if (/^Next lesson/.test((await visitor.texts(MAIN_BUTTON)).join())) {
        await visitor.press(MAIN_BUTTON);
        return expectFocus(visitor, 'h1');
      }
      await pressOn(visitor);
    }
    throw new Error(`expected a lesson of at most ${MAX_PRESSES} presses`);
  },

  async challenge(visitor) {
    await go(visitor, '#/challenge/fork-with-two?seed=5', '.course-challenges [data-replica]');
    await visitor.press('button', 'Yes');
    await visitor.press('[data-replica="2"]');
    await visitor.press('[aria-label="To R3"] .choice-option:last-child input');
    await visitor.see('[data-replica="2"][aria-label*="lying"]');
    // One liar cannot fork four replicas, so the judge must find that the try has failed.
    await expect(async () => {
      await visitor.settle();
      if ((await visitor.texts('[data-outcome=failed], [data-outcome=hopeless]')).length > 0) return;
      await visitor.press('button', 'Wait');
      throw new Error('expected a judgement');
    }).toPass({ timeout: 120_000 });
  },

  async 'challenge-solved'(visitor) {
    await openCard(visitor, 'Challenges', '#/challenge/stop-progress');
    for (const replica of [1, 2]) {
      await visitor.press(`[data-replica="${replica}"]`);
      await visitor.press('[role=dialog] button', 'Crash');
      await visitor.see(`[data-replica="${replica}"][aria-label*="down"]`);
      await visitor.hear();
    }
    await visitor.press('button', 'Run to the end');
    await expectFocus(visitor, '[data-outcome=solved]');
  },

  async sandbox(visitor) {
    await go(visitor, '#/sandbox', '.sandbox [data-replica]');
    await visitor.press('.fault-tools button', 'Crash');
    await visitor.press('[data-replica="3"]');
    await visitor.see('[data-replica="3"][aria-label*="down"]');
    await visitor.press('.transport button', 'Play');
    const executedSlots = () =>
      visitor.evaluate(() =>
        quorumscope.store.getState().frame?.replicas.map(({ glyph }) => glyph?.executedSlot ?? 0),
      );
    await expect.poll(executedSlots).toEqual([1, 1, 1, 0]);
    await visitor.see('.board text');
    expect(await visitor.evaluate(baselineOfSpan)).toBe('central');
    await visitor.press('.side-head button', 'More');
    await visitor.press('.side-head button', 'Verdicts');
    await visitor.see('.side-body section, .side-body li');
    await visitor.press('button', 'Close the panel');
    await expect.poll(() => visitor.evaluate(() => quorumscope.store.getState().mode)).not.toBe('playing');
    await visitor.settle();
  },

  async story(visitor) {
    await go(visitor, '#/pbft/first-light?seed=3', '.sandbox [data-replica="3"]:not([aria-label*="down"])');
    await visitor.press('.hdr-pay');
    await visitor.see('.payment ~ .payment');
    await visitor.hear();
    await visitor.press('.fault-tools button', 'Crash');
    await visitor.press('[data-replica="0"]');
    await visitor.press('button', 'How does it end?');
    await visitor.see('.outcome-answer strong');
    await visitor.press('.story-point.is-future');
    await visitor.see('.fault-row ~ li [aria-current=step]');
    await visitor.hear();
    await visitor.press('.transport button', 'Skip ahead');
    await visitor.see('.fault-row ~ li ~ li [aria-current=step]');
    await visitor.hear();
  },

  async reasons(visitor) {
    await go(visitor, '#/pbft/first-light', '.sandbox [data-replica="3"]:not([aria-label*="down"])');
    for (let count = 0; count < 3; count += 1) await deliver(visitor);
    await visitor.press('[data-replica="1"]');
    await visitor.see('.stage [role=img][aria-label*="COMMIT"]');
    await closeDialog(visitor);
    await visitor.press('#algorithm-button');
    await visitor.press('[data-line="pbft/committed"] .listing-jump');
    await visitor.see('[data-line="pbft/committed"][data-mark=used]');
    await visitor.press('button', 'Close the algorithm');
  },

  async liar(visitor) {
    await go(visitor, '#/pbft/first-light?seed=2', '.sandbox [data-replica]');
    await visitor.press('.fault-tools button', 'Lie');
    await visitor.press('[data-replica="0"]');
    await visitor.see('[data-replica="0"][aria-label*="liar"]');
    await deliver(visitor);
    await visitor.press('[aria-label="To R1"] .choice-option:last-child input');
    await visitor.see('[aria-label="To R1"] .choice-option:last-child :checked');
  },

  async importer(visitor) {
    await go(visitor, '#/teach', '.card');
    await visitor.act('picking a file', () => visitor.evaluate(pickFile, STATEMENT));
    await visitor.see('dialog.match');
    await visitor.use('dialog.match select:has([value=USD])');
    await visitor.use('dialog.match select:has([value=plus-is-in])');
    await visitor.see('.match-meaning li');
    await visitor.hear();
  },

  async menu(visitor) {
    await openCard(visitor, 'Teach', '#/assign');
    await visitor.press('.top-bar button', 'Menu');
    await visitor.press('[role=dialog] button', 'Share');
    await visitor.see('.menu-share');
  },

  async search(visitor) {
    await visitor.press('.top-bar button', 'Search');
    await visitor.see('dialog [role=option]');
    await visitor.key('Enter');
    await expectFocus(visitor, 'h1');
    await go(visitor, '#/terms/quorum', '.terms');
    await expectFocus(visitor, '.terms [aria-current]');
  },

  async practice(visitor) {
    await go(visitor, '#/practice/pbft/leader?seed=1', '.course-answers');
    await visitor.press('.course-answers button');
    await visitor.press(MAIN_BUTTON, 'Check');
    await visitor.see('.practice-feedback *');
    await visitor.hear();
    // WebKit would count a second click here as a double click, which practice ignores.
    await visitor.key('Enter');
    await visitor.see('.practice-feedback:empty');
  },

  async quorums(visitor) {
    await go(visitor, '#/figure/quorums', '.fig-outcome');
    await visitor.use('.screen [type=range]');
    await visitor.hear();
    await expect.poll(() => visitor.evaluate(() => location.hash)).toContain('n=');
  },

  async quiz(visitor) {
    await go(visitor, '#/teach/quiz', '.teach-field');
    await visitor.use('.screen select');
    // Without a seed, the questions would differ each time.
    await visitor.press('input[id$=seed]');
    await visitor.key('7');
    await visitor.press('button', 'Generate');
    await visitor.press('summary', 'Show the answer');
  },

  async editor(visitor) {
    await go(visitor, '#/write', '.screen h1');
    await visitor.press('a[href*=example]');
    await expectFocus(visitor, 'h1.visually-hidden');
    await visitor.press('.write-file [aria-haspopup]');
    await visitor.see('[role=dialog]');
  },

  async proof(visitor) {
    await go(visitor, '#/proof/pbft', '[data-lemma]');
    await visitor.press('[data-lemma=one-vote] button');
    await visitor.press('button', 'Change the rules');
    await visitor.press('[data-rule=no-commit-phase]');
    await visitor.see('[data-fatal=true]');
    await visitor.hear();
    await visitor.press('[data-fatal=true]');
    await visitor.see('dialog [data-replica]');
    await visitor.press('dialog button', 'Back to the proof');
  },

  async workshop(visitor) {
    await go(visitor, '#/workshop/2', 'main.workshop[data-status=failed]');
    // The line comes from a stack trace, which each browser writes differently.
    await expect
      .poll(() => visitor.texts('.is-fatal, .is-symptom'))
      .toEqual([expect.stringContaining('me.decide')]);
    await visitor.press('button', 'Show this step');
    await visitor.see('.code-result');
    await visitor.press('[role=tab]', 'Hints');
    await expect(async () => {
      if ((await visitor.texts('[role=tabpanel] .code-editor')).length > 0) return;
      await visitor.press('[role=tabpanel] button');
      throw new Error('expected the solution');
    }).toPass({ timeout: 120_000 });
    await visitor.press('button', 'Put it in the editor');
    await visitor.press('button', 'Attack it');
    await visitor.see('main.workshop[data-status=passed]');
  },

  async situation(visitor) {
    await go(visitor, '#/situation', 'main[aria-busy=false] [data-answer=yes]');
    await visitor.press('.situation-answers button', 'Watch it happen');
    await visitor.see('dialog [data-replica]');
    await visitor.press('dialog button', 'Back to the situation');
    await visitor.press('button', 'Examples');
    await visitor.press('.situation-menu button:last-child');
    await visitor.see('main[aria-busy=false] [data-answer=no]:first-child');
    await visitor.hear();
    await tryControls(visitor, '.situation-editor table', 'select, button', 2);
    await visitor.settle();
  },

  ...Object.fromEntries(
    labs.map(({ id }): [string, Step] => [`lab-${id}`, (visitor) => openLab(visitor, id)]),
  ),

  async 'attack-table'(visitor) {
    await go(visitor, '#/attack', '.attack-table');
    await visitor.press('.attack-table [data-kind=decision]');
    await visitor.see('.attack-table [aria-current=step]');
    await visitor.hear();
  },

  async manual(visitor) {
    await go(visitor, '#/manual', '.screen nav a');
    await visitor.press('.manual-groups summary');
    await visitor.press('.manual-groups a');
    await expectFocus(visitor, 'h1');
    await visitor.press('.manual-headings a');
    await expectFocus(visitor, 'h2');
  },

  async lecture(visitor) {
    await go(visitor, '#/lesson/crash-lie-fork?present=1', '.is-lecture [data-replica]');
    await visitor.key('ArrowRight');
    await visitor.hear();
    await visitor.key('Escape');
    await visitor.see('main.course:not(.is-lecture)');
  },

  async speaker(visitor) {
    await go(visitor, '#/lesson/crash-lie-fork/4?present=1', '.is-lecture [data-replica]');
    await visitor.press('button', 'Speaker');
    await visitor.inPopup(async () => {
      await visitor.press('.course-answers button', 'The followers');
      await visitor.see('.course-answers [aria-pressed=true]');
      await visitor.press('footer .primary');
      await visitor.see('.course-feedback[data-right]');
      await visitor.hear();
    });
    await visitor.see('.course-feedback[data-right=false]');
    await visitor.key('Escape');
  },

  async deck(visitor) {
    await go(visitor, '#/deck', '.deck-strip');
    await visitor.press('.deck-strip button', 'Add this moment');
    await visitor.see('.deck-slides [aria-current=true]');
    await visitor.hear();
    await visitor.press('.deck-strip button', 'Present');
    await visitor.see('.is-lecture [data-replica]');
    await visitor.press('.deck-bar button', 'Stop');
    await visitor.press('.deck-strip button', 'Close the deck');
  },

  async handout(visitor) {
    await go(visitor, '#/lesson/only-once?handout=1', '.handout-step');
    await visitor.press('.handout a', 'Open the lesson');
    await visitor.see('main.course [data-replica]');
  },

  async 'own-course'(visitor) {
    await go(
      visitor,
      hashOfFile('# My course\nsays: It has one lesson.\n=== lesson: election'),
      '.own-course',
    );
    await visitor.press('.own-course a.primary');
    await visitor.see('main.course [data-replica]');
    await expectFocus(visitor, 'h1');
  },

  async collateral(visitor) {
    await go(visitor, '#/market?fault=liars', '.day-books');
    await visitor.press('a', 'Proof of collateral');
    await visitor.see('[data-check=bank]');
    await tryControls(visitor, '.collateral', '[type=radio]', 1);
    await visitor.hear();
  },

  ...Object.fromEntries(
    SCREENS.split(/\s+/).map((path): [string, Step] => [
      `screen-${path.replaceAll(/\W/g, '-')}`,
      async (visitor) => {
        await go(visitor, `#/${path}`, '.screen h1');
        await tryControls(visitor);
      },
    ]),
  ),
};

async function tryControls(
  visitor: Visitor,
  within = '.screen',
  kinds = CONTROLS,
  max = MAX_CONTROLS,
): Promise<void> {
  for (let count = 0; count < max; count += 1) {
    const name = await visitor.evaluate(markNextControl, `${within} :is(${kinds})`);
    if (name === null) return;
    await visitor.use(`[data-used="${name}"]`);
  }
}

/**
 * Runs in the page. It gives the next control a name in `data-used`, and returns that. It leaves out the
 * controls that open a dialog of the browser, or another screen.
 */
function markNextControl(selector: string): string | null {
  const reachable = document.querySelector(':modal, [role=dialog]') ?? document;
  const control = [...reachable.querySelectorAll<HTMLElement>(selector)].find(
    (element) =>
      element.checkVisibility({ visibilityProperty: true }) &&
      !element.matches(':disabled, :checked, [aria-disabled=true], [data-used]') &&
      !/copy|download|save|print|open|choose|file|zip|csv|scorm|sandbox/i.test(element.textContent),
  );
  if (control === undefined) return null;
  const label = control.ariaLabel ?? (control.closest('label') ?? control).textContent;
  const number = document.querySelectorAll('[data-used]').length + 1;
  control.dataset.used = `${number} ${label.replaceAll(/\W+/g, ' ').slice(0, 30)}`;
  return control.dataset.used;
}

/** Waits for the lab's conclusion, and replays its run if it shows one. */
async function openLab(visitor: Visitor, id: string): Promise<void> {
  await openCard(visitor, 'Labs', `#/${id}`);
  await visitor.see('.lab-conclusion');
  await visitor.settle();
  // With fewer liars there is no attack, so the search would use its whole budget.
  if (id === 'attack') await go(visitor, '#/attack?seconds=5', '.lab-conclusion');
  await tryControls(visitor, '.lab-first', 'select, [type=radio]', 1);
  // The comparison has a clock of its own.
  const buttons = id === 'compare' ? [] : await visitor.texts('button');
  if (!buttons.some((text) => text.startsWith('Deliver'))) return;
  await visitor.evaluate(watchPlayhead);
  await visitor.press('button', 'Replay');
  await visitor.see('body[data-moved]');
}

/** Runs in the page. A short replay may be back at its end before a slow visitor looks. */
function watchPlayhead(): void {
  delete document.body.dataset.moved;
  const stop = quorumscope.player.store.subscribe((state, before) => {
    if (state.frame?.cursor === before.frame?.cursor) return;
    document.body.dataset.moved = '';
    stop();
  });
}

/** Presses the main button, and waits for other words. It first answers a task. */
async function pressOn(visitor: Visitor): Promise<void> {
  const words = () => visitor.texts(`.course-caption[data-has-more=false], ${MAIN_BUTTON}`);
  if ((await visitor.texts(`${MAIN_BUTTON}[aria-disabled=true]`)).length > 0) {
    if ((await visitor.texts('.task-help')).length > 0) await visitor.press('.task-help');
    const answers = await visitor.texts('.course-answers > button');
    const answer = answers.find((text) => SOLUTIONS.test(text)) ?? answers[0];
    if (answer !== undefined) await visitor.press('.course-answers button', answer.trim());
  }
  await visitor.see(`${MAIN_BUTTON}:not([aria-disabled=true])`);
  const before = await words();
  await visitor.press(MAIN_BUTTON);
  await expect.poll(words).not.toEqual(before);
}

async function go(visitor: Visitor, hash: string, shown: string): Promise<void> {
  await visitor.act(hash, () => visitor.evaluate((address) => location.assign(address), hash));
  await visitor.see(shown);
  await visitor.settle();
}

async function openCard(visitor: Visitor, navPage: string, hash: string): Promise<void> {
  await visitor.press('.top-bar a', navPage);
  await visitor.press(`a.card[href^="${hash}"]`);
  await visitor.see(`.screen:not([data-screen=${navPage.toLowerCase()}])`);
  await expectFocus(visitor, 'h1');
}

export async function expectFocus(visitor: Visitor, selector: string): Promise<void> {
  const hasFocus = () => visitor.evaluate((wanted) => document.activeElement.matches(wanted), selector);
  await expect.poll(hasFocus, `the focus is on ${selector}`).toBe(true);
}

async function deliver(visitor: Visitor): Promise<void> {
  const cursor = () => visitor.evaluate(() => quorumscope.store.getState().landed?.cursor);
  const before = await cursor();
  await visitor.press('.transport button', 'Deliver');
  await expect.poll(cursor).not.toBe(before);
  await visitor.hear();
}

/** Runs in the page. It stands in for the browser's own dialog, which no driver can operate. */
function pickFile(text: string): void {
  const picked = new DataTransfer();
  picked.items.add(new File([text], 'statement.csv'));
  const field = document.querySelector<HTMLInputElement>('.top-bar [type=file]');
  field.files = picked.files;
  field.dispatchEvent(new Event('change', { bubbles: true }));
}

function cursorOf(visitor: Visitor): Promise<number> {
  return visitor.evaluate(() => quorumscope.player.store.getState().frame?.cursor ?? 0);
}

/**
 * Runs in the page. It compares the pictures on the ring's canvas since the last click, and writes its
 * finding into `data-motion`: `moves`, or `rests` after many equal ones.
 */
function watchPictures(min: string): void {
  const [seen, { dataset }] = [new Set<string | undefined>(), document.body];
  let unchanged = 0;
  document.addEventListener('click', () => {
    seen.clear();
    if (dataset.motion === 'rests') delete dataset.motion;
  });
  const look = (): void => {
    const picture = document.querySelector<HTMLCanvasElement>('.picture-ring canvas')?.toDataURL();
    unchanged = seen.has(picture) ? unchanged + 1 : 0;
    if (seen.add(picture).size >= Number(min)) dataset.motion = 'moves';
    else setTimeout(() => requestAnimationFrame(look), 100);
    if (unchanged > 40) dataset.motion = 'rests';
  };
  look();
}

/** Runs in the page. In WebKit a span of text does not inherit its baseline (WebKit bug 297455). */
function baselineOfSpan(): string {
  const span = document.createElementNS('http://www.w3.org/2000/svg', 'tspan');
  document.querySelector('.board text')?.append(span);
  return getComputedStyle(span).dominantBaseline;
}
