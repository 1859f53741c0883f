/** A stage's file is read whole, or refused with its line. */
import { expect, it } from 'vitest';
import { documentedStage as stage } from '../../../../test/support/workshop.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { isStageFile } from '../../course/path/model/stage-file.ts';
import { parseStage } from '../model/parse-stage.ts';
import { decodeStageLink, encodeStageLink } from '../model/stage-link.ts';

it.each([
  ['id: count-votes', 'id: Count Votes', 2],
  ['hint:', 'hnit:', 5],
  ['VOTE value', 'VOTE value proof[OTHER]', 7],
  ['VOTE value', 'PROPOSE value', 7],
  ['VOTE value', 'REPLY value', 7],
  ['VOTE value', 'VOTE from:view', 7],
  ['VOTE value', 'VOTE view?', 7],
  ['VOTE value', 'VOTE value[PROPOSE]', 7],
  ['VOTE value', `VOTE ${[...'abcdefghi'].map((name) => `${name}:view`)}`, 7],
  ['VOTE value', [...'ABCDEFGHIJKL'].map((name) => `T${name}`).join('\nmessage: '), 18],
  ['VOTE value', 'VOTE proof[SHOW]\nmessage: SHOW proof[VOTE]', 8],
  [/hint:.*/, 'lesson: nowhere', 5],
  [/hint:.*/, 'replicas: 3', 5],
  [/hint:.*/, 'replicas: 6', 5],
  [/hint:.*/, 'solves: log', 5],
  ['validity', 'totality', 8],
  ['crash: R3', 'drop: VOTE from R3', 13],
  ['PROPOSE A to R1', 'PROPOSE null', 17],
  ['PROPOSE A to R1', 'PROPOSE A last=0', 17],
  ['validity', 'safety', 8],
  ['liars: 1', 'liars: 2', 9],
  ['liars: 1', 'liars: 0', 16],
  ['progress: yes', 'progress: no', 1],
  ['progress: yes', 'inputs: A B', 12],
  ['crash: R3', 'crash: R4', 13],
  ['crash: R3', 'crash: R2 R3', 11],
  ['crash: R3', 'deliver: VOET', 13],
  ['crash: R3', 'deliver: VOTE to', 13],
  ['liar: R0', '', 17],
  ['PROPOSE A to R1', 'PROPOSE to R1', 17],
  ['PROPOSE A to R1', 'PROPOSE A to R0', 17],
  ['PROPOSE A to R1', 'PROPOSE A from R1', 17],
  ['PROPOSE A to R1', 'PROPOSE A [VOTE A]', 17],
  ['PROPOSE A to R1', `PROPOSE A ${'['.repeat(9_000)}`, 17],
  ['## Start', '## Begin', 22],
  ['## Start', '## Solution', 1],
  [/```\n$/, '', 23],
])('refuses change %#, of %s', (before, after, line) => {
  expect(parseStage(stage.replace(before, after)).problem).toMatch(
    new RegExp(`^expected .*found .*line ${line}$`),
  );
});

it('opens an assigned stage without its unknown lesson', () => {
  expect(parseStage(stage.replace(/hint:.*/, 'lesson: nowhere'), { isAssigned: true }).value.lesson).toBe(
    null,
  );
});

it('reads empty and named fields', () => {
  const text = stage.replace('VOTE value', 'VOTE value? last:view?').replace('VOTE A', 'VOTE null last=-1');
  const { messages, attacks } = parseStage(text).value;
  expect(messages.VOTE).toEqual({ value: 'value?', last: 'view?' });
  expect(attacks[1].steps[2].message).toMatchObject({ value: 2, fields: { last: -1 } });
});

it('reads a file as Windows saves it, and replicas between commas', () => {
  const text = `\ufeff${stage.replaceAll('\n', ' \r\n').replaceAll('R2 R3', 'R2, R3')}`;
  expect(parseStage(text).value).toEqual({ ...parseStage(stage).value, text });
});

it.each(['Headline:', 'headline :', 'headline：'])('a file with “%s” is a stage, and no code', (key) => {
  const text = stage.replace('headline:', key);
  expect([isStageFile('', text), isStageFile('', parseStage(text).value.start)]).toEqual([true, false]);
});

it('a link holds a stage and code, and nothing else passes for one', () => {
  const link = encodeStageLink({ stage, code: 'é' });
  expect(decodeStageLink(link).value).toEqual({ stage, code: 'é' });
  for (const bad of ['', link.slice(0, -9), encodeLink({ stage: 1 })])
    expect(decodeStageLink(bad)).toMatchObject({ ok: false, problem: expect.stringContaining('a stage') });
});
