/** A quiz in the Moodle XML format: one category of the question bank, with multiple-choice questions. */
import { type Markup, printMarkup, tag, xmlDocument } from '../../../../core/text/markup.ts';
import type { QuizSheet, SheetItem } from './sheet.ts';

export function moodleQuiz(sheet: QuizSheet): string {
  // A single slash would begin a subcategory.
  const path = `$course$/top/${sheet.title.replaceAll('/', '//')}`;
  const category = tag(
    'question',
    { type: 'category' },
    plain('category', path),
    html('info', [sheet.origin]),
  );
  return xmlDocument(tag('quiz', {}, category, ...sheet.items.map((item) => question(item, sheet))));
}

function question({ number, body, options, feedback }: SheetItem, { id, title }: QuizSheet): Markup {
  const answers = options.map(({ text, isRight, feedback }) =>
    tag(
      'answer',
      { fraction: isRight ? 100 : 0, format: 'html' },
      tag('text', {}, printMarkup(text)),
      html('feedback', feedback),
    ),
  );
  return tag(
    'question',
    { type: 'multichoice' },
    // The question bank sorts names as text.
    plain('name', `${title} ${String(number).padStart(3, '0')}`),
    html('questiontext', body),
    html('generalfeedback', feedback),
    tag('defaultgrade', {}, '1'),
    tag('idnumber', {}, `${id}_${number}`),
    tag('single', {}, 'true'),
    tag('shuffleanswers', {}, 'true'),
    tag('answernumbering', {}, 'abc'),
    answers,
  );
}

function plain(name: string, text: string): Markup {
  return tag(name, {}, tag('text', {}, text));
}

function html(name: string, content: readonly Markup[]): Markup {
  return tag(name, { format: 'html' }, tag('text', {}, printMarkup(...content)));
}
