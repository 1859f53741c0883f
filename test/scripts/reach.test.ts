/** Which tests `npm run test:changed` runs for a changed file. */
import { expect, it } from 'vitest';
import { affectedSpecs, affectedTests, testsNamed } from '../../scripts/reach.mjs';

const RULES = 'test/architecture/rules.test.ts';
const CODE = new Map([
  ['src/a.ts', "import { b } from './deep/b.ts';\nimport type {\n  C,\n} from './c.ts';"],
  ['src/deep/b.ts', "const later = () => import('../a.ts');"],
  ['test/a.test.ts', "import { a } from '../src/a.ts';"],
  ['test/program.test.ts', "spawn(fromRoot('scripts/program.mjs'));"],
  [RULES, ''],
]);

it.each([
  [['src/deep/b.ts'], ['test/a.test.ts', RULES]],
  [['test/a.test.ts'], ['test/a.test.ts', RULES]],
  [['scripts/program.mjs'], ['test/program.test.ts', RULES]],
  [['src/c.ts'], [RULES]],
  [['vitest.config.ts'], ['test/a.test.ts', 'test/program.test.ts', RULES]],
  [[], []],
])('chooses the tests in Node for %j', (changed, tests) => {
  expect(affectedTests(changed, CODE)).toEqual(tests);
});

it.each([
  ['src/course/files/lessons/new.lesson.txt', 'test/course/lessons.test.ts'],
  ['src/labs/one/course/new.lesson.txt', 'test/course/lessons.test.ts'],
  ['src/course/files/lectures/new.lesson.txt', 'test/course/lecture.test.ts'],
  ['src/course/files/challenges/new.challenge.txt', 'test/course/challenges.test.ts'],
  ['src/course/files/challenges/new.challenge.txt', 'test/golden/released-course.slow.test.ts'],
  ['src/course/files/workshop/9.stage.txt', 'test/course/workshop/stages.slow.test.ts'],
])('a change to %s runs %s', (changed, test) => {
  expect(affectedTests([changed], new Map(testsNamed(test).map((path) => [path, ''])))).toEqual([test]);
});

it.each([
  [import.meta.filename, ['test/scripts/reach.test.ts']],
  ['./test/scripts/reach.test.ts', ['test/scripts/reach.test.ts']],
  ['e2e/course/home.', ['test/e2e/course/home.spec.ts']],
  ['test/support/workshop.ts', []],
])('finds the tests for the name %s', (name, tests) => {
  expect(testsNamed(name)).toEqual(tests);
});

const SPECS = {
  lab: 'src/labs/one/test/one.spec.ts',
  other: 'src/labs/one-more/test/more.spec.ts',
  course: 'test/e2e/course/lessons.spec.ts',
  engine: 'test/e2e/engine/reproducible.spec.ts',
};

it.each([
  ['src/labs/one/ui/page.tsx', [SPECS.lab]],
  ['src/labs/one/test/model.test.ts', []],
  ['src/labs/one/README.md', []],
  ['src/course/lessons/model/first.ts', [SPECS.course]],
  ['src/protocols/kit/votes/tally.ts', [SPECS.engine]],
  ['src/core/sim/engine.ts', [SPECS.engine]],
  [SPECS.course, [SPECS.course]],
  ['src/app/stage/stage.css', Object.values(SPECS)],
  ['test/e2e/support/page.ts', Object.values(SPECS)],
  ['biome.json', []],
])('chooses the browser tests for %s', (changed, specs) => {
  expect(affectedSpecs([changed], Object.values(SPECS))).toEqual(specs);
});
