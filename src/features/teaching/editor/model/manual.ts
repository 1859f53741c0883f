/** Reads pages of the manual: the example of a file, and what a key means. */

export function parseExample(page: string): string {
  return /```text\n([^`]*)```/.exec(page)?.[1] ?? '';
}

/** From the rows of the tables. A row about one key says more than a row about several. */
export function findMeaning(pages: readonly string[], key: string): string {
  const rows = pages.flatMap((page) => [...page.matchAll(/^\| (.+?) \| (.+) \|$/gm)]);
  const found = rows.filter(([, keys = '']) => keys.includes(`\`${key}:`));
  return stripMarkdown((found.find(([, keys = '']) => !keys.includes(',')) ?? found.at(-1))?.[2] ?? '');
}

export function stripMarkdown(markdown: string): string {
  return markdown.replace(/\[(.*?)\]\(.*?\)/g, '$1').replace(/`(.*?)`/g, '“$1”');
}
