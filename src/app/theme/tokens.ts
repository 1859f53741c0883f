/**
 * The palette of the page, with the same names in both themes. Canvas scenes read it from here; theme.css has
 * the same values for everything else. A test keeps the two equal and measures the contrasts.
 */
import type { Hue } from '../../core/kernel/present.ts';

export type ThemeName = 'light' | 'dark';

/**
 * The colours of values, in their order. Dark and light ones alternate, so that neighbours differ in grey.
 */
export const VALUE_COLOURS = ['valueA', 'valueB', 'valueC', 'valueD'] as const;

/** `neutral` stands for no value. */
export type ValueColour = (typeof VALUE_COLOURS)[number] | 'neutral';

export type TokenName =
  | 'paper'
  | 'surface'
  | 'band'
  | 'ink'
  | 'muted'
  | 'line'
  | 'hair'
  | 'onAccent'
  | 'onHue'
  | 'contra'
  | ValueColour
  | Hue;

export type Palette = Readonly<Record<TokenName, string>>;

export const PALETTES: Readonly<Record<ThemeName, Palette>> = {
  light: {
    paper: '#FBFAF7',
    surface: '#FFFFFF',
    band: '#F1EEE6',
    ink: '#16181D',
    muted: '#565C66',
    line: '#7F848D',
    hair: '#D9D6CE',
    onAccent: '#FFFFFF',
    onHue: '#16181D',
    proposal: '#161AB0',
    vote1: '#D16E0F',
    vote2: '#2A9977',
    vote3: '#5C003C',
    change: '#BD4EDC',
    contra: '#B20429',
    neutral: '#5F6672',
    valueA: '#1747B8',
    valueB: '#D16E0F',
    valueC: '#004A08',
    valueD: '#C05BDE',
  },
  dark: {
    paper: '#15171B',
    surface: '#1D2025',
    band: '#1B1F25',
    ink: '#F1EFEA',
    muted: '#AEB4BD',
    line: '#737A85',
    hair: '#33373E',
    onAccent: '#FFFFFF',
    onHue: '#15171B',
    proposal: '#4073D6',
    vote1: '#FCAB32',
    vote2: '#86E0B3',
    vote3: '#AC4880',
    change: '#FAC0FD',
    contra: '#EE6167',
    neutral: '#9AA3AF',
    valueA: '#3B6FDB',
    valueB: '#FFB23E',
    valueC: '#08860C',
    valueD: '#F0BDFB',
  },
};

/** The colours of rounds of votes, in their order. */
export const ROUNDS = ['vote1', 'vote2', 'vote3'] as const satisfies readonly Hue[];
export const HUES: readonly Hue[] = ['neutral', 'proposal', ...ROUNDS, 'change'];

/** The colour of a letter on a value's colour. */
export function textOn(colour: ValueColour): TokenName {
  if (colour === 'neutral') return 'paper';
  return colour === 'valueA' || colour === 'valueC' ? 'onAccent' : 'onHue';
}

/** The CSS variable of a token: `onAccent` is `--on-accent`. */
export function cssName(token: TokenName): string {
  return `--${token.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
