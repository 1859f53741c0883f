/** `try` and `check` refuse what they cannot judge, and keep the size of the cluster that was asked for. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parseSearchFlags } from '../../../src/cli/check.ts';
import { readDemands } from '../../../src/cli/custom/demand-flags.ts';
import { loadProtocol } from '../../../src/cli/custom/load.ts';
import { withFile } from '../../../src/cli/custom/with-file.ts';
import { dispatch } from '../../../src/cli/dispatch.ts';
import { accept } from '../../../src/core/scenario/problem.ts';
import { startCommand } from '../../support/cli/command.ts';
import { template, unload } from '../../support/cli/custom-protocols.ts';

const cwd = mkdtempSync(join(tmpdir(), 'flags-'));
afterAll(() => {
  unload();
  rmSync(cwd, { recursive: true });
});

/** The replicas vote for the leader's value, and decide on this many votes. */
function createFile(members = '', needed = 'me.quorum'): string {
  return `import { protocol } from 'quorumscope/protocol';
protocol({
  ${members}
  messages: { PROPOSE: { value: 'value' }, VOTE: { value: 'value' } },
  state: { voted: false },
  start(me) { if (me.id === 0) me.broadcast('PROPOSE', { value: me.input }); },
  on: {
    PROPOSE(me, { from, value }) {
      if (from !== 0 || me.state.voted) return;
      me.state.voted = true;
      me.broadcast('VOTE', { value });
    },
    VOTE(me, { value }) { if (me.got('VOTE', { value }).length >= ${needed}) me.decide(value); },
  },
});`;
}

function parseFlags(line: string) {
  const words = line.split(' ');
  return { value: (flag: string) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : null) };
}

describe('the size of a small protocol', { timeout: 60_000 }, () => {
  function load(members: string, line: string) {
    const readText = () => accept(createFile(members));
    return loadProtocol({ readText }, 'mine.ts', readDemands(parseFlags(line)).value);
  }

  it.each([
    ["tolerates: 'liars:5f+1',", '', 'byzantine', [6, 7, 8]],
    ['', '--tolerates liars:5f+1', 'byzantine', [6, 7, 8]],
    ['replicas: 4,', '--tolerates liars:5f+1', 'byzantine', [6, 7, 8]],
    ["tolerates: 'liars:5f+1', replicas: 7,", '', 'byzantine', [7]],
    ['replicas: 6,', '', 'byzantine', [6]],
    ["tolerates: 'crashes',", '--tolerates crashes:3f+1', 'crash', [4, 5, 6]],
  ])('follows from { %s } and "%s"', async (members, line, model, sizes) => {
    const { id, cluster } = (await load(members, line)).value.manifest;
    const question = parseSearchFlags(parseFlags(line), { protocol: id }).value;
    expect([cluster.model, question.sizes.map(({ replicas }) => replicas)]).toEqual([model, sizes]);
    expect(sizes.map((size) => cluster.faultsOf(size))).toEqual(sizes.map(() => 1));
  });

  it.each([
    ["tolerates: 'liars:5f+1',", '--tolerates liars', 'assignment'],
    ["tolerates: 'liars:5f+1',", '--tolerates crashes', 'assignment'],
    ["tolerates: 'liars:5f+1', replicas: 5,", '', '6 to 10'],
    ["tolerates: 'liars:2f+1',", '', '3f + 1'],
    ["tolerates: 'liars:5f',", '', 'liars:5f+1'],
    ['', '--tolerates liars:2f+1', 'needs 4'],
  ])('is refused for { %s } and "%s"', async (members, line, word) => {
    expect((await load(members, line)).problem).toContain(word);
  });
});

describe('a demand that cannot be judged', { timeout: 60_000 }, () => {
  const files = {
    'small.ts': createFile(),
    'log.ts': template,
  };

  it.each([
    ['check --protocol small.ts --must validity --goal fork', '--goal'],
    ['check --protocol small.ts --must validity --liars 2', '--must'],
    ['check --protocol log.ts --must totality', '--must'],
    ['check --protocol log.ts --must agreement --must validity', '--must'],
  ])('is refused: %s', async (line, flag) => {
    const errors: string[] = [];
    const readText = (path: string) => accept(files[path]);
    const cli = { readText, cores: 1, err: (text: string) => errors.push(text) };
    const code = await withFile(cli, line.split(' '), dispatch);
    expect([code, errors]).toEqual([2, [expect.stringMatching(new RegExp(`^expected .*, at ${flag}\n$`))]]);
  });
});

describe('try', { timeout: 180_000 }, () => {
  async function tryFile(text: string, flags: string) {
    writeFileSync(join(cwd, 'mine.ts'), text);
    const { out } = await startCommand(`try mine.ts --json --cores 1 --must agreement ${flags}`, { cwd })
      .ended;
    return JSON.parse(out);
  }

  it('keeps the size of an attack that also works with fewer replicas', async () => {
    const { attack } = await tryFile(createFile('', '2'), '--replicas 6');
    expect(attack.session.session.scenario.protocol.replicas).toBe(6);
  });

  it('runs only the size that was asked for', async () => {
    const { covered } = await tryFile(createFile(), '--replicas 6 --budget 10 --runs 8');
    expect(covered).toMatchObject({ hasDecision: true, replicas: [6], judged: ['agreement'] });
  });

  it('does not count the decision of the run without faults', async () => {
    const { covered } = await tryFile(createFile(), '--method exhaustive --budget 1 --runs 0');
    expect(covered).toMatchObject({
      hasDecision: false,
      judged: [],
      notJudged: { agreement: 'no-decision' },
    });
  });

  it('gives no verdict if the run without faults reaches its limit of events', async () => {
    const busy = createFile('timeout(me) { me.setTimer(0.01); },').replace(
      /start\(me\).*/,
      'start(me) { me.setTimer(1); },',
    );
    writeFileSync(join(cwd, 'busy.ts'), busy);
    const { code, err } = await startCommand('try busy.ts --once --must agreement --replicas 10', { cwd })
      .ended;
    expect([code, err]).toEqual([2, expect.stringContaining('100,000 events')]);
  });
});
