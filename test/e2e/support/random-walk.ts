/**
 * A visitor who presses the sandbox's controls at random, and types only values that they offer. So no error
 * message is earned. The walk remembers each session that it has made, and demands that the browser keeps it.
 */
import { expect, type Page } from '@playwright/test';
import type { SessionRecord } from '../../../src/app/storage/record.ts';
import { canonicalText } from '../../../src/core/kernel/crypto/canonical.ts';
import { drawAt, integerBetween, streamKey } from '../../../src/core/kernel/random.ts';
import { decodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { readLink } from '../../../src/core/scenario/links/link.ts';
import type { SessionFile } from '../../../src/core/scenario/types.ts';
import { keptSessions, sandboxRested } from './sessions.ts';

interface Walk {
  readonly page: Page;
  /** A whole number below `count`. */
  readonly draw: (count: number) => number;
  /** What was pressed, for the report of a failure. */
  readonly log: string[];
  /** The session at each entry of the browser's history, by its key. */
  readonly history: Map<string, string>;
  now: Seen;
}

interface Seen {
  readonly session: string;
  readonly run: string;
  /** True if it has acts, branches or changed settings. */
  readonly isMade: boolean;
  /** Without the place, which is written later. */
  readonly hash: string;
  /** The keys of the open entry of the browser's history, and of the one before. */
  readonly entry: string;
  readonly previous: string;
  readonly replicas: number;
  readonly hasLoad: boolean;
  readonly errors: readonly string[];
}

interface Control {
  readonly weight: number;
  /** True if it puts another session in the place of the open one. Otherwise it changes the open one. */
  readonly leaves?: true;
  /** Returns the session that must then be open, if the walk knows it. */
  readonly press: (walk: Walk) => Promise<unknown>;
}

const CONTROLS: Readonly<Record<string, Control>> = {
  deliver: { weight: 4, press: (walk) => pressAny(walk, '.transport-moves .primary') },
  move: { weight: 3, press: (walk) => pressAny(walk, '.transport-moves button:not(.playback-play)') },
  play: { weight: 1, press: playAndPause },
  sentence: { weight: 3, press: changeFault },
  tool: { weight: 5, press: faultTool },
  cure: { weight: 2, press: (walk) => pressAny(walk, '.cure, .fault-row > .button:last-child') },
  undo: { weight: 1, press: (walk) => pressAny(walk, '.transport-undo') },
  branch: {
    weight: 2,
    press: (walk) => pressAny(walk, 'button', 'Side by side with|Switch to'),
  },
  settings: { weight: 2, leaves: true, press: settings },
  protocol: { weight: 3, leaves: true, press: protocol },
  recent: { weight: 2, leaves: true, press: recent },
  browserBack: { weight: 2, leaves: true, press: browserBack },
  reload: { weight: 1, leaves: true, press: reload },
};

/** A part that has failed, a field that was refused, and a notice of a problem. */
const ERRORS = '.empty-state [role=alert], form .problem, .ctl-notice.problem';

const PROTOCOL = '[aria-label^="Protocol: "]';

const DECK = Object.entries(CONTROLS).flatMap((entry) =>
  Array.from({ length: entry[1].weight }, () => entry),
);

const WAYS_OUT = [leaveByLink, leaveBySearch];
const WAYS_BACK = [returnByLink, returnByBack, returnBySearch];

/** Chooses the control of a step, and gives its name. */
export type Plan = (walk: Walk, step: number) => readonly [string, Control];

export const anyControl: Plan = (walk) => pick(walk, DECK);

/** Each trip leaves the sandbox between two faults, and ends with a reload. The ways back take turns. */
export const trips: Plan = (_walk, step) => {
  const comeBack = WAYS_BACK[Math.floor(step / TRIP_STEPS) % WAYS_BACK.length];
  const press = async (walk: Walk) => {
    await pick(walk, WAYS_OUT)(walk);
    await until(walk, '[data-screen=sandbox]', false);
    return comeBack(walk);
  };
  const controls = {
    before: CONTROLS.tool,
    trip: { leaves: true, press },
    after: CONTROLS.tool,
    reload: CONTROLS.reload,
  };
  return Object.entries(controls)[step % TRIP_STEPS];
};

export const TRIP_STEPS = 4;

/**
 * Begins in an open sandbox.
 * @param log receives each press
 */
export async function randomWalk(
  page: Page,
  seed: number,
  plan: Plan,
  steps: number,
  log: string[],
): Promise<void> {
  let draws = 0;
  const draw = (count: number) => integerBetween(drawAt(streamKey(seed, 'walk'), draws++), 0, count - 1);
  const walk: Walk = { page, draw, log, history: new Map(), now: await look(page) };
  await until(walk, PROTOCOL);
  await deleteSessions(walk);
  log.length = 0;
  const made = new Set<string>();
  for (let step = 0; step < steps; step += 1) {
    const before = walk.now;
    walk.history.set(before.entry, before.session);
    const [name, { leaves, press }] = plan(walk, step);
    const wanted = await press(walk);
    const now = await waitForAnswer(walk, wanted);
    // Another protocol beside the run changes the open session too.
    if (!leaves || (name === 'protocol' && now.run === before.run)) made.delete(before.session);
    if (now.isMade) made.add(now.session);
    if (leaves || step === steps - 1)
      await expect
        .poll(() => lost(page, made), { message: 'lost sessions', intervals: [20, 100] })
        .toEqual([]);
  }
}

/** Waits until the page and its address have answered a press. */
async function waitForAnswer(walk: Walk, wanted: unknown): Promise<Seen> {
  const before = walk.now;
  await expect(async () => {
    walk.now = await look(walk.page);
    const { session, hash, errors } = walk.now;
    if (errors.length > 0) return;
    if (typeof wanted === 'string')
      expect(JSON.parse(session), 'the open session').toEqual(JSON.parse(wanted));
    if (session !== before.session) expect(hash, 'the address').not.toBe(before.hash);
    // An act of several parts is written to the address part by part.
    expect(countCommands(hash), 'the commands in the address').toBe(JSON.parse(session).commands.length);
  }).toPass({ intervals: [20, 100, 250], timeout: 60_000 });
  expect(walk.now.errors, 'error messages').toEqual([]);
  return walk.now;
}

function countCommands(hash: string): number {
  const { body } = readLink(hash);
  return body.kind === 'encoded' ? decodeLink(body.number, body.data).session.session.commands.length : 0;
}

async function lost(page: Page, made: ReadonlySet<string>): Promise<readonly string[]> {
  const kept = (await keptSessions(page)).map(({ file }) => comparable(JSON.parse(file)));
  return [...made].filter((session) => !kept.includes(session));
}

/** How far a branch was seen changes while it stands beside the open one. */
function comparable({ session: { branches = [], ...open } }: SessionFile): string {
  return canonicalText({ ...open, branches: branches.map(({ seen: _, ...branch }) => branch) });
}

async function look(page: Page): Promise<Seen> {
  await sandboxRested(page);
  const {
    file,
    branches = [],
    ...seen
  } = await page.evaluate((errors) => {
    const { info, notices } = quorumscope.store.getState();
    const problems = Object.entries(notices).filter(
      ([control, { tone }]) => tone === 'problem' || control === 'edition' || control === 'page',
    );
    const failed = document.querySelectorAll(errors);
    return {
      file: info?.session as SessionFile,
      branches: info?.savedBranches,
      replicas: info?.replicas ?? 1,
      hasLoad: info?.task === undefined,
      hash: location.hash.replace(/[?&](?!seed=|edition=)[^&]*/g, ''),
      entry: navigation.currentEntry?.key ?? '',
      previous: navigation.entries()[(navigation.currentEntry?.index ?? 0) - 1]?.key ?? '',
      errors: [
        ...problems.map(([, { text }]) => text),
        ...[...failed].map(({ textContent }) => textContent),
        ...(info?.ended?.kind === 'failed' ? [info.ended.error] : []),
      ],
    };
  }, ERRORS);
  const { scenario, seed, commands } = file.session;
  return {
    ...seen,
    session: comparable({ ...file, session: { ...file.session, ...(branches.length > 1 && { branches }) } }),
    run: canonicalText([scenario, seed]),
    isMade: commands.length > 0 || branches.length > 1 || typeof scenario !== 'string',
  };
}

function pick<Item>({ draw }: Walk, items: readonly Item[]): Item {
  return items[draw(items.length)] as Item;
}

/**
 * Presses one of these controls, if any can be pressed, and returns whether it did. It presses in the page,
 * because a pointer waits for several painted frames and makes a walk three times as long.
 * @param words what the control's text must begin with
 */
async function pressAny(
  walk: Walk,
  selector: string,
  words = '',
  index = walk.draw(720_720),
): Promise<boolean> {
  const label = await walk.page.evaluate(
    ([css, pattern, drawn]) => {
      const all = document.querySelectorAll<HTMLElement>(`:is(${css}):not([aria-disabled=true], :disabled)`);
      const controls = [...all].filter(
        (element) => element.checkVisibility() && element.textContent.trim().match(pattern),
      );
      const control = controls[drawn % controls.length];
      control?.click();
      return control?.textContent.trim().slice(0, 40);
    },
    [selector, `^(${words})`, index] as const,
  );
  if (label !== undefined) walk.log.push(`“${label}”`);
  return label !== undefined;
}

/**
 * Waits until a part is there, or gone. A menu or form stays if it shows an error; the next look reports it.
 */
async function until({ page }: Walk, selector: string, isThere = true): Promise<void> {
  await page.waitForFunction(
    ([css, wanted, errors]) => !!document.querySelector(css) === wanted || document.querySelector(errors),
    [selector, isThere, ERRORS] as const,
    { polling: 10 },
  );
}

async function playAndPause(walk: Walk): Promise<void> {
  await pressAny(walk, '.transport-moves .playback-play');
  await walk.page.evaluate(async () => void (await quorumscope.engine.frame(0)));
  // A run that rests has paused by itself.
  await pressAny(walk, '.transport-moves .playback-play', 'Pause');
  // Playing ends a moment later, and the next press would wait behind it. So does this move, which stays put.
  await walk.page.evaluate(async () => {
    const { actions } = quorumscope.store.getState();
    const cursor = quorumscope.store.getState().frame?.cursor ?? 0;
    await actions.move({ kind: 'event', target: cursor });
  });
}

/** Chooses another word in the sentence of some fault. */
async function changeFault(walk: Walk): Promise<void> {
  if (!(await pressAny(walk, '.fault-choice'))) return;
  await until(walk, '.fault-options');
  await pressAny(walk, '.fault-options .toggles button');
  if ((await walk.page.locator('.fault-options').count()) > 0) await walk.page.keyboard.press('Escape');
  await until(walk, '.fault-options', false);
}

/** Any tool on any target, also a wrong one. */
async function faultTool(walk: Walk): Promise<void> {
  if (!(await pressAny(walk, '.fault-tools [aria-pressed=false]'))) return;
  const target = await walk.page.evaluate(async (drawn) => {
    const { frame, actions } = quorumscope.store.getState();
    const targets = [
      ...frame.replicas.map(({ id }) => ({ kind: 'replica', replica: id })),
      ...frame.inFlight.slice(0, 2).map(({ id }) => ({ kind: 'message', id })),
    ];
    await actions.pickTarget(targets[drawn % targets.length]);
    return targets[drawn % targets.length];
  }, walk.draw(720_720));
  walk.log.push(JSON.stringify(target));
  if (!(await pressAny(walk, '.tool-hint button'))) await pressAny(walk, '.fault-tools button', 'Inspect');
}

const SETTINGS: readonly (readonly [label: string, values: readonly number[]])[] = [
  ['Replicas (n)', [4, 5, 7]],
  ['seed', [1, 7, 99]],
  ['Message delay, longest', [200, 400]],
  ['Number of requests', [1, 3, 20]],
];

async function settings(walk: Walk): Promise<void> {
  const [name, values] = pick(walk, walk.now.hasLoad ? SETTINGS : SETTINGS.slice(0, -1));
  const value = pick(walk, values);
  await pressAny(walk, '[aria-label^="Settings of the run"]');
  walk.log.push(`${name} = ${value}`);
  await walk.page.locator('.settings').getByRole('textbox', { name }).fill(String(value));
  await pressAny(walk, '.settings button', 'Start again');
  await until(walk, '.settings', false);
}

async function protocol(walk: Walk): Promise<void> {
  const others = '.hdr-protocols [role=menuitemradio][aria-checked=false]';
  await walk.page.locator(PROTOCOL).press('Enter');
  await until(walk, others);
  const isBeside = walk.draw(4) === 0 && (await pressAny(walk, '.hdr-protocols [role=menuitem]'));
  if (!isBeside) await pressAny(walk, others);
  await until(walk, '.hdr-protocols', false);
}

/** Opens the list of recent sessions, which first saves what is pending. */
async function listSessions(walk: Walk): Promise<readonly SessionRecord[]> {
  await pressAny(walk, '.top-menu');
  await until(walk, '.menu-list');
  await pressAny(walk, '.menu-list button', 'Recent sessions');
  await until(walk, '.menu-sessions');
  return keptSessions(walk.page);
}

async function recent(walk: Walk): Promise<string | null> {
  const kept = await listSessions(walk);
  const index = walk.draw(kept.length || 1);
  const record = kept[index];
  if (record === undefined) await pressAny(walk, '.top-menu');
  else await pressAny(walk, '.menu-sessions li > button:first-child', '', index);
  await until(walk, '.menu-sessions', false);
  return record === undefined ? null : comparable(JSON.parse(record.file));
}

/** The sessions of earlier walks would change what a seed does. */
async function deleteSessions(walk: Walk): Promise<void> {
  const { length } = await listSessions(walk);
  if (length > 1) walk.page.once('dialog', (question) => question.accept());
  await pressAny(walk, length > 1 ? '.menu-part > button' : '.menu-sessions [title=Delete]');
  await until(walk, '.menu-sessions li', false);
  await pressAny(walk, '.top-menu');
  await until(walk, '.menu-sessions', false);
}

async function browserBack({ page, history, now, log }: Walk): Promise<string | undefined> {
  const wanted = history.get(now.previous);
  if (wanted === undefined) return undefined;
  log.push('the browser’s Back');
  await page.goBack();
  return wanted;
}

async function leaveByLink(walk: Walk): Promise<void> {
  await pressAny(walk, 'nav[aria-label=Main] a', 'Learn|Challenges|Labs|Teach');
}

async function leaveBySearch(walk: Walk): Promise<void> {
  await search(walk, 'quorum', '#/terms/');
}

async function returnByLink(walk: Walk): Promise<string> {
  await pressAny(walk, 'nav[aria-label=Main] a', 'Sandbox');
  await until(walk, PROTOCOL);
  return walk.now.session;
}

async function returnByBack(walk: Walk): Promise<string> {
  walk.log.push('the browser’s Back');
  await walk.page.goBack();
  await until(walk, PROTOCOL);
  return walk.now.session;
}

/** Search opens another run. The page rewrites its address once it is open. */
async function returnBySearch(walk: Walk): Promise<void> {
  await search(walk, 'Metrics', 'tab=metrics');
  await walk.page.waitForURL(/open=inspector/, { waitUntil: 'commit' });
  await until(walk, PROTOCOL);
}

/** Follows the first result whose address has this part. */
async function search({ page, log }: Walk, words: string, part: string): Promise<void> {
  log.push(`search for “${words}”`);
  await page.getByRole('banner').getByRole('button', { name: 'Search' }).press('Enter');
  await page.getByRole('dialog').getByRole('combobox').fill(words);
  await page.locator(`[role=option][href*="${part}"]`).first().click();
}

async function reload(walk: Walk): Promise<string> {
  walk.log.push('reload');
  await walk.page.reload({ waitUntil: 'commit' });
  await until(walk, PROTOCOL);
  return walk.now.session;
}
