/** Styles that work in Chromium, but not in WebKit or Firefox. The browser tests run in Chromium only. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { filesBelow } from './source.ts';

const rules = filesBelow('src', ['.css']).flatMap((path) =>
  [...readFileSync(fromRoot(path), 'utf8').matchAll(/([^{};]+)\{(?=([^{}]*))/g)].map(
    ([, selector = '', body = '']) => ({
      selector: selector.replace(/\/\*[\s\S]*?\*\//g, '').trim(),
      body,
    }),
  ),
);
const selectorsWith = (pattern: RegExp) =>
  rules.filter(({ body }) => pattern.test(body)).map(({ selector }) => selector);

describe('styles that WebKit ignores', () => {
  it('finds the rules', () => expect(selectorsWith(/text-decoration: underline/)).toContain('.term'));

  it('text-decoration with a variable draws no line', () =>
    expect(selectorsWith(/text-decoration:[^;]*var\(/)).toEqual([]));

  it('a button has no vertical text, but a span in it may', () =>
    expect(selectorsWith(/writing-mode: vertical/).filter((selector) => !/span$/.test(selector))).toEqual(
      [],
    ));

  it('a row of the page with minmax(min-content, 1fr) stays high when a tool opens below it', () =>
    expect(selectorsWith(/minmax\(min-content, 1fr\)/)).toEqual([]));

  it('a legend cannot float beside its controls', () =>
    expect(selectorsWith(/float: left/).filter((selector) => /legend|until/.test(selector))).toEqual([]));
});

it('no :has() counts children, because Firefox does not always notice a new one', () =>
  expect(rules.filter(({ selector }) => /:has\([^)]*:(only|first|last)-child/.test(selector))).toEqual([]));
