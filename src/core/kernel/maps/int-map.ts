/**
 * A map from whole numbers ≥ 0 to values, made for verdicts: cloned every thousand events, written in
 * between. It is a 32-way trie whose nodes have an owner. A writer with the owner's token changes nodes in
 * place; any other writer copies them first. A clone therefore costs nothing, and shares everything that is
 * not written again.
 */

/** A token that allows its holder to change nodes in place. A clone and its original each get a new one. */
export type Owner = object;

export type IntMap<V> = Node<V> | SingleEntry<V>;

/**
 * A table with one entry. Where each view has one slot, there is such a table for every vote, and a path of
 * nodes to its large key would take twenty times the memory.
 */
interface SingleEntry<V> {
  readonly height: null;
  readonly key: number;
  readonly value: V;
}

interface Node<V> {
  readonly owner: Owner;
  /** 0 for a leaf; a node of height h has keys below 32 ** (h + 1). */
  readonly height: number;
  /** Values in a leaf; above the leaves, tables of the next lower height. */
  readonly items: (V | Node<V> | undefined)[];
}

/** The value of `key`, or undefined, also for keys that no table can hold, such as −1 or NaN. */
export function lookUp<V>(table: IntMap<V> | undefined, key: number): V | undefined {
  if (table === undefined) return undefined;
  // Most tables are by replica, phase or view, and have one leaf.
  if (table.height === 0) return key === (key & 31) ? (table.items[key] as V | undefined) : undefined;
  if (table.height === null) return key === table.key ? table.value : undefined;
  if (!(key < capacityOf(table))) return undefined;
  let node = table;
  while (node.height > 0) {
    const next = node.items[digit(key, node.height)];
    if (next === undefined) return undefined;
    node = next as Node<V>; // items of a node above the leaves are tables
  }
  return node.items[digit(key, 0)] as V | undefined; // items of a leaf are values
}

/**
 * The table with `value` for `key`, a safe integer ≥ 0. If it is the same object, the node that holds
 * it belongs to `owner` too and need not be written again.
 */
export function withEntry<V>(table: IntMap<V> | undefined, key: number, value: V, owner: Owner): IntMap<V> {
  if (table === undefined || (table.height === null && table.key === key))
    return { height: null, key, value };
  const root =
    table.height === null ? grown({ owner, height: 0, items: [] }, table.key, table.value, owner) : table;
  return grown(root, key, value, owner);
}

/** Puts a value into a tree, which first gets as high as the key needs. */
function grown<V>(tree: Node<V>, key: number, value: V, owner: Owner): Node<V> {
  let root = tree;
  while (key >= capacityOf(root)) root = { owner, height: root.height + 1, items: [root] };
  return put(root, key, value, owner);
}

/** All values, in the order of their keys. */
export function valuesOf<V>(table: IntMap<V> | undefined): V[] {
  if (table === undefined) return [];
  if (table.height === null) return table.value === undefined ? [] : [table.value];
  if (table.height === 0) return (table.items as (V | undefined)[]).filter((item) => item !== undefined);
  return (table.items as (IntMap<V> | undefined)[]).flatMap((below) => valuesOf(below));
}

/** The table with each value replaced by that of `change`; undefined removes it. */
export function mapTable<V>(
  table: IntMap<V> | undefined,
  change: (value: V) => V | undefined,
  owner: Owner,
): IntMap<V> {
  if (table?.height === null) {
    const value = table.value === undefined ? undefined : change(table.value);
    return value === undefined ? { owner, height: 0, items: [] } : { ...table, value };
  }
  const { height, items } = table ?? { height: 0, items: [] };
  const next = items.map((item) => {
    if (item === undefined) return undefined;
    // Items of a leaf are values, and those of a node above are tables.
    return height === 0 ? change(item as V) : (mapTable(item as Node<V>, change, owner) as Node<V>);
  });
  return { owner, height, items: next };
}

function put<V>(node: Node<V>, key: number, value: V, owner: Owner): Node<V> {
  const own = node.owner === owner ? node : { owner, height: node.height, items: node.items.slice() };
  const at = digit(key, own.height);
  if (own.height === 0) {
    own.items[at] = value;
    return own;
  }
  const below = own.items[at] as Node<V> | undefined; // items of a node above the leaves are tables
  own.items[at] = put(below ?? { owner, height: own.height - 1, items: [] }, key, value, owner);
  return own;
}

/** The exact powers of 32. Keys are safe integers, so height 10 is the last. */
const powers = Array.from({ length: 12 }, (_, exponent) => 32 ** exponent);

function capacityOf(table: Node<unknown>): number {
  return powers[table.height + 1] as number;
}

/** Digit number `height` of `key` in base 32. Small keys use the faster bit operations. */
function digit(key: number, height: number): number {
  if (key < 0x4000_0000) return height > 5 ? 0 : (key >>> (5 * height)) & 31;
  return Math.floor(key / (powers[height] as number)) % 32;
}

/** Copies a memory that holds tables. Both sides get a new owner, so neither changes what they share. */
export function copyOwned<Memory extends { owner: Owner }>(memory: Memory): Memory {
  memory.owner = {};
  return { ...memory, owner: {} };
}
