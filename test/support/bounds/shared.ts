/** Tests of bounds that several protocols have in the same form. */
import { protocols } from '../../../src/assembly/protocols.ts';
import { limits } from '../../../src/core/scenario/limits.ts';
import { type BoundTest, entriesIn, payments, play, type Setup, silent, submit } from './bound.ts';

interface Lag {
  /** Default: executed slots. */
  readonly unit?: 'view' | 'executedSlot';
  readonly protocol?: object;
  /** The protocol tolerates no liar, so R1 crashes instead. */
  readonly crashes?: true;
  /** Behind a cut the laggard would go on alone, so it is down instead. */
  readonly isDown?: true;
}

/**
 * The last replica is cut off while the others get `count` ahead. When it is back, R1 falls silent. So the
 * last request needs the laggard.
 */
export function laggard(covers: readonly string[], limit: number, lag: Lag = {}): BoundTest {
  const { unit = 'executedSlot', crashes, isDown, protocol = {} } = lag;
  const [leave, comeBack] = isDown
    ? [
        { do: 'crash', replica: 3 },
        { do: 'recover', replica: 3 },
      ]
    : [{ do: 'partition', groups: [[0, 1, 2], [3]] }, { do: 'heal' }];
  return {
    title: `a laggard misses ${unit === 'view' ? 'views' : 'slots'} (${covers.join(', ')})`,
    covers,
    limit,
    async setup(count, id): Promise<Setup> {
      const ahead = { protocol, workload: payments(count + 1), commands: [leave] };
      const { report } = await play(id, ahead, { until: (glyph) => glyph[unit] >= count });
      if ((report.replicas[0]?.[unit] ?? 0) < count) throw new Error(`expected R0 to get ${count} ahead`);
      const atMs = report.simulatedMs;
      const fault = crashes ? { atMs, do: 'crash', replica: 1 } : silent(1, atMs);
      const commands = [leave, { atMs, ...comeBack }, fault, submit(atMs)];
      return { protocol, workload: payments(report.clients.submitted), commands };
    },
  };
}

/** More requests wait than one block holds. At last all clients ask at once, who are the most that can. */
export function fullBlock(name: string, limit: number): BoundTest {
  return {
    title: 'more clients ask than a block holds, and a liar is silent',
    covers: [name, 'kit/maxWaiting', 'kit/too-many-waiting'],
    limit,
    flood: limits.clients,
    load: entriesIn('payload'),
    setup: (count, id) => ({
      protocol: { options: { own: 'batch' in (protocols[id]?.options ?? {}) ? { batch: limit } : {} } },
      workload: payments(count, count),
      commands: [silent(3)],
    }),
  };
}
