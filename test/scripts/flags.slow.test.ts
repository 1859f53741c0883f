/** A script with flags of its own refuses what it does not know, in one line that says how to call it. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';

test.each(['start.mjs', 'test.mjs', 'generate.mjs', 'ensure.mjs', 'prepare.mjs', 'serve.mjs', 'size.mjs'])(
  '%s refuses an unknown flag',
  (program) => {
    const { status, stdout, stderr } = call(program, '--no-such-flag');
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^Unknown.*--no-such-flag.*\n$/);
  },
);

test('npm test refuses a name that fits no test', () => {
  const { status, stderr } = call('test.mjs', 'no-such-file');
  expect([status, stderr]).toEqual([2, expect.stringContaining('no-such-file')]);
});

test.each(['0/4', '5/4', 'half'])('the soak refuses the part %s', (part) => {
  const { status, stderr } = call('test.mjs --suite soak --shard', part);
  expect([status, stderr]).toEqual([2, expect.stringContaining(part)]);
});

test('npm start -- --help names every flag', () => {
  const { status, stdout, stderr } = call('start.mjs', '--help');
  expect([status, stderr]).toEqual([0, '']);
  expect(stdout.match(/--[\w-]+ /g)).toEqual(expect.arrayContaining(['--port ', '--no-open ', '--dev ']));
});

function call(program: string, flag: string) {
  const [script = '', ...args] = program.split(' ');
  return spawnSync(process.execPath, [fromRoot(`scripts/${script}`), ...args, flag], { encoding: 'utf8' });
}
