/** Cuts a built style sheet down to the rules that some markup may need. */

/**
 * A rule is left out if each of its selectors needs a class that the markup lacks.
 * @param {string} css
 * @param {string} html
 */
export function usedStyles(css, html) {
  const classes = [...html.matchAll(/ class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' '));
  return filterRules(css, new Set(classes));
}

/** @type {(css: string, classes: ReadonlySet<string>) => string} */
function filterRules(css, classes) {
  const kept = splitRules(css).map(({ head, body }) => {
    if (!/^@(media|container|layer|supports)/.test(head))
      return mayMatch(head, classes) ? `${head}{${body}}` : '';
    const inner = filterRules(body, classes);
    return inner && `${head}{${inner}}`;
  });
  return kept.join('');
}

/** @param {string} css */
function splitRules(css) {
  const rules = [];
  let depth = 0;
  let start = 0;
  let opening = 0;
  for (const { 0: token, index } of css.matchAll(/"(?:\\.|[^"\\])*"|[{}]/g)) {
    if (token === '{' && depth++ === 0) opening = index;
    if (token !== '}' || --depth > 0) continue;
    rules.push({ head: css.slice(start, opening).trim(), body: css.slice(opening + 1, index) });
    start = index + 1;
  }
  return rules;
}

/** @type {(selectors: string, classes: ReadonlySet<string>) => boolean} */
function mayMatch(selectors, classes) {
  // A class in brackets, as in `:not()`, need not be present.
  const outer = selectors.replace(/\([^()]*\)|\[[^\]]*\]/g, '');
  if (outer !== selectors) return mayMatch(outer, classes);
  const needs = selectors.split(',').map((selector) => selector.match(/(?<=\.)[\w-]+/g) ?? []);
  return needs.some((names) => names.every((name) => classes.has(name)));
}
