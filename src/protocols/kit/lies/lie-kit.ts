/**
 * The common part of all lie kits. A liar has one key, so it cannot change what another replica signed. Its
 * messages are well formed, so honest replicas have to judge their content.
 */
import type { StepContext } from '../../../core/kernel/context.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Behaviour, LieContext, LieKit, LieParameter, LieTurn } from '../../../core/kernel/lie.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import { applyEdits, bareField, type Editable, fixedField, shown } from '../../../core/replica/lie-kit.ts';

export interface LieParts<M, State> {
  readonly title: string;
  isWellFormed(message: Message, ctx: LieContext): boolean;
  /** The fields of a well-formed message, as its own signer can change them. */
  fieldsOf(message: M, state: State, ctx: LieContext): readonly Editable<M>[];
  /** The same message with a valid signature. */
  signedAnew(draft: M, ctx: StepContext): M;
}

export function createLieKit<M extends Message, State>(parts: LieParts<M, State>): LieKit<State> {
  const { title, isWellFormed, signedAnew } = parts;
  return {
    fields: (message, state, ctx) =>
      isWellFormed(message, ctx) ? allFields(parts, message as M, state, ctx).map(bareField) : [],
    alter(message, edits, state, ctx) {
      if (!isWellFormed(message, ctx)) {
        return { refused: `type: expected a well-formed message of ${title}, found ${shown(message.type)}` };
      }
      if (isForeign(message, ctx)) return { refused: noKey(message.replica, ctx) };
      const result = applyEdits(allFields(parts, message as M, state, ctx), message as M, edits);
      if ('refused' in result) return result;
      const lie = signedAnew(result.draft, ctx);
      if (isWellFormed(lie, ctx)) return lie;
      return { refused: `${message.type}: expected a well-formed message, found another` };
    },
  };
}

function allFields<M extends Message, State>(
  { fieldsOf }: LieParts<M, State>,
  message: M,
  state: State,
  ctx: LieContext,
): readonly Editable<M>[] {
  const fields = fieldsOf(message, state, ctx);
  if (!isForeign(message, ctx)) return fields;
  const cannot = noKey(message.replica, ctx);
  return fields.map(({ field, value, text }) => fixedField(field, value, cannot, text));
}

/** True if another replica signed the message. */
function isForeign(
  message: Message,
  { self }: LieContext,
): message is Message & { readonly replica: number } {
  return 'replica' in message && message.replica !== self;
}

/** `c1/3` is the third request of client 1. Lies in files name requests this way. */
export function requestName({ client, timestamp }: Request): string {
  return `${client}/${timestamp}`;
}

/** The parameters of a lie that tells two sides different things: who is on side `a`, and who on `b`. */
export function sides(a: string, b: string): Readonly<Record<'a' | 'b', LieParameter>> {
  return { a: { kind: 'side', optional: true, says: a }, b: { kind: 'side', optional: true, says: b } };
}

/** The parameter by which the Lie tool names the client of its second payment. */
export function rivalClient(says: string): Readonly<Record<'rival', LieParameter>> {
  return { rival: { kind: 'client', optional: true, inFilesOnly: true, says } };
}

/** Sends every message to every replica of a side. */
export function sendTo(side: readonly ReplicaId[], messages: readonly Message[]): readonly Effect[] {
  return side.flatMap((to) => messages.map((message): Effect => ({ kind: 'send', to, message })));
}

/** Replaces the liar's own messages of these types. If `lie` returns null, the message stays as it is. */
export function replacing<State>(
  types: readonly string[],
  lie: (message: Message, turn: LieTurn<State>) => Message | null,
): Behaviour<State>['outbound'] {
  return (turn) => {
    const { effects, memory, ctx } = turn;
    const told = effects.map((effect): Effect => {
      if (effect.kind !== 'send' && effect.kind !== 'broadcast') return effect;
      const { message } = effect;
      const said = types.includes(message.type) && !isForeign(message, ctx) ? lie(message, turn) : null;
      return said === null ? effect : { ...effect, message: said };
    });
    return { effects: told, memory };
  };
}

/** "signed by R2: R0 has no key of R2" */
export function noKey(signer: number, { self }: Pick<LieContext, 'self'>): string {
  return `signed by R${signer}: R${self} has no key of R${signer}`;
}
