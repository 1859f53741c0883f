/** The outer fence around graded code: Node's permission model, in a process without an environment. */

/** Node's flags for a process that may read only these paths, start only threads, and use no network. */
export function listPermissionFlags(readable: readonly string[]): string[] {
  return [
    '--permission',
    ...readable.map((path) => `--allow-fs-read=${path}`),
    '--allow-worker',
    '--no-warnings',
  ];
}

/** Throws unless this process runs under those flags. */
export function checkPermissions(): void {
  const { permission } = process;
  const isLimited =
    permission && !permission.has('fs.read', '/') && !permission.has('child') && !permission.has('net');
  if (!isLimited) throw new Error('Node did not limit the permissions');
}

export function describeMissingFence(reason: string): string {
  return `expected a fenced process for the code, found none (${reason}), so nothing was graded`;
}
