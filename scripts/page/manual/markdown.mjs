/** Turns one Markdown file of the manual into HTML for its page, and into plain text for the search. */
import { Marked, Renderer } from 'marked';

/** A cell with more characters gets a minimum width. On a phone, it would have one word to a line. */
const SHORT_CELL = 60;
/**
 * `<a data-page="#/pbft">…</a>` links to a screen of the product. The product has no fixed host, so outside
 * the page this is plain text, where an ordinary link would be dead.
 */
const PAGE_LINK_TAG = /^<a data-page="(#\/[^"<>]*)">$|^<\/a>$/;

/**
 * @typedef {import('marked').Token} Token
 * @typedef {object} Section a heading and the text up to the next one
 * @property {string} part the heading's name in links
 * @property {string} heading
 * @property {number} depth
 * @property {string[]} terms the words in bold, and the first cells of its tables
 * @property {string[]} passages its paragraphs, list items and table rows
 */

/**
 * @param {string} text
 * @param {(href: string) => string | null} followLink returns the address of a link or a picture on the site,
 *   or null if its file is missing
 * @returns {{ html: string, sections: Section[], unknownHtml: string[] }}
 */
export function renderMarkdown(text, followLink) {
  const sections = readSections(text);
  /** @type {string[]} */
  const unknownHtml = [];
  let headingCount = 0;
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth }) {
        const part = sections[headingCount++]?.part;
        const words = this.parser.parseInline(tokens);
        const isPlain = depth === 1 || words.includes('<a ');
        const content = isPlain ? words : `<a href="${followLink(`#${part}`)}">${words}</a>`;
        return `<h${depth} data-part="${part}" tabindex="-1">${content}</h${depth}>`;
      },
      link({ href, tokens }) {
        const address = followLink(href);
        if (address === null) return this.parser.parseInline(tokens);
        const target = address.startsWith('#') ? '' : ' target="_blank" rel="noopener"';
        return `<a href="${escapeHtml(address)}"${target}>${this.parser.parseInline(tokens)}</a>`;
      },
      image: ({ href, text: alt }) => renderPicture(href, alt, followLink),
      // Code and tables may scroll sideways, so the keyboard must be able to reach them.
      code: (token) => `<pre tabindex="0"><code>${escapeHtml(token.text)}</code></pre>`,
      table(token) {
        const table = Renderer.prototype.table.call(this, token);
        return `<div class="manual-table" role="group" aria-label="Table" tabindex="0">${table}</div>`;
      },
      tablecell(token) {
        const cell = Renderer.prototype.tablecell.call(this, token);
        return token.text.length > SHORT_CELL ? cell.replace(/^<td/, '<td class="manual-long-cell"') : cell;
      },
      html({ text: html }) {
        const tag = html.replace(/<!--.*?-->/gs, '').trim();
        const [linkTag, address] = PAGE_LINK_TAG.exec(tag) ?? [];
        if (linkTag !== undefined) return address === undefined ? tag : `<a href="${escapeHtml(address)}">`;
        const [, source] = /^<img\s[^>]*?src="([^"]+)"[^>]*>$/.exec(tag) ?? [];
        if (source !== undefined)
          return renderPicture(source, /alt="([^"]*)"/.exec(tag)?.[1] ?? '', followLink);
        if (tag !== '') unknownHtml.push(tag);
        return escapeHtml(tag);
      },
    },
  });
  return { html: marked.parse(text, { async: false }), sections, unknownHtml };
}

/**
 * The links in the lists below each heading.
 * @param {string} text
 */
export function readLinkGroups(text) {
  /** @type {{ title: string, links: { href: string, label: string }[] }[]} */
  const groups = [];
  for (const token of new Marked().lexer(text)) {
    if (token.type === 'heading') groups.push({ title: plainText(token), links: [] });
    if (token.type !== 'list') continue;
    for (const inner of flatten(token))
      if (inner.type === 'link') groups.at(-1)?.links.push({ href: inner.href, label: plainText(inner) });
  }
  return groups.filter(({ links }) => links.length > 0);
}

/**
 * A GIF is large and cannot be paused, and the readers of the site can watch the product itself.
 * @param {string} href
 * @param {string} alt
 * @param {(href: string) => string | null} followLink
 */
function renderPicture(href, alt, followLink) {
  if (href.endsWith('.gif'))
    return '<em>This copy leaves out the recording. You can <a href="#/">watch a live run</a> instead.</em>';
  const source = followLink(href);
  if (source === null) return escapeHtml(alt);
  return `<img src="${escapeHtml(source)}" alt="${escapeHtml(alt)}">`;
}

/** @param {string} text */
function readSections(text) {
  /** @type {Section[]} */
  const sections = [];
  for (const token of new Marked().lexer(text).flatMap(flatten)) {
    const section = sections.at(-1);
    if (token.type === 'heading') {
      const heading = plainText(token);
      sections.push({
        part: namePart(heading, sections),
        heading,
        depth: token.depth,
        terms: [],
        passages: [],
      });
    } else if (token.type === 'strong') section?.terms.push(plainText(token));
    // The text of an item in a tight list is not a paragraph, but it has tokens of its own.
    else if (token.type === 'paragraph' || (token.type === 'text' && token.tokens))
      section?.passages.push(plainText(token));
    else if (token.type === 'table')
      for (const row of token.rows) {
        const cells = row.map(plainText).filter(Boolean);
        section?.terms.push(cells[0] ?? '');
        section?.passages.push(cells.join(' · '));
      }
  }
  return sections;
}

/**
 * Names a heading as GitHub does, so that the same link works there and on the site.
 * @param {string} heading
 * @param {readonly Section[]} earlier
 */
function namePart(heading, earlier) {
  const name = heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
  const taken = new Set(earlier.map(({ part }) => part));
  let unique = name;
  for (let count = 1; taken.has(unique); count++) unique = `${name}-${count}`;
  return unique;
}

/** @type {(token: Token) => Token[]} */
function flatten(token) {
  const children = ('items' in token && token.items) || ('tokens' in token && token.tokens) || [];
  return [token, ...children.flatMap(flatten)];
}

/** @type {(token: Token) => string} */
function plainText(token) {
  if ('tokens' in token && token.tokens) return token.tokens.map(plainText).join('');
  if (token.type === 'html' && PAGE_LINK_TAG.test(token.raw)) return '';
  return 'text' in token && token.type !== 'html' ? token.text.replace(/\s+/g, ' ') : ' ';
}

/** @param {string} text */
function escapeHtml(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}
