/** Sizes of text and radii come from the tokens. No text is under 12 px, and there are three weights. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SANS } from '../../../src/app/theme/tokens.ts';
import { filesBelow } from '../../architecture/source.ts';

const read = (path) => readFileSync(path, 'utf8');

/** A size may also follow its box, from a floor of 12 px or more. Points are for paper. */
const SIZE =
  /^(var\(--[\w-]+\)|inherit|0|[\d.]+pt|(max|clamp)\((max\()?(1[2-9]px|[2-9]\dpx|1em|var).*|calc\(\S+ \* var.*)$/s;
const ALLOWED = {
  'font-size': SIZE,
  '--(?:text|caption|title)': /^(?!(\w+\()?(\d|1[01])px)/,
  font: /^(inherit|(\d00 )?(var\(|(max|clamp)\(1[2-9]px))/,
  'font-weight': /^([456]00|inherit)$/,
  'border[a-z-]*radius': /^((var\(--radius[a-z-]*\)|0|50%|inherit) ?)+$/,
};

function faultsInCss(css) {
  // The probe is hidden, and is only measured.
  const shown = css.replace(/\.spacing-probe \{[^}]*/, '');
  return Object.entries(ALLOWED).flatMap(([property, allowed]) =>
    [...shown.matchAll(new RegExp(`(?<=\\s)${property}: ([^;]*);`, 'g'))]
      .filter(([, value]) => !allowed.test(value))
      .map(([declaration]) => declaration),
  );
}

function faultsInCode(code) {
  return (
    code.match(/px system-ui|\b(\d|1[01]|[1-37-9]00 \d+)px \$\{(SANS|FONT)|fontSize=\{(\d|1[01])\}/g) ?? []
  );
}

it.each([
  [['.css'], faultsInCss],
  [['.ts', '.tsx'], faultsInCode],
])('the files %s keep to the scale', (endings, faultsIn) => {
  const paths = filesBelow('src', endings);
  expect(paths.length).toBeGreaterThan(100);
  expect(paths.flatMap((path) => faultsIn(read(path)).map((fault) => `${path}: ${fault}`))).toEqual([]);
});

it.each([
  'font-size: 13px;',
  'font-size: 0.8em;',
  'font-size: max(11px, 1vw);',
  '--text: 11px;',
  'font: 400 10px serif;',
  'font-weight: 700;',
  'border-radius: 0 3px;',
])('refuses %s', (declaration) => expect(faultsInCss(`a { ${declaration} }`)).toEqual([declaration]));

it.each(['12px system-ui', `600 9px \${SANS}`, 'fontSize={11}'])('refuses %s', (code) =>
  expect(faultsInCode(code)).toHaveLength(1),
);

it('canvases and exports name the same typefaces as the page', () => {
  expect(read('src/app/theme/theme.css')).toContain(`--sans: ${SANS.replaceAll("'", '"')};`);
});
