/** Which tests `npm run test:changed` runs for a changed file. */
import { expect, it } from 'vitest';
import { affectedRows, affectedTests, testsNamed } from '../../scripts/reach.mjs';

const CODE = new Map([
  ['src/a.ts', "import { b } from './deep/b.ts';\nimport type {\n  C,\n} from './c.ts';"],
  ['src/deep/b.ts', "const later = () => import('../a.ts');"],
  ['src/all.ts', "import './a.ts';\nimport './protocols/one/steps.ts';"],
  ['src/protocols/one/test/one.test.ts', ''],
  ['src/protocols/one-more/test/more.test.ts', ''],
  ['src/features/teaching/test/editor/drafts.test.ts', ''],
  ['src/features/teaching/test/grading/grades.test.ts', ''],
  ['test/a.test.ts', "import { a } from '../src/a.ts';"],
  ['test/all.test.ts', "import '../src/all.ts';"],
  ['test/program.test.ts', "spawn(fromRoot('scripts/program.mjs'));"],
  ['test/app/parts/button.test.ts', ''],
  ['test/e2e/main-path.spec.ts', ''],
  ['test/e2e/stage/board.spec.ts', ''],
]);

it.each([
  ['src/deep/b.ts', ['test/a.test.ts']],
  ['test/a.test.ts', ['test/a.test.ts']],
  ['test/a.words.txt', ['test/a.test.ts']],
  ['scripts/program.mjs', ['test/program.test.ts']],
  ['src/c.ts', []],
  ['src/protocols/one/steps.ts', ['src/protocols/one/test/one.test.ts']],
  ['src/features/teaching/editor/service.ts', ['src/features/teaching/test/editor/drafts.test.ts']],
  ['src/protocols/one/README.md', []],
  ['src/app/parts/button.tsx', ['test/app/parts/button.test.ts', 'test/e2e/main-path.spec.ts']],
  ['src/app/stage/stage.css', ['test/e2e/main-path.spec.ts', 'test/e2e/stage/board.spec.ts']],
])('chooses the tests nearest to %s', (changed, tests) => {
  expect(affectedTests([changed], CODE)).toEqual(tests);
});

it('chooses only the rows of a changed protocol, in shared tests that exist', () => {
  const { files, pattern } = affectedRows(['src/protocols/one/steps.ts']);
  expect(['one seed 3', 'none seed 3'].map((name) => new RegExp(pattern).test(name))).toEqual([true, false]);
  const all = testsNamed('test/');
  expect(files.filter((file) => !all.some((path) => path.startsWith(file)))).toEqual([]);
  expect(affectedRows(['src/protocols/kit/index.ts', 'src/protocols/one/README.md'])).toBeNull();
});

it.each([
  ['src/features/course/files/lessons/new.lesson.txt', 'src/features/course/test/lessons.slow.test.ts'],
  ['src/features/one/course/new.lesson.txt', 'src/features/course/test/lessons.slow.test.ts'],
  ['src/features/course/files/lectures/new.lesson.txt', 'src/features/course/test/cues.slow.test.ts'],
  [
    'src/features/course/files/challenges/new.challenge.txt',
    'src/features/course/test/challenges.slow.test.ts',
  ],
  ['src/features/course/files/challenges/new.challenge.txt', 'test/golden/released-course.slow.test.ts'],
  ['src/features/course/challenges/service/new.ts', 'src/features/course/test/challenge-rules.slow.test.ts'],
  ['src/features/workshop/stages/9.stage.txt', 'src/features/workshop/test/stages.slow.test.ts'],
])('a change to %s runs %s', (changed, test) => {
  expect(affectedTests([changed], new Map(testsNamed(test).map((path) => [path, ''])))).toEqual([test]);
});

it.each([
  [import.meta.filename, ['test/scripts/reach.test.ts']],
  ['./test/scripts/reach.test.ts', ['test/scripts/reach.test.ts']],
  ['e2e/home.', ['src/features/course/test/e2e/home.spec.ts']],
  ['test/support/workshop.ts', []],
])('finds the tests for the name %s', (name, tests) => {
  expect(testsNamed(name)).toEqual(tests);
});
