/** Runs the races in the engine's worker. Each call is short, so that a run can play between two of them. */
import '../../assembly/known.ts';
import { assemble } from '../../assembly/assemble.ts';
import { packs } from '../../assembly/protocols.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { hasBitcoin } from '../../core/ledger/application.ts';
import { drive } from '../../core/run/drive.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { defineCall, type Problem } from '../../session/open/call.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import { selfishByChance, undoneByChance } from './model/races.ts';
import {
  attackerId,
  payees,
  type RaceEnding,
  type RaceResult,
  type RaceScore,
  type RealRace,
  raceScenario,
  raceSeconds,
  scoreAt,
} from './model/real-race.ts';
import { raceCaptions } from './text/mining.ts';

export const service = () => ({
  undone: defineCall({ full: undoneByChance, local: 'same' }),
  selfish: defineCall({ full: selfishByChance, local: 'same' }),
  race: defineCall({ full: runRace, local: 'same' }),
});

export async function runRace(race: RealRace): Promise<RaceResult | Problem> {
  const mined = packs.find(({ definition }) => 'double-spend' in definition.behaviours);
  if (mined === undefined)
    return { problem: 'expected a protocol whose miners can hide a chain, found none' };
  const source = raceScenario(race, mined.definition.id);
  const played = await playToEnd(source);
  if ('problem' in played) return played;
  const ending = played.ending ?? 'open';
  const captions = raceCaptions(race.blocks, ending, mined.definition.id);
  const session = readSession({ kind: 'json', value: { ...source, captions } });
  if ('problem' in session) return session;
  return {
    ending,
    scores: played.scores,
    endsFrom: played.endsFrom,
    decidedAt: played.cursor,
    session: sessionFile(session),
  };
}

async function playToEnd(source: ScenarioSource): Promise<RaceState | Problem> {
  const session = readSession({ kind: 'json', value: source });
  if ('problem' in session) return session;
  const { scenario, rows, seed } = session;
  const race: RaceState = { scores: [], ending: null, endsFrom: 0, cursor: 0 };
  let endsAt = 0;
  const { engine, host } = await assemble(
    { scenario, rows, seed, commands: scenario.commands, openEnded: true },
    (event) => {
      if (race.ending === null) endsAt = event.at;
      if (event.at === endsAt) race.cursor = event.index + 1;
      if (race.ending !== null) return;
      const before = scoreAt(race.scores, event.index);
      const score = scoreAfter(event, before);
      if (score !== before) race.scores.push(score);
      race.endsFrom = event.index + 1;
      race.ending = endedBy(event, score);
    },
    { hashes: false },
  );
  await drive(engine, host, () => race.ending === null || engine.nextTime === endsAt);
  return race;
}

interface RaceState {
  readonly scores: RaceScore[];
  ending: RaceEnding | null;
  endsFrom: number;
  cursor: number;
}

function scoreAfter(event: TraceEvent, before: RaceScore): RaceScore {
  if (event.kind !== 'replica') return before;
  const cursor = event.index + 1;
  const cited = (rule: string, key: string): readonly number[] =>
    event.effects.flatMap((effect) =>
      effect.kind === 'cite' && effect.rule.endsWith(`/${rule}`) ? Number(effect.because[key]) : [],
    );
  if (event.replica === attackerId) {
    const secret = Math.max(...cited('hides', 'length'), ...cited('shows', 'length'));
    return secret > before.secret ? { ...before, cursor, secret } : before;
  }
  const honest = Math.max(before.honest, ...cited('found', 'height'));
  const ledger = event.applied.at(-1)?.snapshot;
  const isPaid = before.isPaid || (ledger !== undefined && hasBitcoin(ledger, payees.public));
  return honest > before.honest || isPaid !== before.isPaid ? { ...before, cursor, honest, isPaid } : before;
}

function endedBy(event: TraceEvent, { isPaid }: RaceScore): RaceEnding | null {
  if (event.at > raceSeconds * 1e6) return 'open';
  if (event.kind !== 'replica') return null;
  if (event.replica === attackerId)
    return event.effects.some((effect) => effect.kind === 'cite' && effect.rule.endsWith('/gives-up'))
      ? 'lost'
      : null;
  const ledger = event.applied.at(-1)?.snapshot;
  if (ledger === undefined) return null;
  return isPaid && hasBitcoin(ledger, payees.secret) ? 'undone' : null;
}
