import { describe, expect, it } from 'vitest';
import { enoughToFork } from '../../../src/app/controls/faults/collusion.ts';
import {
  commonFaults,
  type FaultItem,
  messageFaults,
  replicaFaults,
} from '../../../src/app/controls/faults/fault-list.ts';
import { listNamedLies } from '../../../src/app/controls/lies/named-lies.ts';
import { byzantineCluster, crashCluster, moreThanTwoThirds } from '../../../src/core/kernel/cluster.ts';
import { faultBudget } from '../../../src/core/text/fault-budget.ts';
import type { Frame, ReplicaFrame } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { runInfo } from '../../support/app/render.ts';
import { faultyWith } from '../../support/faulty.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

function frameWith(id: number, changes: Partial<ReplicaFrame>): Frame {
  const frame = scriptedFrame(16);
  return {
    ...frame,
    replicas: frame.replicas.map((replica) => (replica.id === id ? { ...replica, ...changes } : replica)),
  };
}

async function items(frame: Frame, id: number): Promise<Map<string, FaultItem>> {
  const groups = replicaFaults(frame, await runInfo(), id);
  return new Map(groups.flatMap((group) => group.items).map((item) => [item.id, item]));
}

describe('faults of a replica', () => {
  it('are the words of a scenario', async () => {
    const menu = await items(scriptedFrame(16), 1);
    const runs = ['crash', 'lose-disk', 'pause'].map((id) => menu.get(id)?.runs[0]);
    expect(runs).toEqual([
      { do: 'crash', replica: 1 },
      { do: 'lose-disk', replica: 1 },
      { do: 'pause', replica: 1 },
    ]);
  });

  it('begin with four that take one click, and the editor of lies; one that is there already gives way to its end', async () => {
    const info = await runInfo();
    const common = (frame: Frame) => {
      const groups = replicaFaults(frame, info, 1);
      const split = commonFaults(groups);
      const all = [...split.common, ...split.rest.flatMap((group) => group.items)];
      expect(new Set(all)).toEqual(new Set(groups.flatMap((group) => group.items)));
      return split.common.map(({ id, form }) => form ?? id).join(' ');
    };
    expect(common(scriptedFrame(16))).toBe('crash pause isolate lose-disk lie');
    expect(common(frameWith(1, { status: 'crashed' }))).toMatch(/^recover pause /);
    expect(common(frameWith(1, { behaviour: 'silent' }))).toMatch(/ lie honest$/);
  });

  it('stay in the menu with a reason when they are impossible', async () => {
    const menu = await items(frameWith(1, { status: 'crashed', glyph: null, root: null }), 1);
    expect(menu.get('crash')?.refused).toBe('R1 is down.');
    expect(menu.get('corrupt')?.refused).toContain('no state');
    expect(menu.get('recover')?.refused).toBeNull();
    expect(menu.get('lie')?.refused).toContain('R1 is down');
    says((await items(scriptedFrame(16), 1)).get('recover')?.refused);
  });

  it('hold pause and resume apart', async () => {
    const menu = await items(frameWith(1, { status: 'paused' }), 1);
    expect(menu.get('pause')?.refused).toBe('R1 is paused.');
    expect(menu.get('resume')?.refused).toBeNull();
  });

  it('offer one liar alone where no liar is tolerated, and name its fellows elsewhere', async () => {
    const info = await runInfo();
    const collude = { id: 'collude', title: 'runs two copies' };
    const lying = { ...info, protocol: { ...info.protocol, behaviours: [collude] } };
    const liars = (frame: Frame) => {
      return listNamedLies(frame, lying, 1).find(({ id }) => id === 'conspiracy')?.fault.fellows;
    };
    const frame = scriptedFrame(16);
    expect(liars(frame)).toEqual([0]);
    const three = { ...frame, replicas: frame.replicas.slice(0, 3) };
    expect(liars({ ...three, faulty: faultyWith({}, crashCluster, [1, 1, 1]) })).toEqual([]);
  });

  it.each([
    [3, 1],
    [6, 4],
    [9, 5],
  ])('among %i replicas that need more than two thirds, let %i lie together', (count, liars) => {
    const ids = [...Array(count).keys()];
    const cluster = { ...byzantineCluster, quorum: moreThanTwoThirds, decidesByQuorums: true };
    const faulty = faultyWith({}, cluster, Array(count).fill(1));
    expect(enoughToFork(ids, { replicas: ids, faulty })).toHaveLength(liars);
  });

  it('say how many are left before f', () => {
    const frame = scriptedFrame(16);
    says(faultBudget(frame, 1));
    expect(faultBudget({ ...frame, faulty: faultyWith({ down: [1] }) }, 1)).toContain('counts already');
    says(faultBudget({ ...frame, faulty: faultyWith({ down: [1] }) }, 2));
  });
});

describe('faults of a message', () => {
  it('need a message that is on its way', () => {
    const frame = scriptedFrame(5);
    const flying = frame.inFlight[0]?.id ?? '';
    const refused = messageFaults(frame, flying).map((fault) => fault.refused);
    expect(refused).toEqual([null, null, null, null, null, expect.stringContaining('R1 is honest'), null]);
    expect(messageFaults(frame, flying)[2]?.runs).toEqual([{ do: 'drop', message: flying }]);
    expect(messageFaults(frame, 'r0>1#99').every(({ refused }) => refused !== null)).toBe(true);
  });
});
