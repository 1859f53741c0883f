/** The parts of the build that write the copies of the first screens. */
import { expect, test } from 'vitest';
import { ElementNode } from '../../scripts/page/first-screens/nodes.mjs';
import { usedStyles } from '../../scripts/page/first-screens/styles.mjs';

test('text stays text, and no style attribute is written', () => {
  const element = new ElementNode('p');
  element.textContent = '<b>&';
  element.setAttribute('title', '"');
  element.style.marginTop = '1px';
  expect(element.outerHTML).toBe('<p title="&#34;" data-style="margin-top:1px">&#60;b>&#38;</p>');
});

test.each([
  ['.a .b{top:0}', true],
  ['.c,p{content:"}"}', true],
  ['.a:not(:is(.c,.d)){top:0}', true],
  ['@media (width<=7.5em){.a{& .c{top:0}}}', true],
  ['.a .c{top:0}', false],
  ['@media print{.c{top:0}}', false],
])('the rule %s is kept: %s', (css, isKept) => {
  expect(usedStyles(css, '<p class="a b">')).toBe(isKept ? css : '');
});
