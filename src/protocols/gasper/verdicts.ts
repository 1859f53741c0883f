/**
 * What Gasper promises besides the shared verdicts, and what convicts a validator. It reads only the trace.
 */
import {
  alwaysProperty,
  commitsIn,
  type EvidenceRules,
  type LostDiskRule,
  type Message,
  type Property,
  type PropertyConfig,
  type Read,
  type ReplicaEvent,
  type ReplicaId,
  twoThirds,
} from '../kit/index.ts';
import type { Attest } from './messages.ts';

/** The leak changes the stakes, and then a number of votes proves nothing. */
export function gasperProperties({ replicas, options }: PropertyConfig, read: Read): readonly Property[] {
  const slashed = surroundSlashed(4 * Number(options.own?.slot ?? 180_000));
  return options.own?.leak === true ? [slashed] : [finalLink(twoThirds(replicas), read), slashed];
}

function listReceived({ input }: ReplicaEvent): readonly Message[] {
  return input.kind === 'message' ? [input.envelope.message] : [];
}

/** The last block that an event executes is a final checkpoint. Only votes in blocks count. */
function finalLink(needed: number, read: Read): Property {
  return alwaysProperty(
    {
      id: 'gasper/final-link',
      promise: 'Two thirds had linked every final checkpoint to one of the next two epochs.',
      reads: ['commit', 'BLOCK', 'CHAIN', 'broadcast'],
      judge({ voters, linked }, event, world) {
        if (event.kind !== 'replica' || world.hasLied(event.replica)) return null;
        const own = event.effects.flatMap((effect) => (effect.kind === 'broadcast' ? effect.message : []));
        for (const message of [...listReceived(event), ...own]) {
          for (const statement of message.type === 'ATTEST' ? [] : read(message)) {
            const { phase, signer, message: vote } = statement;
            const { source, sourceBlock, target, targetBlock } = vote as Attest;
            if (phase !== 'ATTEST' || target - source > 2 || linked.has(sourceBlock)) continue;
            const link = `${source} ${target} ${sourceBlock} ${targetBlock}`;
            const known = voters.get(link) ?? [];
            if (known.includes(signer) || world.isSigned?.(statement) === false) continue;
            voters.set(link, [...known, signer]);
            if (known.length + 1 === needed) linked.set(sourceBlock, true);
          }
        }
        const last = commitsIn(event).at(-1);
        if (last === undefined || linked.has(last.digest ?? '')) return null;
        const because =
          `R${event.replica} made the block of slot ${last.view} final, but fewer than ${needed} ` +
          'validators had linked it to one of the next two epochs.';
        return { replicas: [event.replica], because };
      },
    },
    { voters: new Map<string, readonly ReplicaId[]>(), linked: new Map<string, true>() },
  );
}

function surrounds(outer: Attest, inner: Attest): boolean {
  return outer.source < inner.source && inner.target < outer.target;
}

/**
 * A vote is compared with the one that came before it, if that one is at most this many epochs old. A
 * validator need not slash the signer of an older surrounded vote.
 */
export const epochsCompared = 8;

function surroundSlashed(epochLength: number): Property {
  return alwaysProperty(
    {
      id: 'gasper/slashed',
      promise: 'Whoever got a vote around the signer’s last one kept both as evidence.',
      judge({ last, slashed }, event, world) {
        if (event.kind !== 'replica' || world.hasLied(event.replica)) return null;
        const { replica, effects, input } = event;
        if (input.kind === 'recover') last.delete(replica);
        for (const effect of effects)
          if (effect.kind === 'persist' && effect.key.startsWith('evidence/'))
            slashed.set(`${replica} ${effect.key}`, true);
        const [vote] = listReceived(event) as readonly Attest[];
        if (vote?.type !== 'ATTEST' || effects.some(({ kind }) => kind === 'refuse')) return null;
        const before = last.get(replica)?.[vote.replica];
        last.set(replica, { ...last.get(replica), [vote.replica]: vote });
        if (before === undefined || before.target + epochsCompared < event.at / epochLength) return null;
        if (!surrounds(vote, before) || slashed.has(`${replica} evidence/${vote.replica}`)) return null;
        const offence = `R${vote.replica} ${aroundText(vote, before)}`;
        const because = `${offence}. R${replica} got both, and did not slash it.`;
        return { replicas: [replica], because };
      },
    },
    { last: new Map<ReplicaId, Readonly<Record<ReplicaId, Attest>>>(), slashed: new Map<string, true>() },
  );
}

function aroundText(outer: Attest, inner: Attest): string {
  const link = ({ source, target }: Attest): string => `link from epoch ${source} to ${target}`;
  return `signed a ${link(outer)}, around its ${link(inner)}`;
}

const voted = ['slot', 'head', 'source', 'sourceBlock', 'targetBlock'] as const;

/**
 * Both slashing conditions (Buterin et al. 2020, §4.7). Two blocks for one slot convict by the shared rule.
 */
export const evidence: Omit<EvidenceRules, 'statements' | 'seal'> = {
  convictsOnlyLiars: true,
  alone: () => null,
  compared: { ATTEST: 'ATTEST' },
  together(first, second) {
    const [vote, other] = [first.message as Attest, second.message as Attest];
    if (surrounds(vote, other)) return aroundText(vote, other);
    if (surrounds(other, vote)) return aroundText(other, vote);
    const isDouble = vote.target === other.target && voted.some((field) => vote[field] !== other[field]);
    return isDouble ? `signed two different votes for epoch ${vote.target}` : null;
  },
  place: ({ view }) => `in slot ${view}`,
};

/** A validator that has lost its disk contradicts nothing. But it is as good as down until it votes again. */
export const lostDisk: LostDiskRule = {
  viewOf(message, sender) {
    const { type, replica, slot } = message as Attest;
    return type === 'ATTEST' && replica === sender ? slot : 0;
  },
  isOver: (_, { view }) => view > 0,
};
