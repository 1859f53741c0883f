/**
 * A story about a rollup in which the visitor decides for one side. Every decision becomes a row, and the
 * ledger says what follows from it.
 */
import { ledgerModules } from '../../../assembly/ledger-modules.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { people, tickRow } from '../model/play/people.ts';
import { rollupPaceMs, rollupRun } from '../model/play/scenario.ts';
import {
  type Gains,
  isProved,
  opening,
  type RollupScript,
  type StoryRunner,
  startStory,
  stories,
} from '../model/play/scripts.ts';
import type { RollupChoice, RollupConclusion, RollupEvent, RollupSide, WrongAnswer } from '../text/rollup.ts';
import { type RollupLie, rollupLies, rollupStory } from '../text/stories.ts';
import { type Bisection, findBisection } from './bisection.ts';
import { eventOf, type FinalityTicks, reachedAfter } from './events.ts';
import { firstScene, type StoryScene, withScene } from './story-scenes.ts';

/** What the page shows between two decisions. */
export interface DecisionPoint {
  /** What happened since the last one. */
  readonly events: readonly RollupEvent[];
  /** Empty at the end. */
  readonly choices: readonly RollupChoice[];
  /** The stretches so far, from the whole batch to the present one. */
  readonly searches: readonly Bisection[];
  readonly reached: FinalityTicks;
  /** What the picture has shown so far. */
  readonly scenes: readonly StoryScene[];
  readonly end: End | null;
  /** Provers decide in this story, and no challenger. */
  readonly isProved: boolean;
}

export interface End extends Gains {
  readonly moral: RollupConclusion;
}

export interface RollupGame {
  readonly moment: DecisionPoint;
  choose(choice: RollupChoice): void;
  /** The same rows for replicas, and the time at which the story starts there, in microseconds. */
  runWith(protocol: string): ScenarioSource;
  readonly startsAt: number;
}

/** Signatures in the rows belong to the keys of this seed. */
const seed = 42;

/** The time that the challenger needs to execute a batch again. */
const checkingTicks = 6;

/** @param size payments of the batch that the story is about */
export function startGame(
  lie: RollupLie,
  side: RollupSide,
  size: number,
  story = storyOf(lie, side),
): RollupGame {
  const runner = startStory(createSimulated(seed), story, size, ledgerModules);
  const { localLedger, turns } = runner;
  const [start, firstTick] = [localLedger.rows.length, localLedger.view.tick];
  let row = turns.next().value;
  let moment: DecisionPoint = {
    events: [],
    choices: row ? choicesAt(row, runner, side) : [],
    searches: [],
    reached: row?.kind === 'batch' ? { receipt: 0 } : {},
    scenes: [firstScene(runner, story)],
    end: null,
    isProved: isProved(story),
  };
  const send = (instead?: OperationRow): void => {
    const before = findBisection(runner);
    row = turns.next(instead).value;
    const [sent, tick] = [localLedger.rows.at(-1), Number(localLedger.view.tick - firstTick)];
    const rollupEvent = sent ? eventOf(sent, before, story) : null;
    const scenes = withScene(moment.scenes, runner, story, rollupEvent);
    moment = {
      ...moment,
      events: withLater(moment.events, rollupEvent),
      searches: scenes.at(-1)?.searches ?? [],
      reached: reachedAfter(moment.reached, rollupEvent, tick),
      scenes,
    };
  };
  const lastKind = () => localLedger.rows.findLast((sent) => sent.row !== tickRow)?.row.kind;
  return {
    get moment() {
      return moment;
    },
    choose(choice) {
      if (!row) return;
      moment = { ...moment, events: [] };
      send(rowFor(choice, row, runner));
      const isPassed = ({ kind }: OperationRow) => choice === 'rest' && isInSearch(kind);
      while (row && (isPassed(row) || !isStop(row, lastKind(), side))) send();
      if (row?.kind === 'challenge' && row.about === 'root' && !isProved(story))
        for (let tick = 0; tick < checkingTicks; tick++) send(tickRow);
      const choices = row ? choicesAt(row, runner, side) : [];
      moment = { ...moment, choices, end: row ? null : endOf(runner, story, moment.searches) };
    },
    startsAt: start * rollupPaceMs * 1_000,
    runWith(protocol) {
      const title = `Rollup: ${rollupLies[lie].name.toLowerCase()}`;
      const about = { id: `rollup-${lie}`, title, story: rollupStory(lie, isProved(story)), seed, opening };
      return rollupRun({ ...about, rows: localLedger.rows.map((sent) => sent.row) }, protocol);
    },
  };
}

