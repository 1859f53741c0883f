/**
 * Reads and writes links. A scenario of the catalogue without added commands has a readable link such as
 * `#/protocol/scenario?edition=3&seed=7`. Any other session is compressed into `#3.<data>` (encoding.ts).
 * The rest of the query belongs to the page and says what it shows. Nothing here throws, whatever a link
 * contains.
 */
import { isUnnamedEdition, UNNAMED_EDITION } from '../migrations/unnamed-edition.ts';
import { LINK_LIMITS } from './limits.ts';

/** What a link asks to run. */
export type LinkBody =
  | {
      readonly kind: 'catalogue';
      readonly id: string;
      /** The protocol that the link names beside the scenario; null when it names none. */
      readonly protocol: string | null;
      /** Absent: the scenario's own. */
      readonly seed?: number;
      readonly edition: number;
    }
  /** A compressed session. `number` stands before the dot and says how it was compressed. */
  | { readonly kind: 'encoded'; readonly number: number; readonly data: string };

/** `query` is what follows edition and seed. It says what the page shows. */
export type ReadLink = { readonly body: LinkBody; readonly query: string } | { readonly problem: string };

/** The part of a catalogue entry that a readable link needs. */
export interface LinkTarget {
  readonly id: string;
  readonly protocol: string;
  readonly seed: number;
}

/** Tells a link from the name of a file. Links are `#…`, `3.…`, or an address with a `#`. */
export function isLink(text: string): boolean {
  return text.startsWith('#') || /^\w+:\/\/[^#]*#/.test(text) || /^\d{1,4}\.[\w-]{16,}/.test(text);
}

/** Returns null for an empty link, and a sentence if the link cannot be read. */
export function readLink(link: string): ReadLink | null {
  const text = cleanLink(link);
  if (text === '' || text === '/') return null;
  if (text.length > LINK_LIMITS.characters) {
    const max = LINK_LIMITS.characters;
    return { problem: `The link is too long: expected at most ${max} characters, found ${text.length}.` };
  }
  const [body = '', query = ''] = text.split('?', 2);
  if (body.startsWith('/')) return catalogueRoute(body.slice(1), query);
  const [, number, data] = /^(\d{1,4})\.(.*)$/s.exec(body) ?? [];
  if (number === undefined || data === undefined) return { problem: foreign(text) };
  return { body: { kind: 'encoded', number: Number(number), data }, query };
}

/**
 * The readable link of a session that changes at most the seed of a scenario of the catalogue; null for any
 * other session. `seed` is empty for the scenario's own seed, and `edition` for the first edition.
 */
export function catalogueLink(
  session: unknown,
  catalogue: readonly LinkTarget[],
): { readonly path: string; readonly edition: string; readonly seed: string } | null {
  if (!isSessionFile(session)) return null;
  const { scenario, seed, commands, edition = UNNAMED_EDITION, ...more } = session.session;
  const entry = catalogue.find(({ id }) => id === scenario);
  if (entry === undefined || !Array.isArray(commands) || commands.length > 0) return null;
  if (Object.keys(more).length > 0) return null;
  return {
    path: `/${entry.protocol}/${entry.id}`,
    edition: isUnnamedEdition(edition) ? '' : `edition=${edition}`,
    seed: seed === entry.seed ? '' : `seed=${seed}`,
  };
}

/**
 * Removes the address before the `#`, and what mail and chat programs do to a link: escaped characters, and a
 * full stop or bracket at the end.
 */
function cleanLink(link: string): string {
  const whole = link.replace(/^\w+:\/\/[^#]*#|^#/, '').replaceAll('&amp;', '&');
  let end = whole.length;
  // Character by character, because a regular expression takes a minute for a long link.
  while (end > 0 && /[\s)\]}>.,;:!?"'»”’]/.test(whole.charAt(end - 1))) end -= 1;
  const text = whole.slice(0, end);
  if (!text.includes('%') || text.length > LINK_LIMITS.characters) return text;
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function catalogueRoute(path: string, query: string): ReadLink {
  const parts = path.replace(/\/$/, '').split('/');
  const id = parts.at(-1) ?? '';
  const protocol = parts.length === 2 ? (parts[0] ?? null) : null;
  if (parts.length > 2 || parts.some((part) => !/^[a-z0-9-]{1,60}$/.test(part))) {
    return { problem: foreign(`/${path}`) };
  }
  const [whole = '', edition = UNNAMED_EDITION, seed] =
    /^(?:edition=(\d{1,3})(?:&|$))?(?:seed=(\d{1,10})(?:&|$))?/.exec(query) ?? [];
  const run = { id, edition: Number(edition), ...(seed !== undefined && { seed: Number(seed) }) };
  return { body: { kind: 'catalogue', protocol, ...run }, query: query.slice(whole.length) };
}

function foreign(text: string): string {
  return `The link is of an unknown kind: expected "#/name" or "#3.data", found "#${text.slice(0, 24)}".`;
}

interface SessionFile {
  readonly session: {
    readonly scenario?: unknown;
    readonly seed?: unknown;
    readonly commands?: unknown;
    readonly edition?: unknown;
  };
}

function isSessionFile(value: unknown): value is SessionFile {
  const session = (value as Partial<SessionFile> | null)?.session;
  return typeof session === 'object' && session !== null;
}
