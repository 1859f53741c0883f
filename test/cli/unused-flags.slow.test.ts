/** A flag that does not apply to a search gets a warning, and the search still answers. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { startCommand } from '../support/cli/command.ts';
import { everyNth } from '../support/suite.ts';

const SMALL = `import { protocol } from 'quorumscope/protocol';
protocol({
  messages: { PROPOSE: { value: 'value' }, VOTE: { value: 'value' } },
  state: { voted: false },
  start(me) { if (me.id === 0) me.broadcast('PROPOSE', { value: me.input }); },
  on: {
    PROPOSE(me, { from, value }) {
      if (from !== 0 || me.state.voted) return;
      me.state.voted = true;
      me.broadcast('VOTE', { value });
    },
    VOTE(me, { value }) { if (me.got('VOTE', { value }).length >= me.quorum) me.decide(value); },
  },
});
`;

const cwd = mkdtempSync(join(tmpdir(), 'unused-flags-'));
writeFileSync(join(cwd, 'small.ts'), SMALL);
afterAll(() => rmSync(cwd, { recursive: true }));

const cases = [
  ['check bracha --requests 1', ['--requests']],
  ['check streamlet --crashes 0 --timeouts 1', ['--timeouts', '--crashes']],
  ['check streamlet --method exhaustive', ['--method']],
  ['check dolev-strong --liars 0 --method walk', ['--method']],
  ['check pbft --method guided --crashes 0', ['--crashes']],
  ['check pbft --method walk --timeouts 1', ['--timeouts']],
  ['check pbft --with small.ts --tolerates liars', ['--tolerates']],
  ['check small.ts --crashes 1', ['--crashes']],
  ['check small.ts --must agreement,certificates', ['--must']],
  ['check small.ts --must agreement --must agreement', ['--must']],
  ['check small.ts --tolerates liars:5f+1 --replicas 4', ['--replicas']],
  ['try small.ts --with small.ts --port 5000 --requests 1 --runs 0', ['--with', '--port', '--requests']],
];

function hasProtocol([line]): boolean {
  const [, protocol] = line.split(' ');
  return protocol === 'small.ts' || protocol in known.protocols;
}

it.each(everyNth(cases.filter(hasProtocol), 3))(
  '%s warns about %j',
  { timeout: 180_000 },
  async (line, flags) => {
    const { code, out, err } = await startCommand(`${line} --budget 3 --cores 1 --json`, { cwd }).ended;
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ attack: null });
    expect(err.match(/^Warning: .*/gm)).toEqual(flags.map((flag) => expect.stringContaining(flag)));
  },
);
