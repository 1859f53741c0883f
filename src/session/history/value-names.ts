/** Numbers the values of a run in the order of their appearance. The number gives a value its letter. */
import type { Digest } from '../../core/kernel/ids.ts';
import { SharedList } from './shared-list.ts';
import type { Value } from './text/values.ts';

export interface Named extends Value {
  readonly number: number;
  /** The cursor from which on it has its letter. */
  readonly cursor: number;
}

export class ValueNames {
  private named = new SharedList<Named>();
  /** All branches of a run share it. It lists each number that a value has in one of them. */
  private numbers = new Map<Digest, readonly number[]>();

  add({ digest, requests }: Value, cursor: number): void {
    if (this.find(digest) !== undefined) return;
    const number = this.named.length;
    this.named.push({ digest, requests, number, cursor });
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

  upTo(cursor: number): ValueNames {
    const copy = new ValueNames();
    copy.named = this.named.upTo(this.named.countUpTo((one) => one.cursor, cursor));
    copy.numbers = this.numbers;
    return copy;
  }
}
