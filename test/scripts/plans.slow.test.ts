/** What `npm run test:changed` would run for changes in the real project. */
import { describe, expect, it } from 'vitest';
import { allCode, isQuick, testsNamed } from '../../scripts/reach.mjs';
import { listGeneratedTests } from '../../scripts/testing/generated.mjs';
import { findKitUsers } from '../../scripts/testing/kit-users.mjs';
import { planForChanges } from '../../scripts/testing/plans.mjs';
import { packs } from '../../src/assembly/protocols.ts';

const code = allCode();
const ids = packs.map(({ definition }) => definition.id);

const REFERENCE = 'test/architecture/reference.slow.test.ts';
const SCHEMA = 'test/core/scenario/json-schema-file.test.ts';

function planFor(path: string) {
  const { generated = [], vitest = [], playwright = [], rows = [] } = planForChanges([path], code);
  const pattern = new RegExp(rows.at(-1) ?? '$^');
  const tests = [...generated, ...vitest, ...playwright];
  return { tests, protocolsWithRows: ids.filter((id) => pattern.test(id)) };
}

describe('a part of the kit', () => {
  it('serves those who import a name that depends on it', () => {
    const planted = new Map([
      ['src/protocols/kit/index.ts', "export { a as b, type T } from './a.ts';\nexport { c } from './c.ts';"],
      ['src/protocols/kit/a.ts', "import { inner } from './deep/inner.ts';"],
      ['src/protocols/kit/c.ts', "import type { Inner } from './deep/inner.ts';"],
      ['src/protocols/one/steps.ts', "import {\n  c,\n  b as mine,\n} from '../kit/index.ts';"],
      ['src/protocols/two/steps.ts', "import { c, type T } from '../kit/index.ts';"],
      ['src/protocols/two/test/support.ts', "import { b } from '../../kit/index.ts';"],
    ]);
    expect(findKitUsers(['src/protocols/kit/deep/inner.ts'], planted)).toEqual(['one']);
  });

  it('that serves few protocols runs all their tests and their rows', () => {
    const users = ids.filter((id) => code.get(`src/protocols/${id}/index.ts`)?.includes('certifiedChain('));
    const { tests, protocolsWithRows } = planFor('src/protocols/kit/certified/voting.ts');
    expect(protocolsWithRows).toEqual(users);
    const own = tests.filter((path) => path.startsWith('src/protocols/'));
    expect(own).toEqual(expect.arrayContaining(users.flatMap((id) => testsNamed(`src/protocols/${id}/`))));
    expect(tests).not.toContain('src/protocols/pbft/test/seeds.slow.test.ts');
  });

  it('that serves all protocols runs their quick tests and their rows', () => {
    const { tests, protocolsWithRows } = planFor('src/protocols/kit/define.ts');
    expect(protocolsWithRows).toEqual(ids);
    expect(tests).toEqual(expect.arrayContaining(testsNamed('src/protocols/').filter(isQuick)));
    expect(tests).not.toContain('src/features/situations/test/pbft/enumeration.slow.test.ts');
  });
});

describe('generated files', () => {
  it.each([
    ['src/protocols/pbft/ordering/rules.ts', REFERENCE],
    ['src/protocols/pbft/options.ts', SCHEMA],
    ['src/protocols/kit/certified/define.ts', SCHEMA],
    ['src/core/sim/report-types.ts', REFERENCE],
    ['src/cli/swarm/swarm.ts', REFERENCE],
    ['src/protocols/pbft/README.md', REFERENCE],
    ['src/protocols/pbft/test/fixtures/planted-bugs.json', REFERENCE],
    ['public/schema/scenario.schema.json', SCHEMA],
    ['src/features/proofs/protocols/pbft/model.ts', 'src/features/proofs/test/results.slow.test.ts'],
    ['src/protocols/pbft/messages.ts', 'test/app/stage/drawing.test.ts'],
    ['src/features/course/script/service/acts.ts', 'src/features/course/test/manual.test.ts'],
    ['src/cli/swarm/swarm.ts', 'test/architecture/readme.slow.test.ts'],
  ])('a change to %s runs %s', (changed, test) => {
    expect(planFor(changed).tests).toContain(test);
  });

  it('are not checked after a change that cannot outdate them', () => {
    expect(planForChanges(['test/e2e/main-path.spec.ts'], code).generated).toBeUndefined();
  });

  it('are rewritten by no test of a golden file', () => {
    expect(listGeneratedTests(code).filter((path) => path.startsWith('test/golden/'))).toEqual([]);
  });
});
