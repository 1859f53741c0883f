/** All store actions that call the engine: open, restart, move, act, undo, branches. */

import type { EngineApi } from '../../../engine/engine.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import { beginsFault } from '../../../session/frames/action-kind.ts';
import type { Fault } from '../../../session/frames/fault-tools.ts';
import { WITHOUT_FAULT } from '../../../session/frames/way.ts';
import type { Moved, Problem } from '../../../session/open/call.ts';
import { actWords, adoptWords, keptWords } from '../../../session/open/text/acts.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import { correctedWords, stopWords } from '../../../session/playback/text/stops.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import { PlaybackController } from '../playback/playback-controller.ts';
import { selectChoices, selectWaitingChoices, sendsChoice } from '../state/choosing.ts';
import type { Dependencies } from '../state/dependencies.ts';
import { NO_FILTER } from '../state/filter.ts';
import { goalId, listGoals, moveTo } from '../state/goals.ts';
import { withStoryShown } from '../state/side.ts';
import {
  type ControlId,
  type MoveActions,
  type RunActions,
  selectCursor,
  type UiState,
  type UiStore,
  withLoopShown,
  withNotice,
} from '../state/state.ts';
import { INITIAL_TOOLS } from '../state/tools.ts';
import { applyChosenSide, finishTool, putUsedToolAway } from './fault-tool-actions.ts';

export function createSessionActions(dependencies: Dependencies, store: UiStore): MoveActions & RunActions {
  const controller = new PlaybackController(dependencies, store);
  return { ...moveActions(dependencies, store, controller), ...runActions(dependencies, store, controller) };
}

function moveActions({ engine }: Dependencies, store: UiStore, controller: PlaybackController): MoveActions {
  const { setState: set, getState: get } = store;
  let scrubGoal: PlayheadMove | null = null;
  // The picture of a loop would hide what a move does.
  const closeLoop = (): void => {
    if (get().cover === 'loop') set({ cover: null });
  };
  return {
    move: async (goal) => {
      closeLoop();
      putUsedToolAway(store);
      // The user may look for the right moment with a tool in hand.
      const isSeeking = goal.back || goal.kind === 'event';
      if (!isSeeking && !finishTool(store)) return false;
      const { choosing, actions } = get();
      const isAnswer = sendsChoice(goal) && selectWaitingChoices(get()).length > 0;
      // All choices of one moment are sent together, so the user sees each of them first.
      if (isAnswer && !choosing.isClosed && choosing.index + 1 < selectChoices(get()).length) {
        actions.showChoice(choosing.index + 1);
        return false;
      }
      if (isAnswer && choosing.play !== undefined && goal.kind === 'round') {
        controller.play({ sendsChoice: true });
        return true;
      }
      return controller.move(fromStart(goal, get().info?.start));
    },
    untilGoal: async (back) => {
      putUsedToolAway(store);
      const { goal, selection } = get();
      const wanted = moveTo(goal, back, selection);
      if (wanted !== null) return (back || finishTool(store)) && controller.move(wanted);
      const text = 'Select a replica first: press its number, or click it.';
      controller.calls.notify('transport', { tone: 'info', text });
      return false;
    },
    stopSearch: () => controller.stopLongWork(),
    jumpTo: (target, displayTime) => {
      putUsedToolAway(store);
      return controller.jump(
        'transport',
        () => engine.move(selectCursor(get()), { kind: 'event', target }),
        () => (displayTime === undefined ? {} : { displayTime }),
      );
    },
    scrubTo: (target, kind = 'event') => {
      putUsedToolAway(store);
      const waiting = scrubGoal !== null;
      let goal: PlayheadMove = { kind, target };
      scrubGoal = goal;
      if (waiting) return;
      let isAsked = false;
      const question = () => {
        isAsked = true;
        goal = scrubGoal ?? goal;
        scrubGoal = null;
        return engine.move(selectCursor(get()), goal);
      };
      // Between two events, the messages are shown part of the way along their links.
      const jumped = controller.jump('transport', question, (moved) => ({
        ...(goal.kind === 'time' && moved.stopped === null && { displayTime: goal.target ?? 0 }),
      }));
      void jumped.then(() => {
        // A jump that was left out has not taken its goal, which would block all later ones.
        if (!isAsked) scrubGoal = null;
      });
    },
    play: () => {
      closeLoop();
      if (finishTool(store)) controller.play();
    },
    pause: () => controller.pause(),
    setSpeed: (speed) => set({ speed }),
    walkDifference: async (back) =>
      (await controller.loadBeside())?.walk(back, (goal, spoken) =>
        controller.jump(
          'branches',
          () => engine.move(selectCursor(get()), goal),
          () => ({ spoken }),
        ),
      ) ?? false,
  };
}

