/** Computes each miner's share of the computing power. */
import type { StepFocus } from '../../../../../session/frames/step-focus.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';

/** A local view has no shares, because no miner knows those of the others. */
export function findPower({ run, cursor, viewer }: ScriptState): Pick<StepFocus, 'power'> {
  const { manifest, plan } = run.assembly;
  const { work } = manifest.cluster;
  if (work === undefined || viewer !== null) return {};
  const lies = run.recording
    .slice(0, cursor)
    .flatMap((event) => (event.kind === 'command' && event.refused === null ? event.command : []))
    .filter((command) => command.do === 'behave');
  const speeds = Array.from({ length: plan.replicas }, (_, id) => {
    const own = lies.filter(({ replica }) => replica === id);
    const first = own.findLastIndex(({ also }) => !also);
    const last = own.at(-1);
    return last ? work.speedOf(last, plan.replicas, own.slice(Math.max(0, first), -1)) : 1;
  });
  const total = speeds.reduce((sum, speed) => sum + speed, 0);
  return { power: speeds.map((speed) => speed / total) };
}
