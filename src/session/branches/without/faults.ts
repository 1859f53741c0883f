/** The faults of a run that can be left out: those in its commands, and those in its scenario's settings. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { type Scenario, toMicroseconds } from '../../../core/scenario/types.ts';
import type { ListedFault } from '../../frames/way.ts';
import type { PageRun } from '../../run/page-run.ts';
import { commandCursor } from '../carried.ts';
import { faultName } from '../text/fault-names.ts';
import { findFaults, readScript, type ScriptFault } from './script-faults.ts';
import { listSettingFaults } from './setting-faults.ts';

export interface RunFault extends ListedFault {
  /** Stays the same when the user adds or undoes other faults. */
  readonly key: string;
  /** Its commands, which are members of the script that was passed. A setting has a sentence instead. */
  readonly source: ScriptFault | string;
  /** The scenario and all commands as they are without this fault. */
  remove(): { readonly scenario: Scenario; readonly script: readonly SingleCommand[] };
}

/** Settings come first, and the other faults follow in order of time. */
export function listFaults(
  run: PageRun,
  script: readonly SingleCommand[] = readScript(run.session),
): readonly RunFault[] {
  const { scenario } = run.session;
  const settings = listSettingFaults(scenario).map((setting) => ({
    id: setting.id,
    name: setting.name,
    at: null,
    key: setting.id,
    source: setting.sentence,
    remove: () => ({ scenario: setting.removeFrom(scenario), script }),
  }));
  const keys: string[] = [];
  const scripted = findFaults(script).map((fault, index) => {
    // A later action at the start can move this one before the first event, which takes away its `after`.
    const { after: _after, ...first } = fault.causes[0];
    const key = JSON.stringify(first);
    keys.push(key);
    return {
      id: String(index + 1),
      name: faultName(fault.causes, typeOfMessage(run, fault.causes[0])),
      at: toMicroseconds(first.atMs),
      key: `${key} ${keys.filter((other) => other === key).length}`,
      source: fault,
      remove: () => ({ scenario, script: removeFault(script, fault) }),
    };
  });
  return [...settings, ...scripted];
}

/** Null if the command is about no message, or if the run has not reached it yet. */
function typeOfMessage(run: PageRun, command: SingleCommand): string | null {
  if (!('message' in command) || typeof command.message !== 'string') return null;
  const cursor = Math.min(run.length, commandCursor(run, command));
  const envelope = run.recording.pictureAt(cursor).flights.get(command.message);
  return envelope === undefined ? null : run.assembly.manifest.summary(envelope.message).type;
}

function removeFault(
  script: readonly SingleCommand[],
  { causes, dependents }: ScriptFault,
): readonly SingleCommand[] {
  const removed = new Set([...causes, ...dependents]);
  const kept = script.filter((command) => !removed.has(command));
  const [first] = causes;
  return first.do === 'behave' ? kept.map((command) => withoutFellow(command, first.replica)) : kept;
}

/** A liar that has lost a fellow treats it like any honest replica, and puts it on the smaller side. */
export function withoutFellow(command: SingleCommand, fellow: ReplicaId): SingleCommand {
  if (command.do !== 'behave') return command;
  const { with: fellows, ...lie } = command;
  if (!Array.isArray(fellows) || !fellows.includes(fellow)) return command;
  const others = fellows.filter((id) => id !== fellow);
  const { a, b } = command;
  const hasSides = Array.isArray(a) && Array.isArray(b) && ![...a, ...b].includes(fellow);
  const side = hasSides && (a.length <= b.length ? { a: [...a, fellow] } : { b: [...b, fellow] });
  return { ...lie, with: others, ...side };
}
