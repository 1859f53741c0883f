/** A phrase is refused exactly where no run of the protocol could make it true. */
import { expect, it } from 'vitest';
import { treeRun } from '../../../../test/support/runs/trees.ts';
import { packs } from '../../../assembly/protocols.ts';
import { parseClaim } from '../script/service/expressions.ts';

it.each(packs)('$definition.id says what it lacks', async ({ definition, scenarios: [first] }) => {
  const run = await treeRun(first, 500);
  const context = { run, names: new Map() };
  const cursors = Array.from({ length: 20 }, (_, part) => Math.ceil(((part + 1) * run.length) / 20));
  const glyphs = cursors.flatMap((at) => run.frame(at).replicas.flatMap(({ glyph }) => glyph ?? []));
  const isGrid = definition.board?.kind === 'logs' || definition.board?.kind === 'table';
  const lacking = {
    'leader = R0': glyphs.every(({ leaders }) => leaders.length === 0),
    'R1 is locked': glyphs.every(({ lock }) => lock === undefined),
    'view = 0': definition.viewWord === undefined && Boolean(definition.spec?.values),
    'longest chains = 1': isGrid,
  };
  for (const [claim, isLacking] of Object.entries(lacking)) {
    const read = () => parseClaim(claim, context);
    if (isLacking) expect(read, claim).toThrow(`found ${definition.title}, which has none`);
    else expect(read, claim).not.toThrow();
  }
  if (lacking['R1 is locked']) return;
  const isLocked = parseClaim('somebody is locked', context);
  expect(cursors.some((to) => isLocked({ run, from: 0, to }))).toBe(true);
});
