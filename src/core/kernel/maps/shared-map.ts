/**
 * A map whose copies share unchanged entries. Checkpoints copy the verdicts every few hundred events, and
 * full copies of their maps would make up most of a checkpoint. Entries are stored in pages, in insertion
 * order. A map copies a page before it writes to it, unless it owns the page.
 */

/** The number of entries in a page. */
const pageSize = 32;

interface Page<K, V> {
  readonly owner: object;
  readonly entries: Map<K, V>;
}

export class SharedMap<K, V> implements Map<K, V> {
  readonly [Symbol.toStringTag] = 'SharedMap';
  private owner: object = {};
  private pages: Page<K, V>[] = [];
  /** The number of the first page. The others keep theirs when it goes. */
  private first = 0;
  /** By key, the number of its page. A copy makes its own when it is first asked. */
  private numbers: Map<K, number> | null = new Map();

  static of<K, V>(entries: Iterable<readonly [K, V]>): SharedMap<K, V> {
    const map = new SharedMap<K, V>();
    for (const [key, value] of entries) map.set(key, value);
    return map;
  }

  get size(): number {
    return this.index().size;
  }

  has(key: K): boolean {
    return this.pageOf(key) >= 0;
  }

  get(key: K): V | undefined {
    return this.pages[this.pageOf(key)]?.entries.get(key);
  }

  set(key: K, value: V): this {
    let page = this.pageOf(key);
    if (page < 0) {
      const isFull = (this.pages.at(-1)?.entries.size ?? pageSize) >= pageSize;
      if (isFull) this.pages.push({ owner: this.owner, entries: new Map() });
      page = this.pages.length - 1;
      this.index().set(key, this.first + page);
    }
    this.writablePage(page).set(key, value);
    return this;
  }

  delete(key: K): boolean {
    const page = this.pageOf(key);
    if (page < 0) return false;
    this.writablePage(page).delete(key);
    this.index().delete(key);
    for (; this.pages[0]?.entries.size === 0; this.first++) this.pages.shift();
    return true;
  }

  clear(): void {
    this.pages = [];
    this.numbers = new Map();
  }

  /** An independent copy. An empty map may be given to hold it. */
  fork(copy = new SharedMap<K, V>()): SharedMap<K, V> {
    copy.pages = this.pages.slice();
    copy.first = this.first;
    copy.numbers = null;
    this.owner = {};
    return copy;
  }

  forEach(callback: (value: V, key: K, map: Map<K, V>) => void): void {
    for (const [key, value] of this) callback(value, key, this);
  }

  *entries(): MapIterator<[K, V]> {
    for (const { entries } of this.pages) yield* entries;
  }

  *keys(): MapIterator<K> {
    for (const { entries } of this.pages) yield* entries.keys();
  }

  *values(): MapIterator<V> {
    for (const { entries } of this.pages) yield* entries.values();
  }

  [Symbol.iterator](): MapIterator<[K, V]> {
    return this.entries();
  }

  private pageOf(key: K): number {
    return (this.index().get(key) ?? this.first - 1) - this.first;
  }

  private index(): Map<K, number> {
    if (this.numbers !== null) return this.numbers;
    this.numbers = new Map();
    for (const [page, { entries }] of this.pages.entries())
      for (const key of entries.keys()) this.numbers.set(key, this.first + page);
    return this.numbers;
  }

  private writablePage(at: number): Map<K, V> {
    const { owner, entries } = this.pages[at] as Page<K, V>;
    if (owner === this.owner) return entries;
    const copy = new Map(entries);
    this.pages[at] = { owner: this.owner, entries: copy };
    return copy;
  }
}
