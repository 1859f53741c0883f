/** Judges the page's verdicts as the report does. It loads only when a verdict is violated. */
import type { Assembly } from '../../assembly/assemble.ts';
import { reportOwnMistake } from '../../assembly/own-mistake.ts';
import { reportGuarantees } from '../../core/run/guarantees.ts';
import type { PageVerdict } from './obstacle.ts';

export function markMistake(assembly: Assembly, found: readonly PageVerdict[]): readonly PageVerdict[] {
  // The monitor may be ahead of these verdicts, but it remembers the faults at each first violation.
  const judged = reportGuarantees(assembly.manifest, assembly.engine.state.monitor, found);
  const { verdicts, probableMistake } = reportOwnMistake(assembly, { ...judged, verdicts: found });
  return verdicts.map((verdict) =>
    verdict.property === probableMistake?.property ? { ...verdict, mistake: probableMistake.text } : verdict,
  );
}
