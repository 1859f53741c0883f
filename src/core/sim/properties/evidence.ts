/**
 * EVIDENCE_SOUND and EVIDENCE_COMPLETE: the signed statements that correct replicas hold never convict a
 * replica that was never faulty, and after a fork they convict at least f + 1. Only its signature decides
 * whether a statement counts, never the knowledge of which replicas lie.
 */

import { convictedByFork, type Electorate } from '../../kernel/cluster.ts';
import type { Digest, Endpoint, ReplicaId, Slot } from '../../kernel/ids.ts';
import { copyOwned } from '../../kernel/maps/int-map.ts';
import { weightOf } from '../../kernel/members.ts';
import type { Message } from '../../kernel/message.ts';
import type { ReplicaEvent } from '../../kernel/trace.ts';
import type { Accusation, EvidenceRules } from '../../kernel/verdicts/evidence.ts';
import { sign } from '../event-flags.ts';
import { addStatement, copyPool, type EvidencePool, emptyPool } from '../world/evidence-pool.ts';
import type { TraceWorld } from '../world/trace-world.ts';
import { type CommonLog, emptyLog, enterValue } from './common-log.ts';
import {
  alwaysProperty,
  type FirstViolation,
  type PropertyFinding,
  type SafetyRule,
  type SharedProperty,
} from './shared.ts';
import { replicaNames } from './words.ts';

export interface EvidenceConfig {
  readonly rules: EvidenceRules;
  /** The members with which the run begins. */
  readonly members: Electorate;
  verify(signer: Endpoint, digest: Digest, signature: unknown): boolean;
}

export interface EvidenceProperty extends SharedProperty {
  /** All accusations so far, in order of conviction. */
  accusations(): readonly Accusation[];
  clone(): EvidenceProperty;
}

interface Memory {
  readonly pool: EvidencePool;
  readonly log: CommonLog<Digest | null>;
  /** The first fork that convicted too few replicas after statements had been forgotten. */
  unknownAt: Slot | null;
}

export function evidence(
  config: EvidenceConfig,
  memory: Memory = { pool: emptyPool(), log: emptyLog(), unknownAt: null },
  found: FirstViolation | null = null,
): EvidenceProperty {
  const property = alwaysProperty(createRule(config), memory, found);
  return Object.assign(property, {
    accusations: () => memory.pool.accusations,
    clone: () => evidence(config, copyMemory(memory), property.violation),
  });
}

function createRule(config: EvidenceConfig): SafetyRule<Memory> {
  const owed = convictedByFork(config.members);
  const least = owed > config.members.faults ? 'f + 1' : `2q − n = ${owed}`;
  const afterFork = owed > 0 ? `, and after a fork at least ${least} of them` : '';
  return {
    id: 'evidence',
    wants: sign.stated | sign.decided,
    promise: `Signed statements convict faulty replicas only${afterFork}.`,
    unknown: ({ unknownAt }) =>
      unknownAt === null
        ? null
        : `That is unknown for the fork at slot ${unknownAt}, because old statements were forgotten.`,
    copy: copyMemory,
    judge(memory, event, world) {
      if (event.kind !== 'replica') return null;
      const reader = { rules: config.rules, verify: config.verify, world };
      const known = memory.pool.accusations.length;
      for (const message of heldBy(event, world)) {
        for (const block of config.rules.blocks?.(message) ?? []) memory.pool.blocks.add(block);
        for (const statement of config.rules.statements(message)) {
          addStatement(memory.pool, statement, event.index, reader);
        }
      }
      const isExcused = config.rules.convictsOnlyLiars ? world.hasLied : world.wasFaulty;
      const unsound = memory.pool.accusations.slice(known).find(({ replica }) => !isExcused(replica));
      return unsound === undefined ? incomplete(memory, event.replica, world) : wrongly(unsound);
    },
  };
}

/** The messages that a correct replica received from a liar, sent, or used as a certificate. */
function heldBy({ input, effects }: ReplicaEvent, world: TraceWorld): readonly Message[] {
  const held: Message[] = [];
  if (input.kind === 'message') {
    const { from, message } = input.envelope;
    if (typeof from === 'number' && !world.isCorrect(from)) held.push(message);
  }
  for (const effect of effects) {
    if (effect.kind === 'send' || effect.kind === 'broadcast') held.push(effect.message);
    if (effect.kind === 'commit') held.push(...effect.certificate);
  }
  return held;
}

function wrongly({ replica, because }: Accusation): PropertyFinding {
  return { replicas: [replica], because: `R${replica} is convicted though it was honest: it ${because}.` };
}

function incomplete(memory: Memory, replica: ReplicaId, world: TraceWorld): PropertyFinding | null {
  const { log, pool } = memory;
  for (const { commit } of world.decided) {
    const conflict = enterValue(log, commit.slot, replica, commit.digest, (a, b) => a === b);
    if (conflict === null) continue;
    const convicted = [...new Set(pool.accusations.map((accusation) => accusation.replica))].sort(
      (a, b) => a - b,
    );
    const members = world.membersAt(commit.slot);
    if (weightOf(members, convicted) >= convictedByFork(members)) continue;
    if (pool.forgottenUpTo >= 0) {
      memory.unknownAt ??= commit.slot;
      continue;
    }
    const fork = `R${conflict.replica} and R${replica} decided different values at slot ${commit.slot}`;
    const who = convicted.length === 0 ? 'nobody' : `only ${replicaNames(convicted)}`;
    const because = `${fork}, but signed statements convict ${who}.`;
    return { replicas: [conflict.replica, replica], because };
  }
  return null;
}

function copyMemory({ pool, log, unknownAt }: Memory): Memory {
  return { pool: copyPool(pool), log: copyOwned(log), unknownAt };
}
