/** Runs the races in the engine's worker. Each call is short, so that a run can play between two of them. */
import { assemble } from '../../assembly/assemble.ts';
import { packs } from '../../assembly/protocols.ts';
import type { Snapshot } from '../../core/kernel/application.ts';
import { btc } from '../../core/kernel/assets.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { trieOf } from '../../core/ledger/application.ts';
import { balanceOf, readAccount } from '../../core/ledger/state/account.ts';
import { viewOf } from '../../core/ledger/state/view.ts';
import { drive } from '../../core/run/drive.ts';
import { call, type Problem } from '../../session/open/call.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import { selfishByChance, undoneByChance } from './model/races.ts';
import {
  attackerId,
  payees,
  type RaceResult,
  type RealRace,
  raceScenario,
  raceSeconds,
} from './model/real-race.ts';

export const service = () => ({
  undone: call({ full: undoneByChance, local: 'same' }),
  selfish: call({ full: selfishByChance, local: 'same' }),
  race: call({ full: runRace, local: 'same' }),
});

export async function runRace(race: RealRace): Promise<RaceResult | Problem> {
  const mined = packs.find(({ definition }) => 'double-spend' in definition.behaviours);
  if (mined === undefined)
    return { problem: 'expected a protocol whose miners can hide a chain, found none' };
  const session = readSession({ kind: 'json', value: raceScenario(race, mined.definition.id) });
  if ('problem' in session) return session;
  let stage: Stage = 'open';
  const { scenario, rows, seed } = session;
  const { engine, host } = await assemble(
    { scenario, rows, seed, commands: scenario.commands, openEnded: true },
    (event) => {
      stage = stageAfter(stage, event);
    },
    { hashes: false },
  );
  const isAt = (...stages: readonly Stage[]): boolean => stages.includes(stage);
  await drive(engine, host, () => isAt('open', 'paid'));
  return { isUndone: isAt('undone'), session: sessionFile(session) };
}

type Stage = 'open' | 'paid' | 'undone' | 'lost';

/** Follows the ledgers of the honest miners, until the attacker has won or has lost. */
function stageAfter(stage: Stage, event: TraceEvent): Stage {
  if (event.at > raceSeconds * 1e6) return stage === 'undone' ? stage : 'lost';
  if (event.kind !== 'replica' || stage === 'undone') return stage;
  if (event.replica === attackerId) {
    const givesUp = event.effects.some((one) => one.kind === 'cite' && one.rule.endsWith('/gives-up'));
    return givesUp ? 'lost' : stage;
  }
  const ledger = event.applied.at(-1)?.snapshot;
  if (ledger === undefined) return stage;
  if (stage === 'open') return hasBitcoin(ledger, payees.public) ? 'paid' : stage;
  return hasBitcoin(ledger, payees.secret) ? 'undone' : stage;
}

function hasBitcoin(state: Snapshot, account: number): boolean {
  return balanceOf(readAccount(viewOf(trieOf(state)), account), btc.number) > 0n;
}
