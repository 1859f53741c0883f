/** The address of a protocol's page. The first visit loads this file, so it knows only the folders' names. */

const ids = Object.keys(import.meta.glob('../../protocols/*/about.ts')).map((file) => file.split('/').at(-2));

/** `#/ID` is a protocol's page. `run=SCENARIO` plays that run there, and `part=rules` shows that part. */
const ADDRESS = /^#\/([^/?]+)\/?(?:\?(.*))?$/;
/** With one of these settings and none of its own, the address opens the first run in the sandbox. */
const SANDBOX_SETTINGS =
  'at slot select tab tool seat follow beside question why choice rests open edition seed'.split(' ');

export interface ProtocolPlace {
  readonly id: string;
  readonly run: string | undefined;
  readonly part: string | undefined;
}

/** Null for any other address. */
export function parseProtocolPlace(hash: string): ProtocolPlace | null {
  const [, id = '', text] = ADDRESS.exec(hash) ?? [];
  const query = new URLSearchParams(text);
  const run = query.get('run') ?? undefined;
  const part = query.get('part') ?? undefined;
  const isSandbox = (run ?? part) === undefined && SANDBOX_SETTINGS.some((name) => query.has(name));
  return ids.includes(id) && !isSandbox ? { id, run, part } : null;
}

export function protocolHash({ id, run, part }: ProtocolPlace): string {
  const query = new URLSearchParams({ ...(run && { run }), ...(part && { part }) });
  return `#/${id}?${query}`.replace(/\?$/, '');
}
