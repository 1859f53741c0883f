/** Which screen an address shows. Each screen reads the rest of its address itself. */

import { OWN_ANSWER } from '../../explore/own/text/news.ts';
import { labIn } from './labs.ts';
import { protocolIn } from './protocol-place.ts';

/** The links of the bar, in their order. Each has the address `#/ID`. */
export const DOORS = {
  learn: 'Learn',
  challenges: 'Challenges',
  labs: 'Labs',
  sandbox: 'Sandbox',
  teach: 'Teach',
} as const;

export type Door = keyof typeof DOORS;
export type Screen =
  | Door
  | 'home'
  | 'lesson'
  | 'challenge'
  | 'course'
  | 'write'
  | 'lab'
  | 'protocol'
  | 'terms'
  | 'assign'
  | 'grade'
  | 'embed'
  | 'own';

/** Opens the sandbox with the session that waits there. */
export const SANDBOX = '#/sandbox';

/** The sandbox gets every address that no other screen has, and says what is wrong with a bad one. */
export function screenOf(hash: string): Screen {
  if (/^#?\/?$/.test(hash)) return 'home';
  if (hash === OWN_ANSWER) return 'own';
  // The first run of a protocol file, which may have the name of a screen.
  if (/^#\/([^/?]+)\/\1-first(\?|$)/.test(hash)) return 'sandbox';
  if (labIn(hash) !== null) return 'lab';
  const [, first = '', rest = ''] = /^#\/([^/?]+)\/?(.*)$/.exec(hash) ?? [];
  if (first === 'teach' && /^grade\b/.test(rest)) return 'grade';
  if (first === 'teach' && rest === 'embed') return 'embed';
  if (isDoor(first)) return first;
  if ((first === 'lesson' || first === 'challenge') && rest !== '') return first;
  if (first === 'terms' || first === 'course' || first === 'assign' || first === 'write') return first;
  return protocolIn(hash) === null ? 'sandbox' : 'protocol';
}

/** The screens whose address has no parameters. */
const BARE: readonly Screen[] = ['challenges', 'labs', 'teach'];

/** The problem with an address that says more than its screen reads; null for any other. */
export function surplusIn(hash: string): string | null {
  const screen = screenOf(hash);
  const rest = hash.slice(`#/${screen}`.length).replace(/^\/$/, '');
  if (!BARE.includes(screen) || rest === '') return null;
  return `expected nothing after "#/${screen}", found "${rest.slice(0, 40)}"`;
}

/** The link of the bar that is marked on a screen. */
export function doorOf(screen: Screen): Door | null {
  const behind = {
    home: null,
    protocol: 'learn',
    terms: 'learn',
    lesson: 'learn',
    course: 'learn',
    write: 'teach',
    challenge: 'challenges',
    lab: 'labs',
    assign: 'teach',
    grade: 'teach',
    embed: 'teach',
    own: null,
  } as const;
  return isDoor(screen) ? screen : behind[screen];
}

function isDoor(name: string): name is Door {
  return Object.hasOwn(DOORS, name);
}
