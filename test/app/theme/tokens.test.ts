/**
 * The palette is measured, not trusted: every text colour against every ground (WCAG 2.2, 1.4.3 and 1.4.11),
 * and the stylesheet against tokens.ts.
 */
import { readFileSync } from 'node:fs';
import { type LabColor, lab, rgb } from 'd3';
import { describe, expect, it } from 'vitest';
import { PRINT_COLOURS } from '../../../src/app/parts/export/print-palette.ts';
import {
  cssName,
  HUES,
  PALETTES,
  type Palette,
  type ThemeName,
  type TokenName,
  textOn,
  VALUE_COLOURS,
} from '../../../src/app/theme/tokens.ts';

const THEMES: readonly ThemeName[] = ['light', 'dark'];
const GROUNDS: readonly TokenName[] = ['paper', 'surface', 'band'];
const TEXT: readonly TokenName[] = ['ink', 'muted'];
const SHAPES: readonly TokenName[] = [
  'line',
  'proposal',
  'vote1',
  'vote2',
  'vote3',
  'change',
  'contra',
  'neutral',
  ...VALUE_COLOURS,
];

/** What an eye sees of linear red, green and blue (Machado, Oliveira and Fernandes 2009). */
const EYES = {
  trichromat: [1, 0, 0, 0, 1, 0, 0, 0, 1],
  protanope: [0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998],
  deuteranope: [0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.01182, 0.04294, 0.968881],
  tritanope: [1.255528, -0.076749, -0.178779, -0.078411, 0.930809, 0.147602, 0.004733, 0.691367, 0.3039],
} as const;

describe.each(THEMES)('%s palette', (theme) => {
  const palette = PALETTES[theme];

  it.each(pairs(TEXT))('%s reads on %s (at least 4.5)', (token, ground) => {
    expect(contrast(palette, token, ground)).toBeGreaterThanOrEqual(4.5);
  });

  it.each(pairs(SHAPES))('%s is seen on %s (at least 3)', (token, ground) => {
    expect(contrast(palette, token, ground)).toBeGreaterThanOrEqual(3);
  });

  it.each(['holds', 'contra'])('%s reads on its tint', (name) => {
    const sheet = stylesheet(theme);
    expect(contrast(sheet, `--${name}`, `--${name}-tint`)).toBeGreaterThanOrEqual(4.5);
  });

  it('reads on the accent', () => {
    expect(contrast(palette, 'onAccent', 'proposal')).toBeGreaterThanOrEqual(4.5);
  });

  it.each(['vote1', 'vote2', 'change'] as const)('lets a letter be read on %s', (hue) => {
    expect(contrast(palette, 'onHue', hue)).toBeGreaterThanOrEqual(4.3);
  });

  it.each(['proposal', 'vote3', 'neutral'] as const)('lets a letter be read on %s', (hue) => {
    expect(
      contrast(palette, theme === 'light' || hue !== 'neutral' ? 'onAccent' : 'onHue', hue),
    ).toBeGreaterThanOrEqual(4.4);
  });

  it.each(Object.keys(EYES) as (keyof typeof EYES)[])('has no two hues that look alike, %s', (eye) => {
    const hues = [...HUES, 'contra' as const].map((hue) => ({ hue, seen: seenAs(palette[hue], eye) }));
    const alike = hues.flatMap((hue, at) =>
      hues.slice(0, at).filter(({ seen }) => distance(hue.seen, seen) < 17),
    );
    expect(alike).toEqual([]);
  });

  it.each([...VALUE_COLOURS, 'neutral'] as const)('lets the letter of a value be read on %s', (colour) => {
    expect(contrast(palette, textOn(colour), colour)).toBeGreaterThanOrEqual(4.5);
  });

  it.each(Object.keys(EYES) as (keyof typeof EYES)[])('keeps values, grey and red apart, %s', (eye) => {
    const apart = (a: TokenName, b: TokenName): number =>
      distance(seenAs(palette[a], eye), seenAs(palette[b], eye));
    const colours = [...VALUE_COLOURS, 'neutral', 'contra'] as const;
    const alike = colours.flatMap((a, at) =>
      colours.slice(0, at).flatMap((b) => (apart(a, b) < 15 ? [[a, b, apart(a, b)]] : [])),
    );
    expect(alike).toEqual([]);
    expect(apart('valueA', 'valueB')).toBeGreaterThanOrEqual(75);
  });

  it('keeps each value apart from the next one in grey-scale print', () => {
    for (const [at, colour] of VALUE_COLOURS.entries())
      expect(contrast(palette, colour, VALUE_COLOURS[at + 1] ?? 'valueA')).toBeGreaterThanOrEqual(2);
  });

  it('says a violation in words as well as in colour', () => {
    expect(contrast(palette, 'contra', 'surface')).toBeGreaterThanOrEqual(4.5);
  });

  it('is the same in the stylesheet', () => {
    expect(stylesheet(theme)).toMatchObject(
      Object.fromEntries(
        Object.entries(palette).map(([token, value]) => [cssName(token as TokenName), value.toLowerCase()]),
      ),
    );
  });
});

