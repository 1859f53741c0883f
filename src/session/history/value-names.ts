/** The letters of a run's values, in the order of their appearance. */
import type { Application } from '../../core/kernel/application.ts';
import type { Digest, Hex } from '../../core/kernel/ids.ts';
import { valuesInWords } from './text/alarms.ts';

interface Named {
  readonly number: number;
  readonly cursor: number;
  readonly operations: readonly Hex[] | null;
}

export class ValueNames {
  private named = new Map<Digest, Named>();

  add({ digest, operations }: { digest: Digest; operations: Named['operations'] }, cursor: number): void {
    if (!this.named.has(digest)) this.named.set(digest, { number: this.named.size, cursor, operations });
  }

  letterOf(digest: Digest, cursor: number): string | null {
    const one = this.named.get(digest);
    return one === undefined || one.cursor > cursor ? null : String.fromCharCode(65 + (one.number % 26));
  }

  keyOf(digests: readonly Digest[], cursor: number, read: Application['readOperation']) {
    const known = digests.filter((digest) => this.letterOf(digest, cursor) !== null);
    const words = valuesInWords(known.map((one) => this.named.get(one)?.operations?.map(read) ?? null));
    return known.map((one, at) => ({ letter: this.letterOf(one, cursor) ?? '', words: words[at] ?? '' }));
  }

  firstOperation(cursor: number): Hex | null {
    const [first] = this.named.values();
    return first !== undefined && first.cursor <= cursor ? (first.operations?.[0] ?? null) : null;
  }

  upTo(cursor: number): ValueNames {
    const copy = new ValueNames();
    copy.named = new Map([...this.named].filter(([, one]) => one.cursor <= cursor));
    return copy;
  }
}
