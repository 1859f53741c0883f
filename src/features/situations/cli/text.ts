/** Prints the answers of `ask` for people: first the table and the assumptions, and then what follows. */
import { formatColumns } from '../../../cli/columns.ts';
import type { Answers, PrintedAnswer, PrintedFate } from './answers.ts';

const FATES = {
  safe: 'is safe',
  open: 'is open',
  doomed: 'is doomed',
  unknown: 'may be safe, open or doomed; we could not tell',
};

export function formatAnswers(answers: Answers): string {
  const { table, remarks, assumptions, asWritten, filledText, fates, link } = answers;
  const others = answers.questions.filter(({ kind }) => kind === undefined);
  const paragraphs = [
    [...formatBlock('We read this table:', formatColumns(table)), ...remarks],
    formatBlock('The answers rest on these assumptions:', assumptions),
    formatAnswer('Can this happen?', answers),
    asWritten && formatAnswer('Can it happen if the empty cells mean “nothing”?', asWritten),
    asWritten &&
      filledText && [
        ...formatBlock('This text fills them in:', filledText.split('\n')),
        'The answers below take the empty cells as unknown.',
      ],
    ...fates.map(formatFate),
    ...others.map((one) => formatAnswer(one.question, one)),
    link && ['To watch the state come about, add this to the page’s address:', link],
  ];
  return paragraphs.flatMap((lines) => (lines ? lines.join('\n') : [])).join('\n\n');
}

function formatFate({ subject, fate, condition, questions }: PrintedFate): readonly string[] {
  const answers = questions.flatMap((one) => formatAnswer(one.question, one));
  const name = subject.replace(/^entry /, 'Entry ');
  return formatBlock(`${name} ${FATES[fate]}${condition ? ` if ${condition}` : ''}.`, answers);
}

function formatAnswer(
  question: string,
  answer: Pick<PrintedAnswer, 'headline' | 'reason'>,
): readonly string[] {
  return formatBlock(question, [answer.headline, answer.reason]);
}

function formatBlock(title: string, lines: readonly string[]): readonly string[] {
  return [title, ...lines.map((line) => `  ${line}`)];
}
