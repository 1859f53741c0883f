/** Lets a test of `grade --must` name only the demands that it is about. */

export function withOpenDemands(line: string): string {
  if (!line.includes('--must')) return line;
  const open = ['--solves', '--assumes', '--tolerates'].filter((flag) => !line.includes(flag));
  return line.replace('--must', [...open.map((flag) => `${flag} any`), '--must'].join(' '));
}
