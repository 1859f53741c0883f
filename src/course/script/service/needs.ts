/** What a phrase needs of a protocol. Without it, a claim would be false or true for no reason of the run. */
import { loaded } from '../../../assembly/loaded.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { viewWordFor } from '../../../session/frames/task.ts';
import { Mistake } from '../model/mistake.ts';

type Pack = (typeof loaded.packs)[number];

/** A user's protocol has no pack, and gets the benefit of the doubt. */
const lacks = {
  'a leader': (_, pack) => pack?.isLeaderless === true,
  locks: (_, pack) => pack !== undefined && pack.hasLocks !== true,
  'a quorum': (_, pack) => pack?.definition.cluster.quorum(4, 1) === 1,
  views: (manifest) => viewWordFor(manifest) === '',
  blocks: ({ board }) => board?.kind === 'logs' || board?.kind === 'table',
  'cells on its board': ({ board }) => board?.kind === 'tree',
} satisfies Record<string, (manifest: Manifest, pack: Pack | undefined) => boolean>;

export type Need = keyof typeof lacks;

/** Throws a `Mistake` at the first need that the protocol does not meet. */
export function checkNeeds(needs: readonly Need[], text: string, manifest: Manifest): void {
  const pack = loaded.packs.find(({ definition }) => definition.id === manifest.id);
  const need = needs.find((one) => lacks[one](manifest, pack));
  if (need !== undefined)
    throw new Mistake(
      `expected a protocol with ${need} for '${text}', found ${manifest.title}, which has none`,
    );
}
