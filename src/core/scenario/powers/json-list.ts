/**
 * Finds lists of validators at any depth of JSON: CometBFT's answer to `/validators`, that of the Cosmos
 * SDK's staking module, a genesis file, a plain list, or an object of names and powers.
 */
import { isRecord } from '../../kernel/form.ts';
import { readJson } from '../formats/json.ts';
import type { WrittenNumber } from '../formats/numbers.ts';
import { limits } from '../limits.ts';
import { accept, type Checked, type JsonPath, jsonPointer, type Refused, refuse, show } from '../problem.ts';
import { isTotal } from '../rows/cells.ts';
import type { FoundList, FoundLists } from './choose-list.ts';
import { isNumeric, judgeColumns } from './columns.ts';
import type { List } from './list.ts';

type Entry = Readonly<Record<string, unknown>>;

interface JsonList extends FoundList {
  readonly fit: ReturnType<typeof judgeColumns>;
}

/** Where an answer usually keeps its list. */
const wrappers = ['validators', 'result', 'data', 'consensus'];
const listKeys = /(validators|validator_?set|powers|stakes|weights)$/i;
/** These parts of an answer have names and numbers too. */
const otherKeys = /^(delegations|delegators|error|meta|metadata|pagination|paging)$|params$/i;

export function jsonLists(text: string): Checked<FoundLists> {
  const json = readJson(text, limits.rowsCharacters);
  if (!json.ok) return json;
  const all = findLists(json.value.value, [], {});
  const likely = findLikely(all);
  if (likely.length === 0) return notAList(json.value.value, []);
  return accept({ all, likely, main: findMain(likely) });
}

/** `validators` is the main list beside `next_validators`, but not beside `active_validators`. */
function findMain(likely: readonly JsonList[]): JsonList | undefined {
  const main = likely.find(({ id }) =>
    id
      .split('/')
      .slice(1)
      .every((key) => wrappers.includes(key)),
  );
  if (main === undefined) return undefined;
  const others = likely.filter((list) => list !== main);
  if (others.some(({ id }) => /\/(active|current|bonded)/i.test(id))) return undefined;
  return main.id.endsWith('/validators') || others.every((list) => !list.isInUsualPlace) ? main : undefined;
}

function findLikely(all: readonly JsonList[]): readonly JsonList[] {
  const fitting = all.filter(({ fit }) => fit !== 'unfit');
  const marked = fitting.filter(({ fit, isInUsualPlace }) => fit === 'titled' || isInUsualPlace);
  // An exported genesis file repeats its validators in the state of the application.
  const outsideState = marked.filter(({ id }) => !id.includes('/app_state/'));
  if (outsideState.length > 0) return outsideState;
  if (marked.length > 0) return marked;
  // If the list in the usual place is empty or broken, its refusal is more use than some other numbers.
  const usual = all.find(({ isInUsualPlace }) => isInUsualPlace);
  return usual === undefined ? fitting : [usual];
}

/** @param around the object that holds the value */
function findLists(value: unknown, path: JsonPath, around: Entry): readonly JsonList[] {
  if (Array.isArray(value)) {
    const found = fromArray(value, path, around);
    const inner = value.flatMap((item, at) => (isFlat(item) ? [] : findLists(item, [...path, at], {})));
    // A validator has lists of its own, such as its rewards. But the items may also be chains with a stake.
    return [found, ...inner.filter(({ id }) => found.fit !== 'titled' || /validators$/i.test(id))];
  }
  if (!isRecord(value)) return [];
  const entries = Object.entries(value);
  if (entries.length > 0 && entries.every(isNamedCell)) return [fromObject(entries, path)];
  return entries.flatMap(([key, inner]) =>
    otherKeys.test(key) ? [] : findLists(inner, [...path, key], value),
  );
}

function fromArray(items: readonly unknown[], path: JsonPath, around: Entry): JsonList {
  if (items.length === 0) return located(path, notAList(items, path), 'unfit');
  const list = toList(items.slice(0, limits.powerLines), path, around);
  // Cosmos writes a sum of money as a list of denominations and amounts.
  const fit = list.header?.includes('denom') && list.header.length === 2 ? 'unfit' : judgeColumns(list);
  return located(path, items.length > limits.powerLines ? notAList(items, path) : accept(list), fit);
}

function fromObject(entries: readonly [string, WrittenNumber][], path: JsonPath): JsonList {
  const all = entries.map((cells) => ({ where: jsonPointer([...path, cells[0]]), cells }));
  const rows = all.filter(({ cells }) => !isTotal(cells[0]));
  const notices = all.filter((row) => isTotal(row.cells[0])).map(({ where }) => `${where} is no validator`);
  const list = { header: ['name', 'power'], rows, pointIsDecimal: true, notices };
  return located(path, accept(list), entries.every(([, cell]) => isNumeric(cell)) ? 'untitled' : 'unfit');
}

function located(path: JsonPath, list: Checked<List>, fit: JsonList['fit']): JsonList {
  const pointer = jsonPointer(path);
  const isInUsualPlace = path.every((key) => wrappers.includes(`${key}`)) || listKeys.test(`${path.at(-1)}`);
  return { id: pointer, place: pointer, list, fit, isInUsualPlace };
}

function notAList(value: unknown, path: JsonPath): Refused {
  const expected = `a list of 1 to ${limits.powerLines} validators`;
  return refuse(`expected ${expected}, found ${show(value)}, at ${jsonPointer(path)}`);
}

/** Whether an item of a list holds no further list or object. */
function isFlat(item: unknown): boolean {
  return Object.values(typeof item === 'object' && item !== null ? item : {}).every(
    (member) => typeof member !== 'object',
  );
}

function isNamedCell(entry: [string, unknown]): entry is [string, WrittenNumber] {
  return isCell(entry[1]);
}

function toList(items: readonly unknown[], path: JsonPath, { total, pagination }: Entry): List {
  const all = items.map((item, at) => ({ where: jsonPointer([...path, at]), entry: flat(item) }));
  // Some answers leave out `jailed` where it is false.
  const keys = Object.keys({ ...all[0]?.entry, ...all.find(({ entry }) => entry.jailed)?.entry });
  const rows = all.map(({ where, entry }) => ({ where, cells: keys.map((key) => toCell(entry[key])) }));
  const paging = isRecord(pagination) ? pagination : {};
  const hasMore = Number(total ?? paging.total) > items.length || Boolean(paging.next_key);
  const notices = hasMore
    ? [`the answer has more pages, so its ${items.length} validators are not all of the chain`]
    : [];
  return { header: Array.isArray(items[0]) ? null : keys, rows, pointIsDecimal: true, notices };
}

/** The staking module keeps a validator's name in its description. */
function flat(item: unknown): Entry {
  const entry: Entry = typeof item === 'object' ? { ...item } : {};
  return isRecord(entry.description) ? { moniker: entry.description.moniker, ...entry } : entry;
}

function isCell(value: unknown): value is WrittenNumber {
  return typeof value === 'string' || typeof value === 'number';
}

function toCell(value: unknown): WrittenNumber {
  return isCell(value) ? value : value === true ? 'true' : '';
}
