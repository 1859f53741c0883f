/** A quiz on paper: one HTML file with the questions, and another with the key and the seed. */
import { type Markup, printMarkup, tag } from '../../../../core/text/markup.ts';
import type { QuizSheet, SheetItem } from './sheet.ts';

const STYLE = `
body { max-width: 44em; margin: 2em auto; padding: 0 1em; font: 11pt/1.4 system-ui, sans-serif }
article { break-inside: avoid; margin: 1.2em 0; border-top: 1px solid #999 }
h1 { font-size: 1.5em }
h2 { font-size: 1.1em }
h2, p, ul, ol, table { margin: 0.5em 0 }
table { border-collapse: collapse }
td, th { min-width: 2.5em; padding: 2px 8px; border: 1px solid #999; font-weight: normal; text-align: center }
`;

export function printableQuiz({ title, items }: QuizSheet): string {
  return printPage(title, [
    tag('p', {}, `Name: ${'_'.repeat(40)}`),
    tag('p', {}, 'Each question stands alone, and has one right answer.'),
    ...items.map((item) => article(item, questionWithOptions(item))),
  ]);
}

export function printableKey({ title, origin, items }: QuizSheet): string {
  const letters = items.map(
    ({ number, options }) => `${number}${options.find(({ isRight }) => isRight)?.letter}`,
  );
  return printPage(`Key: ${title}`, [
    tag('p', {}, origin),
    tag('p', {}, tag('strong', {}, letters.join(', '))),
    ...items.map((item) => article(item, keyWithReasons(item))),
  ]);
}

function article(item: SheetItem, content: readonly Markup[]): Markup {
  return tag('article', {}, tag('h2', {}, `Question ${item.number}`), content);
}

function printPage(title: string, content: readonly Markup[]): string {
  const head = `<meta charset="utf-8">${printMarkup(tag('title', {}, title))}<style>${STYLE}</style>`;
  const body = tag('body', {}, tag('h1', {}, title), content);
  return `<!doctype html>\n<html lang="en"><head>${head}</head>${printMarkup(body)}</html>\n`;
}

export function questionWithOptions({ body, options }: SheetItem): Markup[] {
  return [...body, tag('ol', { type: 'a' }, ...options.map(({ text }) => tag('li', {}, text)))];
}

export function keyWithReasons({ options, feedback }: SheetItem): Markup[] {
  const right = options.filter(({ isRight }) => isRight);
  const explained = options.filter((option) => option.feedback.length > 0);
  return [
    ...right.map(({ letter, text }) => tag('p', {}, tag('strong', {}, `${letter}. ${text}`))),
    ...feedback,
    ...explained.map((option) => tag('p', {}, `Not ${option.letter}. `, option.feedback)),
  ];
}
