/** A new command does not compile until verdicts, frames, search and lessons handle it. */

import { expect, it } from 'vitest';
import { isSoak } from '../../support/suite.ts';
import { edited, typeErrors } from '../../support/type-errors.ts';

const types = 'src/core/kernel/commands/types.ts';
const traits = 'src/core/kernel/commands/traits.ts';

const everyCommand = [
  'src/core/scenario/command-schema.ts',
  'src/core/scenario/checks/command-check.ts',
  'src/core/sim/commands.ts',
  'src/core/text/commands.ts',
  'src/session/frames/picture.ts',
  'src/explore/covered/text/covered.ts',
  'src/explore/minimise/candidates/commands.ts',
  'src/explore/minimise/candidates/candidates.ts',
  'src/explore/swarm/draw/keep.ts',
  'src/features/course/script/service/acts.ts',
];
const ofLinks = ['src/core/sim/world/links.ts', 'src/session/branches/acts-service.ts'];
const ofReplicas = [
  'src/core/sim/faults.ts',
  'src/core/sim/world/conduct.ts',
  'src/core/sim/world/world-state.ts',
];

const declared = {
  [types]: edited(
    types,
    "  | { readonly do: 'heal' }",
    "$& | { readonly do: 'mute'; readonly replica: ReplicaId }",
  ),
};

function filesWithErrors(changed: Record<string, string>): string[] {
  const errors = typeErrors(changed, [traits, ...everyCommand, ...ofLinks, ...ofReplicas]);
  return Object.keys(errors).filter((path) => errors[path].length > 0);
}

it.runIf(isSoak)(
  'finds no error without a new command',
  () => {
    expect(filesWithErrors({})).toEqual([]);
  },
  120_000,
);

it('asks for its traits', () => {
  expect(typeErrors(declared, [traits])[traits]).not.toEqual([]);
}, 120_000);

it.each([
  ['links', ofLinks],
  ['replica', ofReplicas],
])(
  'asks for every place that a command for %s concerns',
  (part, places) => {
    const row = edited(traits, '  heal: {', `  mute: { affects: '${part}' },\n$&`);
    expect(filesWithErrors({ ...declared, [traits]: row })).toEqual([...everyCommand, ...places]);
  },
  120_000,
);
