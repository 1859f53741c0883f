/** Declares `quiz`. */
import type { Command } from '../../../../cli/command.ts';
import { formatList } from '../../../../core/scenario/problem.ts';
import { MAX_QUESTIONS, QUESTION_KINDS } from '../../../practice/model/quiz.ts';
import { DEFAULT_COUNT, MAX_TITLE_LENGTH } from '../model/formats.ts';

export const quiz: Command = {
  name: 'quiz',
  summary: 'Generate exam questions with an answer key.',
  help: 'Each question stands alone, and each answer comes with a real run or an argument.',
  example: 'quiz --protocol pbft --format moodle --out quiz.xml',
  exitCodes: {
    0: 'The quiz was written.',
    1: 'The quiz was written, but has fewer questions than you asked for.',
  },
  flags: {
    '--protocol': {
      value: 'ID',
      isRequired: true,
      isId: true,
      isPositional: true,
      help: 'The id of a protocol that has practice rounds, such as pbft.',
    },
    '--count': {
      value: 'N',
      help: `Number of questions, from 1 to ${MAX_QUESTIONS}.`,
      default: DEFAULT_COUNT,
    },
    '--kind': {
      value: 'NAME',
      isId: true,
      help: `Ask only one kind of question: ${formatList(QUESTION_KINDS)}.`,
      default: 'a mix',
    },
    '--format': {
      value: 'NAME',
      isId: true,
      help: 'File format: html (for printing), moodle, or qti (for Canvas).',
      default: 'html',
    },
    '--seed': {
      value: 'N',
      help: 'Random seed. The same seed gives the same questions in the same version of Quorumscope.',
      default: 'a random seed, which is printed',
    },
    '--title': {
      value: 'TEXT',
      help: `Title of the quiz, with at most ${MAX_TITLE_LENGTH} characters.`,
      default: 'the name of the protocol, followed by "quiz"',
    },
    '--page': {
      value: 'URL',
      help: 'Public address of your copy of the page, for the links in the feedback.',
      default: 'no links',
    },
    '--out': {
      value: 'FILE',
      help: 'The file to write. For exam.html, the answer key goes into exam-key.html.',
      default: 'a name made of the protocol and the seed; for html, a hash replaces the seed',
    },
  },
  run: async (cli, given) => (await import('./quiz.ts')).writeQuiz(cli, given),
};
