/** Compares what the captions of a lesson say about balances and snapshots with what their pictures draw. */
import { createElement } from 'react';
import { vi } from 'vitest';
import { withoutStates } from '../../../src/app/board/board.tsx';
import { withBalances } from '../../../src/app/board/parts/balances.ts';
import { featureUis } from '../../../src/app/routes/features.ts';
import * as asking from '../../../src/app/store/hooks/use-ask.ts';
import type { LessonStep } from '../../../src/features/course/lessons/model/lesson.ts';
import type { PlayedStep, Shot } from '../../../src/features/course/lessons/model/played.ts';
import { listProse, PROSE_BLANK } from '../../../src/features/course/lessons/model/prose-lines.ts';
import { lessonCalls } from '../../../src/features/course/lessons/ui/calls.ts';
import { showsAccounts } from '../../../src/features/course/script/model/accounts.ts';
import { speaksOf } from '../../../src/session/frames/step-focus.ts';
import { shotsOf } from '../focus-gaps.ts';
import { patternOfProse } from '../lesson-blanks.ts';
import { coursePage } from './course.ts';
import { markup, textOf } from './render.ts';

interface GivenBalance {
  readonly shot: Shot;
  /** "account 1", "Alice", or the client that has read the balance. */
  readonly owner: string;
  /** What the caption has in place of the blank. */
  readonly amount: string;
}

const BALANCE = /(?:balance|cash|"[A-Z]{3}") (?:of|read by) (account \d+|c\d+|[A-Z][a-z]+)/g;

const FIGURES = Object.assign({}, ...[...featureUis.values()].map(({ figures }) => figures));

/** Every balance in a caption comes from a blank, which reads it or has a name from `let:`. */
export function listGivenBalances(
  steps: readonly LessonStep[],
  played: readonly PlayedStep[],
): GivenBalance[] {
  const definitions = new Map<string, string>();
  return steps.flatMap(({ section }, index) => {
    for (const { key, text } of section.lines.flatMap((line) => [line, ...line.lines]))
      if (key === 'let') definitions.set(text.split(' = ')[0], text);
    const ownersIn = (blank: string): string[] => {
      const phrase = blank.replace(
        /(?<=^\{|[-+*] )[a-z-]+(?=\}| [-+*|])/g,
        (name) => definitions.get(name) ?? name,
      );
      return [...phrase.matchAll(BALANCE)].map(([, owner]) => owner);
    };
    return [...new Set(listProse(section))].flatMap((text) =>
      shotsOf(played[index]).flatMap((shot) => {
        const amounts = patternOfProse(text).exec(shot.caption)?.slice(1) ?? [];
        const blanks = text.match(PROSE_BLANK);
        return amounts.flatMap((amount, at) =>
          ownersIn(blanks[at]).map((owner) => ({ shot, owner, amount })),
        );
      }),
    );
  });
}

export async function isOnPicture({ shot, owner, amount }: GivenBalance): Promise<boolean> {
  const page = await openShot(shot);
  if (shot.show in FIGURES) {
    // A lab may call an account by its role, such as "the seller".
    const words = (await readFigure(page, shot)).toLowerCase();
    return new RegExp(`\\b(${owner.toLowerCase()}|${amount} usd)\\b`).test(words);
  }
  const reader = page.store.getState().frame.clients.find(({ id }) => id === owner);
  return (await listAccounts(page, shot)).includes(reader ? `account ${reader.request.account}` : owner);
}

/** The slots after which the board marks a snapshot or a checkpoint. */
export async function listMarkedSlots(shot: Shot): Promise<number[]> {
  if (!['board', 'both'].includes(shot.show) || shot.focus?.unused.includes('snapshots')) return [];
  const { board } = (await openShot(shot)).store.getState().frame;
  return [...new Set(board.rows.flatMap(({ log }) => log?.stable || []))];
}

async function openShot({ session, to, viewer, keepsLetters }: Shot) {
  const page = coursePage();
  await page.actions.open({ kind: 'json', value: session }, to, viewer ?? undefined, keepsLetters);
  return page;
}

/** Those whose balances stand on the cards, the ring or the board. */
async function listAccounts({ engine, store }, { show, owners, to, focus }: Shot): Promise<string[]> {
  const name = ({ account }) => `account ${account}`;
  if (showsAccounts(show)) {
    const { replicas } = await lessonCalls(engine).lessonAccounts(to);
    return replicas.flatMap(({ balances }) => balances.map(name));
  }
  const { balances = [] } = owners ? await lessonCalls(engine).lessonRingAccounts(to) : {};
  if (owners && show === 'ring') return balances.flat().map(name);
  const { board } = store.getState().frame;
  if (show === 'ring') return speaksOf('balances', focus?.unused) ? [board.account] : [];
  if (show !== 'board' && show !== 'both') return [];
  const drawn = withoutStates(board, focus?.unused ?? []);
  if (drawn.kind === 'tree') return drawn.account === '' ? [] : drawn.accounts;
  const { account, rows } = withBalances(drawn, balances);
  return [account, ...rows.flatMap(({ end }) => end?.balances?.map(name) ?? [])];
}

/** Effects do not run without a browser, so the figure is drawn again until it has all that it asks for. */
async function readFigure({ engine, store }, { show, focus }: Shot): Promise<string> {
  const Figure = await FIGURES[show]();
  const answers = new Map();
  const unanswered = new Map();
  const spy = vi.spyOn(asking, 'useAsk').mockImplementation((key, ask) => {
    const question = `${key} ${ask}`;
    const loading = key !== null && !answers.has(question);
    if (loading) unanswered.set(question, ask);
    return { value: answers.get(question) ?? null, problem: null, loading, simulated: null };
  });
  const { frame, info } = store.getState();
  let html: string;
  do {
    for (const [question, ask] of unanswered) answers.set(question, await ask(engine, engine));
    unanswered.clear();
    html = await markup(createElement(Figure), { frame, info, focus });
  } while (unanswered.size > 0);
  spy.mockRestore();
  return textOf(html);
}
