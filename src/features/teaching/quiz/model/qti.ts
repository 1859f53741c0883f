/**
 * A quiz as a package of IMS QTI 1.2, in the form that Canvas imports. Canvas reads the title and the
 * settings from a file of its own, and finds that file by the identifier of the assessment.
 */

import {
  type Markup,
  type MarkupElement,
  printMarkup,
  tag,
  xmlDocument,
} from '../../../../core/text/markup.ts';
import { writeZip } from '../../sites/model/write-zip.ts';
import type { QuizSheet, SheetItem, SheetOption } from './sheet.ts';

const RESPONSE = 'response1';
/** Canvas knows feedback by these names. */
const GENERAL_FEEDBACK = 'general_fb';
const feedbackId = (option: string): string => `${option}_fb`;

export function qtiQuiz(sheet: QuizSheet): Uint8Array<ArrayBuffer> {
  const { id } = sheet;
  const [questions, settings] = [`${id}/${id}.xml`, `${id}/assessment_meta.xml`];
  return writeZip(
    new Map([
      ['imsmanifest.xml', xmlDocument(manifest(id, questions, settings))],
      [questions, xmlDocument(assessment(sheet))],
      [settings, xmlDocument(canvasSettings(sheet))],
    ]),
  );
}

function manifest(id: string, questions: string, settings: string): MarkupElement {
  const settingsId = `${id}_settings`;
  const type = 'associatedcontent/imscc_xmlv1p1/learning-application-resource';
  const resources = [
    tag(
      'resource',
      { identifier: id, type: 'imsqti_xmlv1p2' },
      tag('file', { href: questions }),
      tag('dependency', { identifierref: settingsId }),
    ),
    tag('resource', { identifier: settingsId, type, href: settings }, tag('file', { href: settings })),
  ];
  return tag(
    'manifest',
    { identifier: `${id}_manifest`, xmlns: 'http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1' },
    tag('metadata', {}, tag('schema', {}, 'IMS Content'), tag('schemaversion', {}, '1.1.3')),
    tag('organizations'),
    tag('resources', {}, resources),
  );
}

function canvasSettings({ id, title, items }: QuizSheet): MarkupElement {
  return tag(
    'quiz',
    { identifier: id, xmlns: 'http://canvas.instructure.com/xsd/cccv1p0' },
    tag('title', {}, title),
    tag('shuffle_answers', {}, 'true'),
    // The feedback gives the answers away.
    tag('hide_results', {}, 'always'),
    tag('quiz_type', {}, 'assignment'),
    tag('points_possible', {}, String(items.length)),
  );
}

function assessment({ id, title, origin, items }: QuizSheet): MarkupElement {
  const section = tag('section', { ident: 'root_section' }, ...items.map((item) => question(item, id)));
  return tag(
    'questestinterop',
    { xmlns: 'http://www.imsglobal.org/xsd/ims_qtiasiv1p2' },
    tag('qticomment', {}, origin),
    tag('assessment', { ident: id, title }, section),
  );
}

type NamedOption = SheetOption & { readonly ident: string };

function question(item: SheetItem, quiz: string): Markup {
  const id = `${quiz}_${item.number}`;
  const options = item.options.map((option): NamedOption => ({ ...option, ident: `${id}_${option.letter}` }));
  const explained = options.filter(({ feedback }) => feedback.length > 0);
  const labels = options.map(({ ident, text }) => tag('response_label', { ident }, material([text])));
  const response = tag(
    'response_lid',
    { ident: RESPONSE, rcardinality: 'Single' },
    tag('render_choice', {}, labels),
  );
  const fields = [field('question_type', 'multiple_choice_question'), field('points_possible', '1')];
  return tag(
    'item',
    { ident: id, title: `Question ${item.number}` },
    tag('itemmetadata', {}, tag('qtimetadata', {}, fields)),
    tag('presentation', {}, material(item.body), response),
    scoring(
      options.filter(({ isRight }) => isRight),
      explained,
    ),
    itemFeedback(GENERAL_FEEDBACK, item.feedback),
    explained.map(({ ident, feedback }) => itemFeedback(feedbackId(ident), feedback)),
  );
}

function scoring(right: readonly NamedOption[], explained: readonly NamedOption[]): Markup {
  const when = (condition: Markup, effect: Markup, goesOn: 'Yes' | 'No'): Markup =>
    tag('respcondition', { continue: goesOn }, tag('conditionvar', {}, condition), effect);
  const isChosen = (ident: string): Markup => tag('varequal', { respident: RESPONSE }, ident);
  const display = (linkrefid: string): Markup =>
    tag('displayfeedback', { feedbacktype: 'Response', linkrefid });
  const fullScore = tag('setvar', { action: 'Set', varname: 'SCORE' }, '100');
  return tag(
    'resprocessing',
    {},
    tag('outcomes', {}, tag('decvar', { varname: 'SCORE', vartype: 'Decimal', minvalue: 0, maxvalue: 100 })),
    when(tag('other'), display(GENERAL_FEEDBACK), 'Yes'),
    explained.map(({ ident }) => when(isChosen(ident), display(feedbackId(ident)), 'Yes')),
    right.map(({ ident }) => when(isChosen(ident), fullScore, 'No')),
  );
}

function field(label: string, entry: string): Markup {
  return tag('qtimetadatafield', {}, tag('fieldlabel', {}, label), tag('fieldentry', {}, entry));
}

function itemFeedback(ident: string, content: readonly Markup[]): Markup {
  return tag('itemfeedback', { ident }, tag('flow_mat', {}, material(content)));
}

function material(content: readonly Markup[]): Markup {
  return tag('material', {}, tag('mattext', { texttype: 'text/html' }, printMarkup(...content)));
}
