/**
 * The behaviour `tell`, for composed lies: "its next PRE-PREPARE: version A to 1, version B to 2 and 3,
 * nothing to nobody". A broadcast is split by receiver. Replicas that no version names get the honest copy.
 * So do the receivers of a version that cannot be made, and the trace then holds the reason.
 */
import type { StepContext } from '../../kernel/context.ts';
import { isRecord } from '../../kernel/crypto/signed.ts';
import type { Effect } from '../../kernel/effect.ts';
import {
  type Behaviour,
  type ComposedLie,
  isNewRefusal,
  type LieKit,
  type LieTurn,
  type LieVersion,
} from '../../kernel/lie.ts';
import type { Message } from '../../kernel/message.ts';
import type { Manifest } from '../../kernel/protocol.ts';
import { alterMessage } from '../swap-requests.ts';
import type { CombinedTurn } from './combined.ts';
import { limits } from './limits.ts';
import { expandBroadcast, hasType } from './outgoing.ts';
import { countIn, replicasIn } from './parameters.ts';

export function createTellBehaviour(kit: LieKit, summary: Manifest['summary']): Behaviour {
  return {
    title: 'tells composed lies',
    parameters: { lies: { kind: 'lies', says: 'Which message is changed, and what each replica is told.' } },
    outbound(turn: CombinedTurn) {
      const lies = parseLies(turn.parameters.lies);
      const told = [...((turn.memory as readonly number[] | null) ?? lies.map(() => 0))];
      // An earlier lie may have split a broadcast. Its copies count by receiver, and so as one message.
      const byReceiver = Array.from({ length: turn.ctx.replicas }, () => [...told]);
      const effects = turn.effects.flatMap((effect) => {
        const own =
          effect.kind === 'send' && turn.honest?.includes(effect) === false && byReceiver[effect.to];
        const counts = own || told;
        const number = lies.findIndex(
          (lie, i) => isMeant(lie, effect, summary) && (counts[i] ?? 0) < repeatCount(lie),
        );
        const lie = lies[number];
        if (lie === undefined) return [effect];
        const count = (counts[number] ?? 0) + 1;
        const isFirstCopy = count > (told[number] ?? 0);
        if (isFirstCopy) told[number] = count;
        for (const heard of own ? [own] : byReceiver) heard[number] = count;
        return telling(lie, effect, turn, kit).filter(({ kind }) => isFirstCopy || kind !== 'cite');
      });
      return { effects: withEachReasonOnce(effects), memory: told };
    },
  };
}

/** One step can send many messages for which a lie fails in the same way. */
function withEachReasonOnce(effects: readonly Effect[]): readonly Effect[] {
  const reasons = new Set<string>();
  return effects.filter((effect) => {
    if (effect.kind !== 'cite' || effect.rule !== 'lie/untold') return true;
    return isNewRefusal(reasons, effect.because);
  });
}

/** A lie as it came from a file. The only check so far is that it is an object. */
type Lie = Partial<Record<keyof ComposedLie, unknown>>;

function parseLies(value: unknown): readonly Lie[] {
  return Array.isArray(value) ? value.slice(0, limits.lies).filter(isRecord) : [];
}

function repeatCount({ times }: Lie): number {
  return countIn(times, [1, limits.times], 1);
}

/** The summary knows the view and slot of a message that has other names for them, such as a round. */
function isMeant({ type, view, slot }: Lie, effect: Effect, summary: Manifest['summary']): boolean {
  if (effect.kind !== 'send' && effect.kind !== 'broadcast' && effect.kind !== 'reply') return false;
  const message = effect.message as Message & { readonly view?: unknown; readonly slot?: unknown };
  if (!hasType(message, new Set([type]), summary)) return false;
  const isAt = (name: 'view' | 'slot', wanted: unknown) =>
    wanted === undefined || (message[name] ?? summary(message)[name]) === wanted;
  return isAt('view', view) && isAt('slot', slot);
}

function telling(lie: Lie, effect: Effect, turn: LieTurn, kit: LieKit): readonly Effect[] {
  if (effect.kind !== 'send' && effect.kind !== 'broadcast' && effect.kind !== 'reply') return [effect];
  const { ctx } = turn;
  const copies = effect.kind === 'broadcast' ? expandBroadcast(effect, ctx) : [effect];
  const nothing: readonly unknown[] = replicasIn(lie.nothing, ctx);
  const versions = parseVersions(lie.versions).map((version) => said(version, effect.message, turn, kit));
  const notes: Effect[] = versions.map(({ to, why }) => citeOutcome(effect.message, to, why, ctx));
  if (nothing.length > 0) notes.push(createCitation('lie/nothing', effect.message, nothing, '', ctx));
  const sent = copies.flatMap((copy): readonly Effect[] => {
    if (nothing.includes(copy.to)) return [];
    const version = versions.find(({ to, clients }) =>
      copy.kind === 'reply' ? clients : to.includes(copy.to),
    );
    const message = version?.message ?? copy.message;
    return message === copy.message ? [copy] : [{ ...copy, message } as Effect];
  });
  return [...notes, ...sent];
}

interface EditedVersion {
  readonly to: readonly unknown[];
  /** True, because a reply goes to a single client. That client gets the first version. */
  readonly clients: boolean;
  /** Null when the version cannot be made; `why` gives the reason. */
  readonly message: Message | null;
  readonly why: string | null;
}

function parseVersions(value: unknown): readonly Partial<LieVersion>[] {
  return Array.isArray(value) ? value.slice(0, limits.versions).filter(isRecord) : [];
}

function said(
  { to, edits }: Partial<LieVersion>,
  message: Message,
  turn: LieTurn,
  kit: LieKit,
): EditedVersion {
  const lie = alterMessage(kit, message, edits ?? {}, turn);
  const heard = { to: replicasIn(to, turn.ctx), clients: true };
  return 'refused' in lie
    ? { ...heard, message: null, why: lie.refused }
    : { ...heard, message: lie, why: null };
}

function citeOutcome(message: Message, to: readonly unknown[], why: string | null, ctx: StepContext): Effect {
  return createCitation(why === null ? 'lie/told' : 'lie/untold', message, to, why ?? '', ctx);
}

function createCitation(
  rule: string,
  { type }: Message,
  to: readonly unknown[],
  why: string,
  { self }: StepContext,
): Effect {
  return { kind: 'cite', rule, because: { self, type, to: to as readonly number[], why } };
}
