/** Cuts a glossary that is imported with `?raw&explained` down to the terms that captions explain. */
import { readFileSync } from 'node:fs';

const QUERY = /\?raw&explained$/;

/** @returns {import('vite').Plugin} */
export function textExcerpts() {
  return {
    name: 'text-excerpts',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: QUERY },
      handler: (id) => {
        const text = readFileSync(id.replace(QUERY, ''), 'utf8');
        return `export default ${JSON.stringify(explainedTerms(text))};`;
      },
    },
  };
}

/** @param {string} text */
export function explainedTerms(text) {
  return text
    .split(/\n\s*\n/)
    .filter((paragraph) => /^[^:]*\[/.test(paragraph))
    .join('\n\n');
}
