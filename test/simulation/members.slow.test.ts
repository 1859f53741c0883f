/** Drawn runs in which the members change. */

import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { builtIn } from '../../src/assembly/protocols.ts';
import { weightOf } from '../../src/core/kernel/members.ts';
import type { KnownProtocol } from '../../src/core/scenario/types.ts';
import { drawMembersScenario } from '../../src/explore/swarm/draw/draw-members.ts';
import { run, verdictsOf } from '../support/runs/members.ts';

const withMembers = Object.keys(builtIn).filter((id) => builtIn[id].cluster.members !== undefined);

it.each(withMembers)('drawn runs of %s change members and violate nothing', async (protocol) => {
  for (let seed = 1; seed <= 6; seed++) {
    const scenario = drawMembersScenario(
      seed,
      { protocol, liars: builtIn[protocol].cluster.model === 'byzantine' },
      known.protocols[protocol] as KnownProtocol,
    );
    const report = await run(scenario);
    const liars = scenario.commands.flatMap((command) => (command.do === 'behave' ? command.replica : []));
    expect(Object.values(verdictsOf(report))).not.toContain('violated');
    expect(report.clients.accepted).toBe(report.clients.submitted);
    expect(report.members?.length).toBeGreaterThan(1);
    for (const members of report.members ?? [])
      expect(weightOf(members, liars)).toBeLessThanOrEqual(members.f);
  }
});
