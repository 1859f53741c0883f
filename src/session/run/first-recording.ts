/** Makes what the recording of a run needs from the run's parts. */
import { type Assembly, isRefusal } from '../../assembly/assemble.ts';
import { isRead, readAccount } from '../../core/kernel/reads.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { firstPicture } from '../frames/picture.ts';
import type { EventReaders } from '../history/recorded-range.ts';
import { Recording, type ReplayHooks } from '../history/recording.ts';
import { RunLog } from '../history/run-log.ts';
import { createAgain, createCheckpoint } from '../history/simulate-again.ts';
import type { RetentionLimits } from '../limits.ts';
import { clientsShown } from './inputs.ts';

export function remakingOf(
  assembly: Assembly,
  commands: readonly ScenarioCommand[],
  keeping: RetentionLimits,
): ReplayHooks {
  const { application, host, engine } = assembly;
  const reading: EventReaders = {
    isRefusal: (receipt) => isRefusal(application, receipt),
    accountOf: (operation) =>
      isRead(operation) ? readAccount(operation) : application.readOperation(operation)?.account,
    stepAgain: (before, event) => host.stepAgain(before, event),
  };
  const simulateAgain = createAgain(assembly, commands, reading, keeping.eventsPerCheckpoint);
  return {
    ...reading,
    keeping,
    clients: clientsShown(assembly),
    simulateAgain,
    traceHash: () => engine.traceHash,
  };
}

export function firstRecording(
  assembly: Assembly,
  remaking: ReplayHooks,
  valueNames?: readonly string[],
): Recording {
  const { plan, manifest, engine } = assembly;
  const cut = plan.network.links
    .filter((link) => link.cut === true)
    .map(({ from, to }) => [from, to] as const);
  const links = plan.network.links.filter(
    ({ delay, lossRate, duplicateRate }) => (delay ?? lossRate ?? duplicateRate) !== undefined,
  );
  const log = new RunLog(manifest, plan.replicas, valueNames, plan.network.requestBytes);
  log.verdicts.begin(engine.state.monitor);
  const picture = firstPicture(plan.replicas, cut, links);
  return Recording.begin(log, createCheckpoint(assembly, 0), picture, remaking);
}
