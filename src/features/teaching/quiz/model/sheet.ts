/**
 * A quiz as HTML, which all formats and the preview share. It needs no styles or pictures, because course
 * sites remove many of them. Links stand only in the feedback, because a run gives the answer away.
 */
import { digestValue } from '../../../../core/kernel/crypto/hash.ts';
import { EDITION } from '../../../../core/scenario/edition.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { type Markup, tag } from '../../../../core/text/markup.ts';
import { endpointName } from '../../../../core/text/names.ts';
import type { SeatContent, SeatTable } from '../../../practice/model/pack/shown.ts';
import type { ClusterQuestion, Quiz, QuizReason, StepQuestion } from '../../../practice/model/quiz.ts';
import type { PracticeChoice, PracticeRule } from '../../../practice/model/round.ts';

export interface QuizSheet {
  /** A hash of the content, so that a course site never takes one quiz for another. */
  readonly id: string;
  readonly title: string;
  /** How to draw the same questions again. It is for the teacher, because it leads to the key. */
  readonly origin: string;
  readonly items: readonly SheetItem[];
}

export interface SheetItem {
  /** From 1. */
  readonly number: number;
  readonly body: readonly Markup[];
  readonly options: readonly SheetOption[];
  readonly feedback: readonly Markup[];
}

export interface SheetOption {
  readonly letter: string;
  readonly text: string;
  readonly isRight: boolean;
  readonly feedback: readonly Markup[];
}

/** @param page the address of the page that the links open, without a `#`; null for no links */
export function buildSheet(quiz: Quiz, page: string | null, customTitle: string): QuizSheet {
  const title = customTitle.trim() || `${quiz.title} quiz`;
  const items = quiz.questions.map((question, index) => {
    const { body, feedback, remarks } =
      question.kind === 'step' ? stepContent(question, quiz, page) : clusterContent(question, quiz, page);
    const options = question.choices.map(({ text }, position) => ({
      letter: String.fromCharCode('a'.charCodeAt(0) + position),
      text,
      isRight: position === question.key,
      feedback: remarks[position] ?? [],
    }));
    return { number: index + 1, body, options, feedback };
  });
  const digest = digestValue([title, ...items.flatMap(({ body }) => body)]);
  const kind = quiz.kind ? `, kind “${quiz.kind}”` : '';
  const origin = `${quiz.title}, seed ${quiz.seed}${kind}, edition ${EDITION} of Quorumscope`;
  return { id: `quorumscope_${digest.slice(0, 16)}`, title, origin, items };
}

interface ItemContent extends Pick<SheetItem, 'body' | 'feedback'> {
  /** The feedback for each choice. */
  readonly remarks: readonly (readonly Markup[])[];
}

function clusterContent(question: ClusterQuestion, { protocol }: Quiz, page: string | null): ItemContent {
  const { intro, tables, prompt, choices, reasons } = question;
  return {
    body: [tag('p', {}, intro), ...tables.flatMap(table), tag('p', {}, tag('strong', {}, prompt))],
    feedback: reasons.map((reason) => reasonWithLink(reason, protocol, page)),
    remarks: choices.map(({ mistake }) => (mistake ? [`This answer assumes that ${mistake}.`] : [])),
  };
}

function stepContent(question: StepQuestion, { protocol, title }: Quiz, page: string | null): ItemContent {
  const { why, rule, mistake, session, cursor, choices } = question;
  return {
    body: stepBody(question, title),
    feedback: [
      reasonWithLink({ text: why, run: { session, cursor } }, protocol, page),
      tag('p', {}, `The rule: ${cite(rule)}`),
      tag('p', {}, `A common mistake is to assume that ${mistake}.`),
    ],
    remarks: choices.map((choice) => choiceFeedback(choice, rule, page && `${page}#/${protocol}`)),
  };
}

function stepBody({ shown, prompt }: StepQuestion, protocol: string): Markup[] {
  const { self, assumption, facts, tables, timers, input } = shown;
  const lines = facts.map((fact) => tag('li', {}, `${fact.name}: `, withValue(fact)));
  if (timers.length > 0) lines.push(tag('li', {}, `running timers: ${timers.join(', ')}`));
  const event = input.from === null ? 'Now' : `Now ${input.title} arrives from ${endpointName(input.from)}`;
  return [
    tag('p', {}, `You are ${endpointName(self)} in ${protocol}. ${assumption} This is your state:`),
    tag('ul', {}, lines),
    ...tables.flatMap(table),
    tag('p', {}, `${event}: `, withValue(input)),
    ...(input.table ? table(input.table) : []),
    tag('p', {}, tag('strong', {}, prompt)),
  ];
}

function withValue({ value, text }: SeatContent): Markup[] {
  return value ? [tag('strong', {}, value), ` ${text}`] : [text];
}

/** Moodle shows a `caption` as a large heading, and leaves no space below a table. */
function table({ title, columns, rows }: SeatTable): Markup[] {
  const heads = columns.map((column) => tag('th', { scope: 'col' }, column));
  const lines = rows.map(({ label, cells }) => {
    const data = cells.map(({ values, text }) =>
      tag('td', {}, values.length > 0 || text ? withValue({ value: values.join(' and '), text }) : 'none'),
    );
    return tag('tr', {}, label ? tag('th', { scope: 'row' }, label) : tag('td'), data);
  });
  const head = tag('thead', {}, tag('tr', {}, tag('td'), heads));
  const look = { border: 1, cellPadding: 4, style: 'margin-bottom: 1em' };
  return [tag('p', {}, tag('em', {}, title)), tag('table', look, head, tag('tbody', {}, lines))];
}

function reasonWithLink({ text, run }: QuizReason, protocol: string, page: string | null): Markup {
  const withLink = (hash: string): Markup =>
    tag('p', {}, `${text} `, tag('a', { href: `${page}#${hash}` }, 'Open this run'));
  if (run === undefined || page === null) return tag('p', {}, text);
  if (typeof run === 'string') return withLink(`/${protocol}/${run}?edition=${EDITION}`);
  const link = encodeLink(run.session);
  return link === null
    ? tag('p', {}, `${text} The run is too large for a link.`)
    : withLink(`${link}?at=${run.cursor}`);
}

/** The rule of the question is not repeated. */
function choiceFeedback(
  { breaks, refutation }: PracticeChoice,
  asked: PracticeRule,
  protocolUrl: string | null,
): Markup[] {
  const rule = breaks && breaks.id !== asked.id ? [`This breaks a rule: ${cite(breaks)} `] : [];
  if (refutation === undefined) return rule;
  if (protocolUrl === null) return [...rule, `Another run shows this mistake. ${refutation.why}`];
  const href = `${protocolUrl}/${refutation.scenario}?edition=${EDITION}`;
  return [...rule, tag('a', { href }, 'Another run shows this mistake'), `. ${refutation.why}`];
}

function cite({ says, source }: PracticeRule): string {
  return `${says} (${source})`;
}
