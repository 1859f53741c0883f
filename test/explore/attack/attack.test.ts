/** The search for attacks, on PBFT. Other packs have their own test/product/search.slow.test.ts. */

import { describe, expect, it } from 'vitest';
import { buildAttack } from '../../../src/explore/attack/attack-of.ts';
import { createExhaustiveSearcher } from '../../../src/explore/attack/exhaustive.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { protocolIds } from '../../support/runs/budget.ts';
import { parseQuestion, readQuery } from '../../support/search/question.ts';
import {
  expectGuidedAttack,
  expectShortest,
  expectStatesOfEngine,
  listViolated,
  runSearch,
} from '../../support/search/searches.ts';

const says = goldenWords();

describe('the exhaustive search', () => {
  it('finds the shortest attack', () =>
    expectShortest(
      'bug=short-prepare-quorum&timeouts=0&crashes=0',
      'pbft/prepared-unique',
      'behave deliver deliver deliver alter deliver',
    ));

  it('ends when its memory is full', async () => {
    const method = await createExhaustiveSearcher(parseQuestion(''), 500_000);
    while (method.progress().ended === null) expect(await method.run()).toBeNull();
    expect(method.progress().ended).toBe('memory');
  });

  it('leads to the same states as the engine', () => expectStatesOfEngine('pbft'));
});

describe('the guided search', () => {
  it('finds an attack that needs the bug, and is silent without it', () =>
    expectGuidedAttack('bug=empty-prepared-set'));

  it('looks for a fork if too many lie, and shrinks what it finds', async () => {
    const { found } = await runSearch('liars=2&method=guided', 1_000);
    const attack = await buildAttack(found ?? expect.unreachable(), () => false);
    expect(await listViolated(attack)).toContain('agreement');
    expect(attack.acts.length).toBeLessThan(found?.commands.length ?? 0);
  });
});

it.each(['bug=unknown', 'replicas=2', 'liars=3', 'seconds=1.5', 'goal=all'])(
  'a question that cannot be asked names its place: %s',
  (query) => {
    const read = readQuery(query);
    says(read.ok ? null : read.problem);
  },
);

it('an unknown protocol is refused with the known ones', () => {
  const { problem } = readQuery('protocol=constructor');
  says(problem.replace(protocolIds.join(', '), 'ALL'));
});
