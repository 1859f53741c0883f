/** The processor time for the 27 lies of PBFT's first leader, beside bare replays of the same 27 runs. */
import { assemble } from '../../src/assembly/assemble.ts';
import { drive } from '../../src/core/run/drive.ts';
import { engineForSession } from '../../src/engine/engine.ts';
import { createSession } from '../../src/engine/first-calls.ts';
import { listLies } from '../../src/session/every-lie/model/lies.ts';
import { limits } from '../../src/session/limits.ts';
import { good } from '../support/pages.ts';
import type { Figure } from './figures.ts';

export async function measureEveryLie(): Promise<readonly Figure[]> {
  const session = createSession(null, limits);
  const engine = engineForSession(session);
  const opened = good(await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline'));
  const fault = { tool: 'lie', target: { kind: 'replica', replica: 0 }, byHand: true } as const;
  const lied = good(await engine.applyFault(opened.frame.cursor, fault));
  const { frame } = await engine.move(lied.frame.cursor, { kind: 'round' });
  const { answers } = listLies(frame.choices[0], 1);

  const ends: number[] = [];
  const tryAll = async (): Promise<void> => {
    for (const [index, answer] of answers.entries())
      ends[index] = good(await engine.tryLie(frame.cursor, answer)).outcome.at;
  };
  const cold = await measureCpu(tryAll);
  const warm = await measureCpu(tryAll);

  let bare = 0;
  for (const [index, answer] of answers.entries()) {
    good(await engine.choose(frame.cursor, answer));
    const { scenario, rows, seed, interventions } = session.run.session;
    const source = { scenario, rows, seed, commands: interventions, openEnded: true };
    bare += await measureCpu(async () => {
      const run = await assemble(source, () => {});
      await drive(run.engine, run.host, () => run.engine.state.now < ends[index]);
    });
    good(await engine.undo());
  }
  return [
    {
      name: `all ${answers.length} lies of PBFT, the first time`,
      value: Math.round(cold),
      unit: 'ms CPU',
      aim: '',
    },
    { name: '  again', value: Math.round(warm), unit: 'ms CPU', aim: '' },
    {
      name: '  as a multiple of bare replays',
      value: Math.round((10 * warm) / bare) / 10,
      unit: '',
      aim: '',
    },
  ];
}

async function measureCpu(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
