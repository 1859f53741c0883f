/** The parts of the build that write the copies of the first screens. */
import { Window } from 'happy-dom';
import { expect, test } from 'vitest';
import { usedStyles } from '../../scripts/page/first-screens/styles.mjs';
import { copyContent } from '../../scripts/page/first-screens/window.mjs';

test('text stays text, and no style attribute is written', () => {
  const { document } = new Window();
  const element = document.body.appendChild(document.createElement('p'));
  element.textContent = '<b>&';
  element.setAttribute('title', '"');
  element.style.marginTop = '1px';
  expect(copyContent(document.body)).toBe(
    '<p title="&quot;" data-style="margin-top: 1px;">&lt;b&gt;&amp;</p>',
  );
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
