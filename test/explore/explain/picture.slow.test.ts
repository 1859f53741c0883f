/** The text of an attack names the voters and the values that its picture shows. */
import { expect, it } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import { endpointNames } from '../../../src/core/text/names.ts';
import { buildAttack } from '../../../src/explore/attack/attack-of.ts';
import { openRun } from '../../../src/explore/page-search/rule-run.ts';
import { loadBoard, withBoard } from '../../../src/session/board/board-of.ts';
import { explainFork } from '../../../src/session/narration/reasons/fork.ts';
import { runSearch } from '../../support/search/searches.ts';

async function findFork(protocol: string, liars: number, replicas: number) {
  const { found } = await runSearch(`protocol=${protocol}&liars=${liars}&replicas=${replicas}`, 400);
  const attack = await buildAttack(found ?? expect.unreachable(), () => false);
  const run = await openRun(attack.session);
  await run.extend(() => run.length > attack.event);
  return { ...attack, run, violation: run.assembly.engine.state.monitor.violationOf('agreement') };
}

const present = (...rows: string[][]) => rows.filter(([id]) => id in protocols);

it.each(present(['pbft'], ['jolteon']))(
  'two liars in %s: the voters are those that are drawn',
  async (id) => {
    const { run, violation, fatal, told, event } = await findFork(id, 2, 4);
    const { first, second } = explainFork(run, violation).part;
    expect(fatal.kind).toBe('threshold');
    for (const { members } of [first, second]) {
      expect(members).toHaveLength(3);
      expect(fatal.why).toContain(endpointNames(members));
    }
    await loadBoard(run);
    const { board, contested } = withBoard(run, run.frame(event + 1));
    const drawn = (board.blocks ?? contested).map(({ letter }) => letter);
    expect(drawn).toEqual(expect.arrayContaining(told.values.map(({ letter }) => letter)));
  },
);

it.each(present(['paxos', '5'], ['raft', '3']))(
  'a liar in %s with %s replicas: the fatal step believes it, and a no-op has one name',
  async (id, size) => {
    const { run, fatal, told } = await findFork(id, 1, Number(size));
    const sender = run.recording.event(fatal.event).input.envelope.from;
    expect(told.table.replicas[sender].role).toBe('liar');
    expect(JSON.stringify(told)).not.toMatch(/null request|value #/);
  },
);