/** The choice of a challenger who makes no mistake. */
export function bestChoice({ choices: [first = 'next'] }: DecisionPoint): RollupChoice {
  return first === 'right' ? 'rest' : first;
}

/** Who plays the sequencer of a validium decides whether it shows the payments. */
function storyOf(lie: RollupLie, side: RollupSide): RollupScript {
  const told = stories[lie] ?? {};
  const story = told.steals ? { ...told, hasOneWrongStep: true } : told;
  return side === 'sequencer' && story.type === 'validium' ? { ...story, hidesData: 'until-asked' } : story;
}

/** Of several answers in a row, only the last one is told. */
function withLater(events: readonly RollupEvent[], rollupEvent: RollupEvent | null): readonly RollupEvent[] {
  if (rollupEvent === null) return events;
  const isNext = rollupEvent.did === 'halve' && events.at(-1)?.did === 'halve';
  return [...(isNext ? events.slice(0, -1) : events), rollupEvent];
}

function endOf({ gained }: StoryRunner, story: RollupScript, searches: readonly Bisection[]): End {
  const found = gained();
  const { sequencer, watcher, alice } = found.gains;
  if (isProved(story))
    return { ...found, moral: alice < 0n ? 'bribed' : sequencer < 0n ? 'unproved' : 'honest' };
  if (alice >= 0n) return { ...found, moral: sequencer < 0n ? 'caught' : 'powerless' };
  if (watcher === 0n) return { ...found, moral: 'unwatched' };
  const mistake =
    story.judge === 'outdated'
      ? undefined
      : searches.map(findMistake).find((wrongAnswer) => wrongAnswer !== null);
  return { ...found, moral: mistake ?? 'blind' };
}

/** Both sides agreed on the start of a stretch, and not on its end. The challenger may have been wrong. */
function findMistake({ low, high }: Bisection): WrongAnswer | null {
  if (low.sequencer !== low.watcher) return { answer: 'right', step: low.step };
  return high.sequencer === high.watcher ? { answer: 'wrong', step: high.step } : null;
}

/**
 * @param row the next one of the story
 * @param last the kind of the row before it, not counting ticks
 */
function isStop({ kind, account }: OperationRow, last: string | undefined, side: RollupSide): boolean {
  if (isInSearch(kind)) return account === people[side];
  // Many may be paid at once, and if one side's proof is refused, the other one's follows.
  if (['prove', 'claim', 'escape'].includes(kind)) return kind !== last;
  return ['batch', 'challenge', 'force', 'attest'].includes(kind);
}

/** True for rows that halve the stretch. */
function isInSearch(kind: string): boolean {
  return kind === 'halve' || kind === 'answer';
}

/** What the visitor can choose where the story stops. */
function choicesAt(row: OperationRow, runner: StoryRunner, side: RollupSide): readonly RollupChoice[] {
  const isMine = row.account === people[side];
  const search = findBisection(runner);
  switch (row.kind) {
    case 'batch':
      return [isMine ? 'post' : 'next'];
    case 'challenge':
      return isMine ? [row.about === 'data' ? 'demand' : 'challenge', 'trust'] : ['next'];
    case 'answer':
      return ['right', 'wrong', 'rest'];
    case 'halve':
      return ['books', search?.middle?.sequencer === search?.middle?.watcher ? 'invent' : 'admit', 'rest'];
    case 'escape':
      return ['leave'];
    case 'prove':
      return !search?.isOn ? ['show', 'hide'] : ['execute'];
    default:
      return ['next'];
  }
}

/** Undefined for what the story does anyway. */
function rowFor(choice: RollupChoice, row: OperationRow, runner: StoryRunner): OperationRow | undefined {
  const { participants } = runner;
  const middle = findBisection(runner)?.middle;
  switch (choice) {
    case 'trust':
      participants.isWatched = false;
      return tickRow;
    case 'hide':
      participants.poster = { ...participants.poster, hidesData: true };
      return tickRow;
    case 'right':
    case 'wrong':
      return { ...row, answer: choice };
    case 'admit':
      return { ...row, root: middle?.watcher ?? '' };
    case 'invent':
      return { ...row, root: [...(middle?.watcher ?? '')].reverse().join('') };
    default:
      return undefined;
  }
}
