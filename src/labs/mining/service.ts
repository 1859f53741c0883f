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
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { call, type Problem } from '../../session/open/call.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import { selfishByChance, undoneByChance } from './model/races.ts';
import {
  attackerId,
  type Ending,
  payees,
  type RaceResult,
  type RealRace,
  raceScenario,
  raceSeconds,
} from './model/real-race.ts';
import { raceCaptions } from './text/mining.ts';

export const service = () => ({
  undone: call({ full: undoneByChance, local: 'same' }),
  selfish: call({ full: selfishByChance, local: 'same' }),
  race: call({ full: runRace, local: 'same' }),
});

export async function runRace(race: RealRace): Promise<RaceResult | Problem> {
  const mined = packs.find(({ definition }) => 'double-spend' in definition.behaviours);
  if (mined === undefined)
    return { problem: 'expected a protocol whose miners can hide a chain, found none' };
  const source = raceScenario(race, mined.definition.id);
  const ending = await endingOf(source);
  if (typeof ending !== 'string') return ending;
  const captions = raceCaptions(race.blocks, ending, mined.definition.id);
  const session = readSession({ kind: 'json', value: { ...source, captions } });
  return 'problem' in session ? session : { isUndone: ending === 'undone', session: sessionFile(session) };
}

async function endingOf(source: ScenarioSource): Promise<Ending | Problem> {
  const session = readSession({ kind: 'json', value: source });
  if ('problem' in session) return session;
  const { scenario, rows, seed } = session;
  const race: Watched = { isPaid: false, ending: null };
  const { engine, host } = await assemble(
    { scenario, rows, seed, commands: scenario.commands, openEnded: true },
    (event) => {
      race.ending ??= endedBy(event, race);
    },
    { hashes: false },
  );
  await drive(engine, host, () => race.ending === null);
  return race.ending ?? 'open';
}

interface Watched {
  /** An honest miner has counted the public payment. */
  isPaid: boolean;
  ending: Ending | null;
}

function endedBy(event: TraceEvent, race: Watched): Ending | null {
  if (event.at > raceSeconds * 1e6) return 'open';
  if (event.kind !== 'replica') return null;
  if (event.replica === attackerId)
    return event.effects.some((one) => one.kind === 'cite' && one.rule.endsWith('/gives-up')) ? 'lost' : null;
  const ledger = event.applied.at(-1)?.snapshot;
  if (ledger === undefined) return null;
  race.isPaid ||= hasBitcoin(ledger, payees.public);
  return race.isPaid && hasBitcoin(ledger, payees.secret) ? 'undone' : null;
}

function hasBitcoin(state: Snapshot, account: number): boolean {
  return balanceOf(readAccount(viewOf(trieOf(state)), account), btc.number) > 0n;
}
