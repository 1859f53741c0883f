/**
 * The palette of the page, with the same names in both themes. Canvas scenes read it from here; theme.css has
 * the same values for everything else. A test keeps the two equal and measures the contrasts.
 */
import type { Hue } from '../../core/kernel/present.ts';

/** The value of `--sans`, for text on a canvas and in exported files. */
export const SANS = "Inter, Arial, 'Liberation Sans', Roboto, sans-serif";

export type ThemeName = 'light' | 'dark';

/**
 * The colours of values, in their order. Dark and light ones alternate, so that neighbours differ in grey.
 */
export const VALUE_COLOURS = ['valueA', 'valueB', 'valueC', 'valueD', 'valueE', 'valueF'] as const;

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
  | 'pointed'
  | ValueColour
  | Hue;

export type Palette = Readonly<Record<TokenName, string>>;

export const PALETTES: Readonly<Record<ThemeName, Palette>> = {
  light: {
    paper: '#F3F4F7',
    surface: '#FFFFFF',
    band: '#F3F4F7',
    ink: '#151926',
    muted: '#596175',
    line: '#838B9E',
    hair: '#E0E3EA',
    onAccent: '#FFFFFF',
    onHue: '#151926',
    proposal: '#161AB0',
    vote1: '#D16E0F',
    vote2: '#2A9977',
    vote3: '#5C003C',
    change: '#BD4EDC',
    contra: '#B20429',
    pointed: '#FFE680',
    neutral: '#5F636C',
    valueA: '#2150CE',
    valueB: '#D9710A',
    valueC: '#004A08',
    valueD: '#CC62DC',
    valueE: '#480058',
    valueF: '#2898B0',
  },
  dark: {
    paper: '#0C0F17',
    surface: '#151A26',
    band: '#1E2433',
    ink: '#EEF0F6',
    muted: '#A0A8BD',
    line: '#6B7590',
    hair: '#293044',
    onAccent: '#FFFFFF',
    onHue: '#0C0F17',
    proposal: '#4073D6',
    vote1: '#FCAB32',
    vote2: '#86E0B3',
    vote3: '#B04A83',
    change: '#FAC0FD',
    contra: '#EE6167',
    pointed: '#4A4012',
    neutral: '#9FA8B5',
    valueA: '#5087F7',
    valueB: '#FFBA58',
    valueC: '#08860C',
    valueD: '#F0BDFB',
    valueE: '#9830F8',
    valueF: '#50F0D8',
  },
};

/** The colours of rounds of votes, in their order. */
export const ROUNDS = ['vote1', 'vote2', 'vote3'] as const satisfies readonly Hue[];
export const HUES: readonly Hue[] = ['neutral', 'proposal', ...ROUNDS, 'change'];

/** The colour of a letter on a value's colour. */
export function textOn(colour: ValueColour): TokenName {
  if (colour === 'neutral' || colour === 'valueA') return 'surface';
  return colour === 'valueC' || colour === 'valueE' ? 'onAccent' : 'onHue';
}

/** The CSS variable of a token: `onAccent` is `--on-accent`. */
export function cssName(token: TokenName): string {
  return `--${token.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
