/** Records that the ledger and its modules keep in the state. A missing one reads as null. */
import { broken, invariant } from '../../kernel/assert.ts';
import type { Hex } from '../../kernel/ids.ts';
import { type Codec, decode } from '../bytes/encoding.ts';
import type { StateView } from './view.ts';

export type StateReader = Pick<StateView, 'get'>;

/** All records of one kind. */
export interface Records<Id, T> {
  read(state: StateReader, id: Id): T | null;
  /** For a record that a check has found. A missing one is a programming error. */
  get(state: StateReader, id: Id): T;
  /** Null deletes the record. */
  write(state: StateView, id: Id, record: T | null): void;
  /** Decodes a record of the replica's own state. Other bytes are a programming error. */
  decode(bytes: Hex): T;
}

export function defineRecords<Id, T>(keyOf: (id: Id) => Hex, codec: Codec<T>): Records<Id, T> {
  const decodeRecord = (bytes: Hex): T => {
    const decoded = decode(codec, bytes);
    invariant('ok' in decoded, `expected a record in the state, found ${bytes}`);
    return decoded.ok;
  };
  return {
    read(state, id) {
      const bytes = state.get(keyOf(id));
      return bytes === null ? null : decodeRecord(bytes);
    },
    get: (state, id) =>
      decodeRecord(state.get(keyOf(id)) ?? broken(`expected a record, found none at ${keyOf(id)}`)),
    write(state, id, record) {
      if (record === null) state.del(keyOf(id));
      else state.put(keyOf(id), codec.write(record));
    },
    decode: decodeRecord,
  };
}
