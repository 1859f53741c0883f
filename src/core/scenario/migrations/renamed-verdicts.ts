/**
 * Verdicts that were renamed. A scenario keeps the old name, because the trace hash covers it. So a name from
 * a scenario is translated here before it is compared.
 */
const renamed: ReadonlyMap<string, string> = new Map([
  ['pbft/client-sound', 'client-sound'],
  ['streamlet/one-vote-per-epoch', 'no-equivocation'],
]);

/** The current name of a verdict. */
export function verdictName(name: string): string {
  return renamed.get(name.toLowerCase()) ?? name;
}
