/** Bad traces of PBFT, made by hand. The last event of each violates one of PBFT's verdicts, and no other. */

import { fourMembers } from '../../../../../test/support/replicas/four-members.ts';
import { digestText } from '../../../../core/kernel/crypto/hash.ts';
import type { Effect } from '../../../../core/kernel/effect.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Message } from '../../../../core/kernel/message.ts';
import type { Envelope, ReplicaEvent, TraceEvent } from '../../../../core/kernel/trace.ts';
import type { World } from '../../../../core/kernel/verdicts/property.ts';
import { pbft } from '../../index.ts';
import { nullDigest, type PreparedCertificate, type Proposal } from '../../messages.ts';
import { defaultOptions } from './host.ts';
import { certificate, checkpointProof, commit, newView, prepare, proposal, viewChange } from './messages.ts';

export const [A, B] = ['A', 'B'].map(digestText) as [string, string];

export function worldOf(liars: readonly ReplicaId[] = []): World {
  const isCorrect = (replica: ReplicaId): boolean => !liars.includes(replica);
  return {
    replicas: 4,
    faults: 1,
    membersAt: fourMembers,
    hasLied: () => false,
    isUp: () => true,
    isCorrect,
    isStateCorrect: isCorrect,
    isGoodLink: () => true,
    longestDelay: () => 10,
  };
}

let index = 0;
const base = () => ({ index: index++, at: 0, cause: -1, sent: [] });

function envelope(message: Message): Envelope {
  return {
    from: 0,
    to: 1,
    number: 1,
    message,
    sentAt: 0,
    dueAt: 1,
    cause: 0,
    resend: false,
    duplicate: false,
    lost: null,
  };
}

export function at(replica: ReplicaId, effects: readonly Effect[], message?: Message): ReplicaEvent {
  const input = message
    ? ({ kind: 'message', envelope: envelope(message) } as const)
    : ({ kind: 'start' } as const);
  const sent = effects.flatMap((effect) =>
    effect.kind === 'broadcast' ? [{ ...envelope(effect.message), from: replica }] : [],
  );
  return { ...base(), sent, kind: 'replica', replica, input, effects, applied: [], root: null };
}

export const broadcast = (message: Message): Effect => ({ kind: 'broadcast', message });

export function stable(slot: number, digest: string): Effect {
  return { kind: 'stable', slot, root: A, certificate: checkpointProof(slot, digest) };
}

export function commitEffect(slot: number, view: number, digest: string | null): Effect {
  return { kind: 'commit', slot, view, digest, commands: [], execute: [], certificate: [] };
}

export function judgeEvents(
  events: readonly TraceEvent[],
  world = worldOf(),
): Record<string, { verdict: string; replicas: readonly number[]; because: string }> {
  const properties = pbft.properties({ replicas: 4, faults: 1, options: defaultOptions });
  for (const event of events) for (const property of properties) property.observe(event, world);
  return Object.fromEntries(properties.map((property) => [property.id, property.verdict()]));
}

export const preparedA = (n: number): Proposal => proposal(0, n, A);
/** A replica that accepts a NEW-VIEW has at least one effect: it stops its timer. */
export const took: readonly Effect[] = [{ kind: 'disarm', timer: 'new-view' }];
const prepared = [certificate(0, 1, A)];
export const keeping = newView({
  changes: [viewChange(1, { prepared }), viewChange(2), viewChange(3)],
  proposals: [proposal(1, 1, A)],
});
export const forgetting = newView({ proposals: [] });
const replacing = newView({ proposals: [proposal(1, 1, B)] });
const nulling = newView({ proposals: [proposal(1, 1, nullDigest)] });

const preparedBy = (signers: readonly number[]): PreparedCertificate => ({
  proposal: preparedA(1),
  prepares: signers.map((signer) => prepare(signer, preparedA(1))),
});
const wrote = (proof: PreparedCertificate): Effect => ({
  kind: 'persist',
  key: `prepared/${proof.proposal.slot}`,
  value: { certificate: proof, request: null },
});
/** Two correct replicas have prepared A at slot 1 in view 0. */
export const backed = [1, 2].map((replica) => at(replica, [wrote(certificate(0, 1, A))]));
/** VIEW-CHANGEs for a view that claim the stable slot 4, with or without its proof. */
export const claiming = (view: number, checkpoints: ReturnType<typeof checkpointProof>) =>
  newView({
    view,
    changes: [1, 2, 3].map((replica) => viewChange(replica, { view, stableSlot: 4, checkpoints })),
    proposals: [],
  });