it('an exported figure has every colour of the light theme, on white', () => {
  for (const [name, colour] of Object.entries({ ...stylesheet('light'), '--paper': '#ffffff' }))
    expect(PRINT_COLOURS[name]?.toLowerCase(), name).toBe(colour);
});

it('measures contrast as WCAG does', () => {
  const palette = { ...PALETTES.light, ink: '#000000', paper: '#FFFFFF', muted: '#777777' };
  expect(contrast(palette, 'ink', 'paper')).toBeCloseTo(21, 5);
  expect(contrast(palette, 'muted', 'paper')).toBeCloseTo(4.478, 2);
});

function pairs(tokens: readonly TokenName[]): (readonly [TokenName, TokenName])[] {
  return tokens.flatMap((token) => GROUNDS.map((ground) => [token, ground] as const));
}

function contrast(palette: Palette, token: TokenName, ground: TokenName): number {
  const [lighter, darker] = [luminance(palette[token]), luminance(palette[ground])].sort((a, b) => b - a);
  return ((lighter ?? 0) + 0.05) / ((darker ?? 0) + 0.05);
}

function seenAs(colour: string, eye: keyof typeof EYES): LabColor {
  const light = linear(colour);
  const [r = 0, g = 0, b = 0] = [0, 3, 6].map((row) => {
    const sum = light.reduce((total, channel, at) => total + channel * (EYES[eye][row + at] ?? 0), 0);
    return 255 * Math.min(1, Math.max(0, sum)) ** (1 / 2.2);
  });
  return lab(rgb(r, g, b));
}

function distance(first: LabColor, second: LabColor): number {
  return Math.hypot(first.l - second.l, first.a - second.a, first.b - second.b);
}

/** Relative luminance of #RRGGBB. */
function luminance(colour: string): number {
  const [r = 0, g = 0, b = 0] = linear(colour);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function linear(colour: string): readonly number[] {
  const channels = [1, 3, 5].map((start) => Number.parseInt(colour.slice(start, start + 2), 16) / 255);
  return channels.map((c) => (c <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
}

/** Custom properties that theme.css gives hexadecimal values for one theme. */
function stylesheet(theme: ThemeName): Record<string, string> {
  const css = readFileSync(new URL('../../../src/app/theme/theme.css', import.meta.url), 'utf8');
  const start = css.indexOf(theme === 'light' ? ':root {' : ':root[data-theme="dark"] {');
  const block = css.slice(start, css.indexOf('}', start));
  return Object.fromEntries(
    [...block.matchAll(/(--[a-z0-9-]+): (#[0-9a-f]{6});/g)].map((match) => [match[1], match[2]]),
  );
}
