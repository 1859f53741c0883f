/**
 * Tells whether two challenge files are versions of one challenge: a translation, or a correction of its
 * words.
 */
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import type { Challenge, ChallengeAct } from './challenge.ts';
import { exactKey } from './seed.ts';
import { TOOLS_VERSION } from './tools.ts';

/** These lines are only shown or checked. They do not change what a turn does. */
const WORDS = ['say', 'show', 'check'];

/** True if both have the same scene, limits, tools, goal, acts and adversary. */
export function haveSameRules(a: Challenge, b: Challenge): boolean {
  return rulesId(a) === rulesId(b);
}

/**
 * The texts of a challenge, starting with the one on which a game was most likely played. A game that does
 * not name its rules comes from an earlier release.
 */
export function likeliestFirst(
  current: Challenge,
  earlier: readonly Challenge[],
  rules: string | undefined,
): readonly Challenge[] {
  if (rules === undefined) return [...earlier, current];
  return [current, ...earlier].sort((a, b) => Number(rulesId(b) === rules) - Number(rulesId(a) === rules));
}

/** Capitals, spaces and punctuation make no difference. */
export function isSimilarTitle(a: string, b: string): boolean {
  const plain = (title: string): string => exactKey(title).replace(/\p{P}/gu, '');
  return plain(a) === plain(b);
}

/** A short digest of all that `haveSameRules` compares. */
export function rulesId({
  scene,
  endMs,
  waitMs,
  budget,
  tools,
  tries,
  seed,
  goal,
  acts,
  adversary,
}: Challenge): string {
  const rules = (lines: readonly ScriptLine[]): readonly string[] =>
    lines.filter(({ key }) => !WORDS.includes(key)).map(({ key, text }) => `${key}: ${text}`);
  const actRules = ({ label }: ChallengeAct): readonly string[] => rules(label.lines);
  const lines = [
    rules(scene),
    rules(goal.map(({ claim }) => claim)),
    acts.map(actRules),
    adversary.map(actRules),
    ...(tools.length > 0 ? [[TOOLS_VERSION, ...tools]] : []),
  ];
  const text = JSON.stringify([endMs, waitMs, budget, tries, seed, lines]);
  return sha256Hex(new TextEncoder().encode(text)).slice(0, 16);
}