/** The feed may list events before the start. Choosing one shows the picture of the start. */
function fromStart(goal: PlayheadMove, start = 0): PlayheadMove {
  return goal.kind === 'event' ? { ...goal, target: Math.max(start, goal.target ?? 0) } : goal;
}

function runActions(dependencies: Dependencies, store: UiStore, controller: PlaybackController): RunActions {
  const { engine } = dependencies;
  const { engineInParts } = controller;
  const { getState: get } = store;
  const again = async (words: string, of: 'undo' | 'redo'): Promise<boolean> => {
    const what = () => get().info?.[`${of}es`] ?? null;
    let told: string | null = null;
    store.setState({ activeTool: null });
    const done = await controller.jump(
      'undo',
      () => {
        // An earlier call, such as a switch of branches, may have changed the history since the press.
        told = what();
        return engineInParts[of]();
      },
      () => ({ spoken: `${words}: ${told}.` }),
    );
    // An empty history is not an error, so the notice is a hint that disappears by itself.
    const nothing = { tone: 'info', text: `Nothing is left to ${of}.` } as const;
    if (!done && what() === null) controller.calls.notify('undo', nothing);
    return done;
  };
  // Before the first run is open, a tool can only have been picked for that run.
  const putToolAway = (): void => {
    if (get().info !== null) store.setState({ activeTool: null });
  };
  const anew = (moved: Moved): Partial<UiState> => ({
    notices: noticesOnOpening(get(), moved),
    ...withoutLastRun(get(), moved.info),
    ...(moved.frame.loop && withLoopShown(get())),
  });
  const noteSideEffects = ({ sideEffects }: Moved): Partial<UiState> => ({
    notices: withNotice(get(), 'act', sideEffects ? { tone: 'info', text: sideEffects } : null),
  });
  const changeFault = (question: (cursor: number) => Promise<Moved | Problem>): Promise<boolean> =>
    controller.jump(
      'faults',
      () => question(selectCursor(get())),
      (moved) => ({
        ...noteSideEffects(moved),
        ...withStoryShown(get()),
        // The ids of messages and events may mean others now.
        selection: get().selection?.kind === 'replica' ? get().selection : null,
      }),
    );
  return {
    open: (source, cursor, viewer, keepsLetters) => {
      const question = async (inParts: EngineApi) =>
        seenBy(engine, viewer, await openWithEntry(inParts, store, source, cursor), keepsLetters);
      putToolAway();
      return controller.open(question, anew);
    },
    openFromHere: (source, cursor) => {
      putToolAway();
      return controller.open((inParts) => openAndRewind(inParts, store, source, cursor), anew);
    },
    restart: (changes, control = 'parameters') => {
      putToolAway();
      return controller.jump(control, async () => engine.restart(await changes, selectCursor(get())), anew);
    },
    intervene: (intervention, control) => get().actions.interveneAll([intervention], control),
    interveneAll: (parts, control = 'faults') => {
      applyChosenSide(store);
      return act(store, controller, parts, control);
    },
    applyFault: (fault, control = 'faults') => {
      const isPartition = 'commands' in fault && fault.commands.some((command) => command.do === 'partition');
      if (!isPartition) applyChosenSide(store);
      return act(store, controller, [fault], control);
    },
    editFault: (edit) => changeFault((cursor) => engineInParts.editFault(cursor, edit)),
    applyGesture: (gesture) => {
      // The tool stays in hand, and Deliver need not ask whether it has a target.
      const { activeTool } = get();
      if (activeTool !== null) store.setState({ activeTool: { ...activeTool, isUsed: true } });
      return changeFault((cursor) => engineInParts.applyGesture(cursor, gesture));
    },
    removeFault: (key) => changeFault((cursor) => engineInParts.removeFault(cursor, key)),
    followCorruption: () => {
      applyChosenSide(store);
      putToolAway();
      return controller.jump('faults', () => engine.followCorruption(selectCursor(get())), noteSideEffects);
    },
    choose: (answer) =>
      controller.jump('faults', () => engine.choose(selectCursor(get()), answer), noteSideEffects),
    stopLying: (liar) =>
      controller.jump('faults', () => engine.stopLying(selectCursor(get()), liar), noteSideEffects),
    addLiar: (liar, added) => changeFault((cursor) => engineInParts.addLiar(cursor, liar, added)),
    undo: () => again('Undone', 'undo'),
    redo: () => again('Done again', 'redo'),
    switchBranch: (id) =>
      controller.jump(
        'branches',
        () => engine.switchBranch(id, selectCursor(get())),
        (moved) => ({
          ...controller.beside?.swap(id),
          selection: null,
          ...(!moved.info.protocol.tellsChanges && get().cover === 'change' && { cover: null }),
        }),
      ),
    standBeside: async (id) => (await controller.loadBeside())?.showBranch(id),
    async compareWithout(fault, stays = false) {
      const isReady = await controller.jump('branches', () =>
        engineInParts.leaveOutFault(selectCursor(get()), fault),
      );
      const beside = isReady ? await controller.loadBeside() : undefined;
      if (beside === undefined) return false;
      await beside.showBranch(WITHOUT_FAULT);
      if (!stays && beside.isBeforeFirstDifference()) await get().actions.walkDifference(false);
      return true;
    },
    async compareProtocol(protocol) {
      const kept = await controller.jump('scenario', () =>
        controller.loadBeside().then(() => engineInParts.keepProtocol(selectCursor(get()), protocol)),
      );
      const other = get().info?.branches.at(-1);
      if (kept && other !== undefined) await controller.beside?.showBranch(other.id);
      return kept;
    },
    setLocalViewBeside: async (viewer) => (await controller.loadBeside())?.showLocalView(viewer),
    openMinimal: () => openMinimal(dependencies, store, controller),
  };
}

