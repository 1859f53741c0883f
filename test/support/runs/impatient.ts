/** A PBFT whose bound on progress leaves no time to replace a leader, and a run that shows it. */
import { loaded } from '../../../src/assembly/loaded.ts';
import { builtIn, register } from '../../../src/assembly/protocols.ts';

export const impatient = { ...builtIn.pbft, progressBound: () => 600_000 };

export const tooLate = {
  version: 1,
  id: 'too-late',
  protocol: { id: 'pbft', replicas: 4 },
  workload: { count: 1 },
  commands: [{ atMs: 0, do: 'crash', replica: 0 }],
};

/** Passes it off as the built-in protocol. `register([])` undoes that. */
export function plantOwnMistake(): void {
  register([impatient]);
  loaded.customIds = [];
}
