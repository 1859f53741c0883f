/** The kinds of fields that messages can have. */
import type { Digest, Hex, ReplicaId } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { Field, Fields, MessageOf, MessageType, Most, ValuesOf } from './definition.ts';

/** Highest view, epoch, term or round in a message. Larger numbers could leave the safe integers. */
export const maxView = 1_000_000_000;

/** A field with a view, or with what the protocol has in its place: a term, a round, an epoch. */
export function view(least = 0): Field<number> {
  return count(least, maxView);
}

/** A field with a slot, from 1 on. */
export function slot(): Field<number> {
  return count(1);
}

/** A field with a whole number from `least` to `most`. Default: any from 0 on. */
export function count(least = 0, most: number = Number.MAX_SAFE_INTEGER): Field<number> {
  return { kind: 'number', least, most };
}

/** A field that is true or false. */
export function flag(): Field<boolean> {
  return { kind: 'flag' };
}

/** A field with one of these words. */
export function choice<const C extends string>(...choices: readonly C[]): Field<C> {
  return { kind: 'choice', choices };
}

/** A field with a digest. `of` says what it names: "value", "block", "state". */
export function digest(of: string): Field<Digest> {
  return { kind: 'digest', of };
}

/** A field with a client's signed request. */
export function request(): Field<Request> {
  return { kind: 'request', optional: false };
}

/** A field with a request, or with null where there is none. */
export function optionalRequest(): Field<Request | null> {
  return { kind: 'request', optional: true };
}

/** A field with a message of one of these types. Its signature is checked too. */
export function message<const M extends readonly MessageType[]>(...of: M): Field<MessageOf<M[number]>> {
  return { kind: 'message', of };
}

/** A field that has fields of its own. */
export function record<const F extends Fields>(fields: F): Field<ValuesOf<F>> {
  return { kind: 'record', fields };
}

/** A field with a list. `most` is its greatest length: a number, 'replicas' or 'window'. */
export function list<T>(of: Field<T>, most: Most): Field<readonly T[]> {
  return { kind: 'list', of, most };
}

/** A field with a set of replicas, as `maskToHex` writes it. */
export function replicas(): Field<Hex> {
  return { kind: 'replicas' };
}

/** A field with any other value, which `is` checks. `cannot` says why a liar cannot change it. */
export function data<T>(is: (value: unknown) => boolean, cannot: string): Field<T> {
  return { kind: 'data', is, cannot };
}

/** The same field, not covered by the signature. */
export function attached<T>(field: Field<T>): Field<T> {
  return { ...field, attached: true };
}

/** A field with the number of a replica, such as a candidate. */
export function replica(): Field<ReplicaId> {
  return { kind: 'number', least: 0, most: 127, isReplica: true };
}
