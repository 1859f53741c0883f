/**
 * Simulates the open run without one of its faults. The other actions are repeated one after the other, as a
 * user would repeat them. The result is no branch, so it leaves undo, links and saved sessions alone.
 */
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { CommandEvent } from '../../../core/kernel/trace.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type ScenarioCommand, toMicroseconds } from '../../../core/scenario/types.ts';
import { limits } from '../../limits.ts';
import type { RunWithout } from '../../open/branches.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { cursorAt } from '../../playback/moves.ts';
import { commandWords } from '../../run/command-words.ts';
import type { PageRun } from '../../run/page-run.ts';
import { isSameRun } from '../../run/session-data.ts';
import type { RunFault } from './faults.ts';
import { type Action, dependsOnRun, repeatAction } from './repeat-action.ts';

export async function simulateWithout(session: OpenSession, fault: RunFault): Promise<RunWithout> {
  const { run: open } = session;
  const { scenario, script } = fault.remove();
  // The scenario's commands are part of the script. An unchanged scenario lets both runs share their past.
  const bare = scenario.commands.length === 0 ? scenario : { ...scenario, commands: [] };
  const base = { ...open.session, scenario: bare, fromCatalogue: false, notes: [] };
  const begin = (interventions: readonly ScenarioCommand[], from: PageRun, at: TimeUs): Promise<PageRun> => {
    const shared = isSameRun(from.session, base) ? { run: from, cursor: cursorAt(from, at - 1) } : null;
    return session.begin({ ...base, interventions }, shared);
  };
  const faultAt = fault.at ?? 0;
  const earlier = script.filter(({ atMs }) => toMicroseconds(atMs) < faultAt);
  const leftOut: CommandEvent[] = [];
  let run = await begin(earlier, open, faultAt);
  for (const action of groupActions(script.slice(earlier.length))) {
    const at = toMicroseconds(action[0].atMs);
    const isAdapted = dependsOnRun(action) && (await reach(open, at, open)) && (await reach(run, at, open));
    const { commands, missing } = isAdapted
      ? repeatAction(action, open, run)
      : { commands: action, missing: [] };
    leftOut.push(...commandsAt(open, at).filter((event) => namesOneOf(event, missing)));
    run = await begin([...run.session.interventions, ...commands], run, at);
  }
  await reach(run, open.recording.log.commands.slice().at(-1)?.at ?? 0, open);
  const refused = run.recording.log.commands.slice().filter((event) => isNewlyRefused(event, open));
  return {
    key: fault.key,
    fault: { id: fault.id, name: fault.name, at: fault.at },
    plays: open.session,
    run,
    leftOut: [
      ...leftOut.map((event) => commandWords(open, event)),
      ...refused.map((event) => commandWords(run, event)),
    ],
  };
}

function groupActions(script: readonly SingleCommand[]): readonly Action[] {
  const places = groupBy(script, ({ atMs, after = 0 }) => `${atMs} ${after}`);
  return [...places.values()];
}

/** Simulates a run beyond an instant. False if that takes far more events than the open run has. */
async function reach(run: PageRun, at: TimeUs, open: PageRun): Promise<boolean> {
  const limit = open.length + limits.eventsToCompare;
  const isBeyond = (): boolean => run.assembly.engine.state.now > at;
  await run.extend(() => isBeyond() || run.length >= limit);
  return isBeyond() || run.ended !== null;
}

function commandsAt(run: PageRun, at: TimeUs): readonly CommandEvent[] {
  return run.recording.log.commands.slice().filter((event) => event.at === at);
}

function namesOneOf({ command }: CommandEvent, messages: readonly string[]): boolean {
  return affects(command, 'message') && messages.includes(command.message);
}

function isNewlyRefused({ at, command, refused }: CommandEvent, open: PageRun): boolean {
  if (refused === null) return false;
  return !commandsAt(open, at).some((event) => event.refused !== null && event.command.do === command.do);
}
