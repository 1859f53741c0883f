/** Numbers the values of a run in the order of their appearance. The number gives a value its letter. */

import type { Digest } from '../../core/kernel/ids.ts';
import type { Request } from '../../core/kernel/message.ts';
import { SharedList } from './shared-list.ts';
import type { Value } from './text/values.ts';

export interface Named extends Value {
  readonly number: number;
  /** The cursor from which on it has its letter. */
  readonly cursor: number;
  /** The number of the first recent value with the same requests, which may be its own. */
  readonly original: number;
}

/** A value is compared with so many earlier ones. */
const COMPARED = 16;

export class ValueNames {
  private named = new SharedList<Named>();
  /** All branches of a run share it. It lists each number that a value has in one of them. */
  private numbers = new Map<Digest, readonly number[]>();

  add({ digest, requests }: Value, cursor: number): void {
    if (this.find(digest) !== undefined) return;
    const number = this.named.length;
    this.named.push({ digest, requests, number, cursor, original: this.originalOf(requests) ?? number });
    const known = this.numbers.get(digest) ?? [];
    if (!known.includes(number)) this.numbers.set(digest, [...known, number]);
  }

  find(digest: Digest, cursor = Number.POSITIVE_INFINITY): Named | undefined {
    for (const number of this.numbers.get(digest) ?? []) {
      const one = this.named.at(number);
      if (one?.digest === digest && one.cursor <= cursor) return one;
    }
    return undefined;
  }

  private originalOf(requests: Value['requests']): number | undefined {
    if (!requests?.length) return undefined;
    const isSame = (other: Request, index: number): boolean => {
      const { client, timestamp, operation } = requests[index] ?? {};
      return other.client === client && other.timestamp === timestamp && other.operation === operation;
    };
    for (let back = 1; back <= Math.min(COMPARED, this.named.length); back++) {
      const earlier = this.named.at(this.named.length - back);
      if (earlier?.requests?.length === requests.length && earlier.requests.every(isSame))
        return earlier.original;
    }
    return undefined;
  }

  upTo(cursor: number): ValueNames {
    const copy = new ValueNames();
    copy.named = this.named.upTo(this.named.countUpTo((one) => one.cursor, cursor));
    copy.numbers = this.numbers;
    return copy;
  }
}
