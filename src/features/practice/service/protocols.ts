/** Finds the protocols that have practice, and loads the data of one. */

import { findPack } from '../../../assembly/loaded.ts';
import { loadEverything, loadPack } from '../../../assembly/on-demand/load.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { offerIds } from '../../../core/scenario/ids.ts';
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import type { Pack } from '../../../protocols/pack.ts';
import type { PackExam } from '../model/pack/exam.ts';
import type { PackPractice } from '../model/pack/practice.ts';
import type { PracticeProtocol, PracticeRule, RoundRequest } from '../model/round.ts';
import { served } from '../protocols/served.ts';

export interface LoadedPractice {
  readonly pack: Pack;
  readonly practice: PackPractice;
}

/** A user's protocol with the name of a pack has another state, so the practice does not fit it. */
async function loadData(protocol: string): Promise<LoadedPractice | null> {
  const pack = findPack(protocol);
  if (pack === undefined || !served.includes(protocol)) return null;
  return { pack, practice: (await import(`../protocols/${protocol}/practice.ts`)).practice };
}

/** The questions about states and changed rules, for a protocol that has practice. */
export async function loadExam(protocol: string): Promise<PackExam> {
  return (await import(`../protocols/${protocol}/exam.ts`)).exam;
}

export async function listPractice(): Promise<PracticeProtocol[]> {
  await loadEverything();
  return (await Promise.all(served.map(loadData))).flatMap((data) => {
    if (data === null) return [];
    const { id, title } = data.pack.definition;
    return { id, title, rules: Object.keys(data.practice.rules).map((name) => describeRule(data, name)) };
  });
}

/** Checks the protocol and the seed of a request. */
export async function loadPractice({ protocol, seed }: RoundRequest): Promise<Checked<LoadedPractice>> {
  if (!Number.isSafeInteger(seed) || seed < 0)
    return refuse(`expected a whole number from 0 as the seed, found ${show(seed)}`);
  await loadPack(protocol);
  const data = await loadData(protocol);
  if (data !== null) return accept(data);
  const ids = (await listPractice()).map(({ id }) => id);
  return refuse(`expected a protocol with practice (${offerIds(ids, protocol)}), found ${show(protocol)}`);
}

export function describeRule({ pack: { definition }, practice }: LoadedPractice, name: string): PracticeRule {
  const rule = practice.rules[name];
  const cited = definition.rules[`${definition.id}/${rule?.cites}`];
  invariant(
    rule !== undefined && cited !== undefined,
    `expected a rule of ${definition.title}, found ${name}`,
  );
  const { title, says, leader } = rule;
  return {
    id: `${definition.id}/${name}`,
    title,
    says,
    source: rule.source ?? cited.source,
    role: leader ? 'leader' : 'follower',
  };
}