/** The controls whose notices are about the page or a file, and not about the open run. */
const OUTLASTS_RUN: readonly string[] = [
  'own',
  'page',
  'files',
  'unopened',
  'progress',
] satisfies ControlId[];

/** Replaces the notices about the run that was open before. */
function noticesOnOpening({ notices }: UiState, { corrected, nameWarnings = [] }: Moved): UiState['notices'] {
  const others = Object.entries(notices).filter(([control]) => OUTLASTS_RUN.includes(control));
  return {
    ...Object.fromEntries(others),
    ...(corrected && { edition: { tone: 'info', text: correctedWords(corrected) } }),
    ...(nameWarnings.length > 0 && { names: { tone: 'info', text: nameWarnings.join(' ') } }),
  };
}

/**
 * The store gets the scenario's entry of the catalogue first, because the run's address is written at once.
 */
async function openWithEntry(
  engine: EngineApi,
  store: UiStore,
  source: SessionSource,
  cursor: number | undefined,
): Promise<Moved | Problem> {
  const moved = await engine.open(source, 'workers', cursor);
  if ('problem' in moved || source.kind === 'checked') return moved;
  const { id } = moved.info.scenario;
  const entry = store.getState().catalogue.some((known) => known.id === id) ? null : await engine.entry(id);
  if (entry !== null) store.setState(({ catalogue }) => ({ catalogue: [...catalogue, entry] }));
  return moved;
}

/** The run opens at its goal first, because a move into unseen events would wait at a liar's choices. */
async function openAndRewind(
  engine: EngineApi,
  store: UiStore,
  source: SessionSource,
  goal: number,
): Promise<Moved | Problem> {
  const { info } = store.getState();
  const here = selectCursor(store.getState());
  const past = info !== null && here < goal ? await engine.traceHash(here) : null;
  const moved = await openWithEntry(engine, store, source, goal);
  if ('problem' in moved || past === null) return moved;
  // The first requests of two clusters may be equal.
  const isSameCluster = moved.info.protocol.id === info?.protocol.id && moved.info.replicas === info.replicas;
  if (!isSameCluster || past !== (await engine.traceHash(here))) return moved;
  return { ...moved, ...(await engine.move(moved.frame.cursor, { kind: 'event', target: here })) };
}

