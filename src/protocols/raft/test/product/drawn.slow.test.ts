/** Drawn runs with what the swarm does not draw: reads, changes of several members, and checkQuorum. */
import { expect, it } from 'vitest';
import { checkExplanations } from '../../../../../test/support/explanations/check.ts';
import { countRuns, listSeeds } from '../../../../../test/support/runs/budget.ts';
import { run, verdictsOf } from '../../../../../test/support/runs/members.ts';
import { known } from '../../../../assembly/known.ts';
import type { KnownProtocol, Scenario, ScenarioCommand } from '../../../../core/scenario/types.ts';
import { drawScenario } from '../../../../explore/swarm/draw/draw.ts';
import { drawMembersScenario } from '../../../../explore/swarm/draw/draw-members.ts';
import { createRng } from '../../../../explore/swarm/draw/rng.ts';

const raft = known.protocols.raft as KnownProtocol;

/** Two changes in a row become one, which needs joint consensus. */
function mergeChanges(commands: readonly ScenarioCommand[]): readonly ScenarioCommand[] {
  const changes = commands.filter((command) => command.do === 'members');
  return commands.flatMap((command): ScenarioCommand[] => {
    if (command.do !== 'members') return [command];
    const at = changes.indexOf(command);
    const [first, second] = changes.slice(at - (at % 2));
    if (second === undefined || first.set[0].replica === second.set[0].replica) return [command];
    return command === first ? [] : [{ ...command, set: [...first.set, ...second.set] }];
  });
}

function drawn(seed: number): Scenario {
  const draw = seed % 2 === 0 ? drawMembersScenario : drawScenario;
  const scenario = draw(seed, { protocol: 'raft', liars: false, everyFault: true }, raft);
  const { protocol, workload } = scenario;
  const dice = createRng(seed);
  const own = Object.fromEntries(['checkQuorum', 'preVote'].map((name) => [name, dice.chance(name, 0.5)]));
  const reads = Array.from({ length: 8 }, (): ScenarioCommand => {
    const client = dice.whole('reader', 0, workload.clients - 1);
    return { atMs: dice.whole('read', 0, 2000), do: 'read', account: dice.whole('account', 1, 2), client };
  });
  return {
    ...scenario,
    protocol: { ...protocol, options: { ...protocol.options, own } },
    workload: { ...workload, count: 4, everyMs: 300 },
    commands: [...mergeChanges(scenario.commands), ...reads],
  };
}

/** In seed 47, a liar answers a read truly. In 2200, the members change while a read is answered. */
const seeds = new Set([...listSeeds(countRuns(10)), 47, 2200]);

it.each([...seeds])('seed %i keeps what Raft promises, and is explained truly', async (seed) => {
  const report = await run(drawn(seed));
  const { progress, ...others } = verdictsOf(report);
  expect(progress).toBeUndefined();
  // Raft promises nothing else after a lie, a lost disk or a damaged state.
  if (report.tolerance?.tolerated !== false || seed === 47)
    expect([others, report.endedBecause]).toEqual([{}, 'quiet']);
  if (seed % 5 < 2) expect([...(await checkExplanations(drawn(seed))).falsehoods]).toEqual([]);
});
