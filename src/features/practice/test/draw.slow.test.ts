/** Rounds and quizzes: their requests, their limits, and that a seed always gives the same ones. */

import { expect, test } from 'vitest';
import { createEngine } from '../../../engine/engine.ts';
import { MAX_QUESTIONS, QUESTION_KINDS } from '../model/quiz.ts';
import { stateKey } from '../model/repeats.ts';
import { DECISIONS } from '../model/round.ts';
import { listPractice, loadPractice } from '../service/protocols.ts';
import { drawQuiz } from '../service/quiz.ts';
import { drawRound } from '../service/round.ts';
import { practiceCalls } from '../ui/calls.ts';
import { checkQuestion, unwrap } from './support/check.ts';

const protocols = await listPractice();

test.each(protocols)('$id: a round has its decisions in one correct seat', async ({ id }) => {
  const { decisions, liars } = unwrap(await drawRound({ protocol: id, seed: 1, role: 'follower' }));
  const cursors = decisions.map(({ cursor }) => cursor);
  expect(cursors).toHaveLength(DECISIONS);
  expect(cursors).toEqual([...new Set(cursors)].sort((a, b) => a - b));
  for (const decision of decisions) {
    expect(decision).toMatchObject({ shown: { self: decisions[0].shown.self }, rule: { role: 'follower' } });
    expect(liars).not.toContain(decision.shown.self);
    await checkQuestion(id, decision);
  }
});

test('the engine and the grader get the same round of a seed', async () => {
  const request = { protocol: 'pbft', seed: 2, missed: ['pbft/false-new-view', 'no such rule'] };
  const round = unwrap(await practiceCalls(createEngine()).practiceRound(request));
  expect(structuredClone(round)).toEqual(unwrap(await drawRound(request)));
  expect(round.decisions.map(({ rule }) => rule.id)).toContain('pbft/false-new-view');
});

test('a round asks once at most about the pacemaker, and names it there', async () => {
  const { decisions } = unwrap(await drawRound({ protocol: 'hotstuff', seed: 1, missed: ['hotstuff/join'] }));
  expect(decisions.filter(({ shown }) => shown.input.title === 'TIMEOUT')).toMatchObject([
    { shown: { assumption: expect.stringContaining('DiemBFT') } },
  ]);
});

test('a new round never asks what an earlier answer has revealed', async () => {
  const { decisions } = unwrap(await drawRound({ protocol: 'raft', seed: 3, version: 2 }));
  const kinds = decisions.map(({ rule, choices, key }) => `${rule.id} ${choices[key].action}`);
  expect(new Set(kinds).size).toBe(kinds.length);
});

test('a round after chapter 1 has no view change, and counts to the quorum on its screen', async () => {
  const request = { protocol: 'pbft', seed: 557415, version: 2, chapter: 1, missed: ['pbft/join'] };
  const { decisions } = unwrap(await drawRound(request));
  for (const { shown } of decisions) expect(shown.input.title).toMatch(/PREPARE|COMMIT/);
  const { shown, why } = decisions.find(({ choices, key }) => choices[key].action === 'COMMIT');
  const quorum = shown.facts.find(({ name }) => name === 'quorum').text;
  expect(why.match(/\d+/g)).toEqual([quorum, quorum]);
});

test('a quiz has all kinds, and no question twice', async () => {
  const { questions, shortfall } = unwrap(await drawQuiz({ protocol: 'pbft', seed: 1, count: 4 }));
  expect(new Set(questions.map(({ kind }) => kind))).toEqual(new Set(QUESTION_KINDS));
  expect(new Set(questions.map(({ prompt }) => prompt)).size).toBe(4);
  expect(shortfall).toBeUndefined();
});

test('a quiz that finds too few questions says so', async () => {
  const quiz = unwrap(await drawQuiz({ protocol: 'pbft', seed: 1, count: 77, kind: 'rule' }));
  expect(quiz.shortfall).toContain('77');
  expect(new Set(quiz.questions.map(({ topic }) => topic)).size).toBe(quiz.questions.length);
});

test('two states are the same if only their replicas, values and ballots have other names', () => {
  const keyOf = (text) => stateKey(text.split(';').map((row) => row.split(' ')));
  expect(keyOf('1 A;2 B;2 B')).toBe(keyOf('10 A;9 C;10 A'));
  expect(keyOf('1 A;2 B;2 B')).not.toBe(keyOf('2 A;1 B;1 B'));
  expect(keyOf('1 A;2 B;2 B')).not.toBe(keyOf('1 A;2 A;2 A'));
});

test.each([
  [drawRound, { protocol: 'nothing' }, protocols.map(({ id }) => id).join(', ')],
  [drawRound, { seed: -1 }, '-1'],
  [drawRound, { version: 3 }, 'version 3'],
  [drawRound, { role: 'leader', chapter: 1 }, 'chapter 1'],
  [drawRound, { role: 'king' }, 'follower'],
  [drawQuiz, { seed: 0.5 }, '0.5'],
  [drawQuiz, { count: 0 }, `${MAX_QUESTIONS}`],
  [drawQuiz, { count: MAX_QUESTIONS + 1 }, `${MAX_QUESTIONS}`],
])('bad request %# is refused', async (draw, bad, named) => {
  expect((await draw({ protocol: 'pbft', seed: 1, count: 1, ...bad })).problem).toContain(named);
});

test('a step that is taken too early is answered with its own count, and a jump is announced', async () => {
  const request = { protocol: 'pbft', version: 2, chapter: 1, seed: 308490 };
  const { decisions } = unwrap(await drawRound(request));
  const proposal = decisions.find(({ rule }) => rule.id === 'pbft/prepare');
  const whyNot = (action) => proposal.choices.find((choice) => choice.action === action).whyNot;
  expect(whyNot('decide')).toMatch(/3 COMMITs for B.*none/);
  expect(whyNot('COMMIT')).toMatch(/3 PREPARE votes for B.* 1\b/);
  expect(decisions[0].jump).toBeUndefined();
  expect(decisions[2].jump).toMatch(/view 1.*slot 3/);
});

test('a follower that refuses a matching message is told of the check, and not of its entries', async () => {
  const { decisions } = unwrap(await drawRound({ protocol: 'raft', version: 2, seed: 476969 }));
  const { choices, rule } = decisions[1];
  expect(rule.id).toBe('raft/late-entries');
  expect(choices.find(({ action }) => action === 'refuse')).toMatchObject({
    breaks: { id: 'raft/log-check' },
    whyNot: expect.stringMatching(/slot 2\b/),
  });
});

test.each(protocols)('$id: a choice with a rule of its own can say why it is wrong', async ({ id }) => {
  const { practice } = unwrap(await loadPractice({ protocol: id, seed: 1 }));
  // Paxos's reasons all compare the two ballots, which also explains a wrong refusal.
  const isExplained = ({ rule, whyNot }) => rule === undefined || whyNot !== undefined || rule === 'promise';
  const choices = practice.situations.flatMap((situation) => situation.choices);
  expect(choices.filter((choice) => !isExplained(choice))).toEqual([]);
});