/** The same moment as a replica knows it. */
async function seenBy(
  engine: EngineApi,
  viewer: number | undefined,
  moved: Moved | Problem,
  keepsLetters?: boolean,
) {
  if (viewer === undefined || 'problem' in moved) return moved;
  const target = moved.frame.cursor;
  const seen = await engine.setLocalView(viewer, target, keepsLetters);
  return 'problem' in seen ? seen : engine.move(target, { kind: 'event', target });
}

/** Clears all that refers to replicas, slots, messages or a ledger that the new run may not have. */
function withoutLastRun(
  { side, cover, goal, activeTool, info: before }: UiState,
  info: Moved['info'],
): Partial<UiState> {
  return {
    selection: null,
    pinnedSlot: null,
    beside: null,
    filter: NO_FILTER,
    search: null,
    minimising: null,
    highlight: null,
    question: null,
    keepsPaying: false,
    restingTab: info.hasFaults.own ? 'story' : 'inside',
    // A class may want to predict the end of the new run.
    ...(info.scenario.id !== before?.scenario.id && { showsEnd: false }),
    // A tool that was picked in the sandbox while the run was loading is meant for the new run.
    activeTool: activeTool && !activeTool.task ? { tool: activeTool.tool, side: [] } : null,
    lieTarget: null,
    mailboxOf: null,
    side: side === 'compose' || side === 'evidence' ? null : side,
    cover: info.ledgerModules?.find((id) => id === cover) ?? null,
    goal: listGoals(info).some((other) => goalId(other) === goalId(goal)) ? goal : INITIAL_TOOLS.goal,
  };
}

function isNewFault(part: Intervention | Fault): boolean {
  if ('do' in part) return beginsFault(part);
  return 'tool' in part || part.commands.some(beginsFault);
}

const CLUSTER_CHANGED: Problem = {
  problem: 'The number of replicas changed just before this fault. Please enter it again.',
};

/** Carries out an act of one or several parts. Each is a call to the engine. */
async function act(
  { getState: get, setState: set }: UiStore,
  controller: PlaybackController,
  parts: readonly (Intervention | Fault)[],
  control: ControlId,
): Promise<boolean> {
  set({ activeTool: null });
  const { engineInParts } = controller;
  const { frame: before, info } = get();
  const known = new Set(info?.branches.map(({ id }) => id));
  for (const [index, part] of parts.entries()) {
    const question = async (): Promise<Moved | Problem> => {
      if ('do' in part) return engineInParts.intervene(selectCursor(get()), part, index > 0);
      // The commands were made for the replicas on screen, but a restart may have come first.
      const isOutdated = 'commands' in part && info !== null && info.replicas !== get().info?.replicas;
      return isOutdated ? CLUSTER_CHANGED : engineInParts.applyFault(selectCursor(get()), part);
    };
    const done = await controller.jump(control, question, ({ frame: after, info: now, sideEffects }) => {
      const kept = keptWords(now.branches, known);
      const hints = [sideEffects, before && actWords({ before, after }, kept)];
      const text = hints.filter(Boolean).join(' ');
      const notices = withNotice(get(), 'act', text === '' ? null : { tone: 'info', text });
      return { notices, ...(isNewFault(part) && withStoryShown(get())) };
    });
    if (!done) return false;
  }
  return true;
}

/**
 * Opens the minimal run as a branch of the open session, or switches to that branch if it exists. False if
 * there is no minimal run, or if it could not be opened; a notice then gives the reason.
 */
async function openMinimal(
  { engine }: Pick<Dependencies, 'engine'>,
  { getState: get }: UiStore,
  controller: PlaybackController,
): Promise<boolean> {
  const { minimising, info } = get();
  const cursor = selectCursor(get());
  const result = minimising?.result;
  if (minimising === null || result === null || result === undefined) return false;
  const { branch } = minimising;
  const isKept = branch !== null && info?.branches.some(({ id }) => id === branch) === true;
  const question = () =>
    isKept
      ? engine.switchBranch(branch, cursor)
      : engine.adopt(cursor, result.session, result.event + 1, adoptWords(result));
  return controller.jump('minimise', question, (moved) => ({
    minimising: { ...minimising, branch: moved.info.branches.find(({ current }) => current)?.id ?? null },
    selection: { kind: 'event', event: result.event },
    beside: null,
    spoken: `Open now: the minimal run. ${moved.stopped === null ? '' : stopWords(moved.stopped)}`.trim(),
  }));
}
