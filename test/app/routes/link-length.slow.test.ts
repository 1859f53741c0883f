/**
 * A link with ten commands is at most 600 characters long, also when numbers of the scenario were changed.
 */

import { describe, expect, it } from 'vitest';
import { formatBesideParam } from '../../../src/app/routes/beside-link.ts';
import type { LinkedView } from '../../../src/app/routes/place.ts';
import { encodeSessionHash } from '../../../src/app/routes/session-link.ts';
import { catalogue } from '../../../src/assembly/catalogue/catalogue.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import type { Moved, Problem } from '../../../src/session/open/call.ts';
import { everyNth } from '../../support/suite.ts';

const MAX_LENGTH = 600;

const ACTS = [
  { do: 'crash', replica: 2 },
  { do: 'recover', replica: 2 },
  { do: 'cut', from: 0, to: 1 },
  { do: 'mend', from: 0, to: 1 },
  { do: 'submit', row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '12.5' } },
  { do: 'behave', replica: 2, as: 'silent-to', to: [0, 1] },
  {
    do: 'partition',
    groups: [[0, 1], [2]],
  },
  { do: 'heal' },
  { do: 'link', from: 0, to: 2, delayMs: { min: 40, max: 80 }, lossRate: 0.25 },
  { do: 'corrupt', replica: 1, account: 1, delta: 1_000_000 },
];

const CHANGES = [null, { seed: 123_456_789 }, { replicas: 7, delayMs: { min: 7, max: 33 }, everyMs: 17 }];

/** The longest scenario of each protocol. In the one with a hidden liar, nobody may act. */
const longest = new Map<string, { readonly id: string; readonly length: number }>();
for (const scenario of catalogue) {
  const { length } = JSON.stringify(scenario);
  const { id } = scenario.protocol;
  if (scenario.id !== 'hidden-liar' && length > (longest.get(id)?.length ?? 0))
    longest.set(id, { id: scenario.id, length });
}
const played = [...longest.values()].map(({ id }) => id);

describe.each(everyNth(played, 4))('%s with ten commands', (id) => {
  it.each(CHANGES)('and %j', async (changes) => {
    const engine = createEngine();
    await engine.open({ kind: 'catalogue', id }, 'inline');
    if (changes !== null) ok(await engine.restart(changes));
    const moved = await performActs(engine);
    const { commands } = (moved.info.session as { session: { commands: unknown[] } }).session;
    expect(commands).toHaveLength(ACTS.length);
    const place = await everything(moved, await actedOtherwise(engine, moved));
    const entries = await engine.catalogue();
    const hash = await encodeSessionHash({ session: moved.info.session, catalogue: entries, place });
    expect(hash).not.toBeNull();
    expect(`https://quorumscope.example/${hash}`.length).toBeLessThanOrEqual(MAX_LENGTH);
  });
});

async function performActs(engine: EngineApi): Promise<Moved> {
  let moved = ok(await engine.move(0, { kind: 'step' }));
  for (const act of ACTS) {
    // A protocol with inputs takes no payment.
    const fitting = act.do === 'submit' && moved.info.task ? { do: 'pause', replica: 0 } : act;
    moved = ok(await engine.intervene(moved.frame.cursor, fitting));
    moved = ok(await engine.move(moved.frame.cursor, { kind: 'step' }));
    moved = ok(await engine.move(moved.frame.cursor, { kind: 'step' }));
  }
  return moved;
}

/** The last act done differently, in a branch; the open one is the first again. */
async function actedOtherwise(engine: EngineApi, { frame, info }: Moved): Promise<Moved> {
  const last = info.interventions.at(-1)?.cursor ?? 1;
  ok(await engine.intervene(last - 1, { do: 'pause', replica: 1 }));
  return ok(await engine.switchBranch(1, frame.cursor));
}

/** With something selected, everything open, a slot pinned, and a branch beside it. */
async function everything({ frame }: Moved, { info }: Moved): Promise<LinkedView> {
  const beside = await formatBesideParam({ info, beside: { branch: 2, way: [], comparison: null } });
  expect(beside).not.toBeNull();
  return {
    drawer: 'branches',
    // Two runs side by side show neither a reason nor a choice.
    why: null,
    choice: null,
    rests: false,
    seat: null,
    follow: null,
    beside,
    at: frame.cursor,
    selection: { kind: 'message', id: frame.inFlight[0]?.id ?? 'r0>1#1' },
    tab: 'evidence',
    panels: ['feed', 'inspector', 'timeline', 'table'],
    slot: 12,
    question: null,
  };
}

function ok(answer: Moved | Problem): Moved {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}