export const bad: readonly (readonly [string, string, readonly TraceEvent[], readonly number[], string])[] = [
  [
    'pbft/prepared-unique',
    'two COMMITs of correct replicas at one view and slot',
    [at(1, [broadcast(commit(1, preparedA(1)))]), at(2, [broadcast(commit(2, proposal(0, 1, B)))])],
    [1, 2],
    'Prepared at view 0, slot 1',
  ],
  [
    'pbft/checkpoint-agree',
    'two stable digests of one slot',
    [at(1, [stable(4, A)]), at(2, [stable(4, B)])],
    [1, 2],
    'Stable at slot 4',
  ],
  ['pbft/watermark', 'a vote above H', [at(1, [broadcast(prepare(1, preparedA(9)))])], [1], 'h = 0, H = 8'],
  [
    'pbft/watermark',
    'a vote at h',
    [at(1, [stable(4, A), broadcast(prepare(1, preparedA(4)))])],
    [1],
    'PREPARE of R1 for slot 4: h = 4, H = 12',
  ],
  [
    'pbft/newview-preserves',
    'a NEW-VIEW without what was decided',
    [...backed, at(1, [commitEffect(1, 0, A)]), at(2, took, forgetting)],
    [1, 2],
    'installed view 1, whose NEW-VIEW has nothing there',
  ],
  [
    'pbft/newview-preserves',
    'a NEW-VIEW with another value there, sent by a correct primary',
    [...backed, at(0, [commitEffect(1, 0, A)]), at(1, [broadcast(replacing)])],
    [0, 1],
    'R0 decided',
  ],
  [
    'pbft/newview-preserves',
    'decided in the old view after the new one forgot it',
    [...backed, at(2, took, nulling), at(3, [commitEffect(1, 0, A)])],
    [3, 2],
    'whose NEW-VIEW has null there',
  ],
  [
    'pbft/newview-preserves',
    'forgotten behind a checkpoint that nothing proves',
    [...backed, at(1, [commitEffect(1, 0, A)]), at(2, took, claiming(1, []))],
    [1, 2],
    'whose NEW-VIEW has nothing there',
  ],
  [
    'pbft/newview-preserves',
    'forgotten behind a checkpoint that one signer proves three times',
    [
      ...backed,
      at(1, [commitEffect(1, 0, A)]),
      at(2, took, claiming(1, Array(3).fill(checkpointProof(4, A)[0]))),
    ],
    [1, 2],
    'whose NEW-VIEW has nothing there',
  ],
  [
    'pbft/newview-preserves',
    'installed together with the refusal of a vote that came early',
    [
      ...backed,
      at(1, [commitEffect(1, 0, A)]),
      at(2, [{ kind: 'refuse', why: 'duplicate', because: {}, kept: commit(1, proposal(1, 1, B)) }], nulling),
    ],
    [1, 2],
    'whose NEW-VIEW has null there',
  ],
  [
    'pbft/newview-preserves',
    'forgotten by the first of two NEW-VIEWs for one view',
    [...backed, at(2, took, nulling), at(0, took, keeping), at(3, [commitEffect(1, 0, A)])],
    [3, 2],
    'whose NEW-VIEW has null there',
  ],
  [
    'pbft/commit-backed',
    'the stable checkpoints of others do not back a different value',
    [...backed, at(1, [stable(4, A)]), at(2, [stable(4, A)]), at(3, [commitEffect(1, 0, B)])],
    [3],
    'of the honest replicas none had prepared it',
  ],
  [
    'pbft/commit-backed',
    'decided where only one correct replica was prepared',
    [at(1, [wrote(certificate(0, 1, A))]), at(3, [commitEffect(1, 0, A)])],
    [3],
    'of the honest replicas R1 had prepared it, 2 must.',
  ],
  [
    'pbft/commit-backed',
    'what is prepared for another view, slot or value backs nothing',
    [
      at(0, [wrote(certificate(1, 1, A))]),
      at(1, [wrote(certificate(0, 2, A))]),
      at(2, [wrote(certificate(0, 1, B))]),
      at(3, [commitEffect(1, 0, A)]),
    ],
    [3],
    'of the honest replicas none had prepared it',
  ],
  ...[
    ['one PREPARE', [1]],
    ['one PREPARE twice', [1, 1]],
    ['the primary’s PREPARE', [0, 1]],
  ].map(
    ([what, signers]) =>
      [
        'pbft/commit-backed',
        `${what} is not enough`,
        [1, 2].map((replica) =>
          at(replica, [
            wrote(preparedBy(signers as number[])),
            ...(replica === 2 ? [commitEffect(1, 0, A)] : []),
          ]),
        ),
        [2],
        'of the honest replicas none had prepared it',
      ] as const,
  ),
];
