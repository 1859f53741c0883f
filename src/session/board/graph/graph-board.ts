/**
 * The board of a protocol in which every replica proposes: all graphs as one, and the log of each replica.
 */
import type { Digest } from '../../../core/kernel/ids.ts';
import type { GraphBlock, GraphLeader } from '../../../core/kernel/shown/graph.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { BoardRow, GraphBoard, GraphRow } from '../../frames/board.ts';
import { equalRowsJoined } from '../../frames/equal-rows.ts';
import type { GraphLabel, GraphNode, LeaderMarks, LogEntry } from '../../frames/graph-board.ts';
import { createBlockNamer } from '../../history/block-names.ts';
import { buildKey, letterOf } from '../key.ts';
import { buildRows } from '../rows.ts';
import type { BoardSource } from '../source.ts';
import { blocksFrom, collectGraphs, type HeldGraph } from './held.ts';
import { findRefusedRequests } from './refused.ts';

interface BlockLabel {
  readonly letter: string;
  /** The first block with these requests. */
  readonly first: Digest;
}

/** The most rounds after a leader's at which the board still turns to it: if an anchor decides it, or not. */
const LATE = { anchored: 6, other: 3 } as const;

/** With more authors, the references would hide each other. */
const CROWD = 10;
/** The most blocks of a log in a row. */
const LOG_SHOWN = 24;

export function buildGraphBoard(source: BoardSource): GraphBoard {
  const { replicas, viewer } = source.frame;
  const held = collectGraphs(source);
  const lastOf = ({ graph }: HeldGraph): number => graph.leaders.at(-1)?.round ?? 0;
  const { leaders: turns = [], needed = 0 } = held.toSorted((a, b) => lastOf(b) - lastOf(a))[0]?.graph ?? {};
  const merged = blocksFrom(turns[0]?.round ?? 1, held, source);
  const indices = new Map(merged.map(({ id }, index) => [id, index]));
  const indexOf = (id: Digest) => indices.get(id) ?? [];
  const logs = held.map(placeBlocks);
  const logged = new Map(
    logs.flatMap((log) => log.map((entry) => [entry.block.id, entry] as const)).reverse(),
  );
  const known = [...merged, ...[...logged.values()].map(({ block }) => block)];
  const letters = assignLetters(known, source);
  const places = known.map(({ id, round, author }) => ({ id, place: round, author }));
  const nameOf = createBlockNamer(source.run, source.frame, places);
  const refused = findRefusedRequests(source);
  const labelOf = ({ id, round, author, requests }: GraphBlock, leads: boolean): GraphLabel => {
    const { letter } = letters.get(id) ?? {};
    const hasRefusal = logged.has(id) && requests.some((request) => refused.has(requestName(request)));
    return {
      id,
      author,
      ...nameOf({ id, place: round, author }),
      ...(letter && { letter }),
      ...(leads && { leads }),
      ...(hasRefusal && { hasRefusal }),
    };
  };
  const leaders = turns.map((turn) => markLeader(turn, held, merged, indexOf));
  const leading = new Set(leaders.flatMap(({ blocks }) => blocks));
  const present = held.filter(({ lies, isUp }) => !lies && isUp).map(({ replica }) => replica);
  const blocks = merged.map((block, index): GraphNode => {
    const { id, round, holders } = block;
    const { place } = logged.get(id) ?? {};
    const parents = newParents(block, merged, indices).filter(
      (parent) => replicas.length <= CROWD || leading.has(parent),
    );
    const isPartial = present.some((replica) => !holders.includes(replica));
    const marks = { ...(place && { place }), ...(isPartial && { isPartial }) };
    return { ...labelOf(block, leading.has(index)), round, parents, ...marks };
  });
  const { rows: plain, account, holdings } = buildRows(source);
  const rows = rowsWith(plain, held, logs, labelOf);
  const shown = [...rows.flatMap(({ log }) => log), ...blocks].flatMap(
    ({ id }) => letters.get(id)?.first ?? [],
  );
  const partial = blocks.some(({ isPartial }) => isPartial) ? ['Some replicas lack the dashed blocks.'] : [];
  const compared = source.beside?.kind === 'graph' ? source.beside.focus : null;
  return {
    kind: 'graph',
    title: viewer === undefined ? 'The graph, and its order in the log' : `The graph that R${viewer} holds`,
    authors: replicas.map(({ behaviour, status }) =>
      status === 'crashed' ? 'down' : behaviour === 'honest' ? '' : 'liar',
    ),
    ...{ needed, blocks, leaders, rows, account },
    holdings,
    focus: leaders.find(({ round }) => round === compared)?.round ?? chooseFocus(leaders, blocks),
    key: buildKey(source, shown).toSorted(
      (a, b) => a.letter.length - b.letter.length || (a.letter < b.letter ? -1 : 1),
    ),
    notes: ['Lines are references.', 'Leaders wear a crown.', 'Filled blocks are in the log.', ...partial],
  };
}

interface PlacedBlock {
  readonly block: GraphBlock;
  readonly place: number;
  /** It has put the blocks before it into the log. */
  readonly leads: boolean;
}

function placeBlocks({ graph }: HeldGraph): readonly PlacedBlock[] {
  return graph.log.flatMap(({ first, blocks }) => {
    const top = Math.max(...blocks.map(({ round }) => round));
    return blocks.map((block, index) => ({ block, place: first + index, leads: block.round === top }));
  });
}

/** A slow author's block is referenced until it is in the log. Once from each author is enough to see. */
function newParents(
  { parents, round }: GraphBlock,
  merged: readonly GraphBlock[],
  indices: ReadonlyMap<Digest, number>,
): readonly number[] {
  const before = merged[indices.get(parents[0] ?? '') ?? -1]?.parents ?? [];
  return parents.flatMap((id) => {
    const index = indices.get(id);
    return index !== undefined && (merged[index]?.round === round - 1 || !before.includes(id)) ? index : [];
  });
}

/** A replica whose log differs from an honest one's is not behind it. */
function rowsWith(
  rows: readonly BoardRow[],
  held: readonly HeldGraph[],
  logs: readonly (readonly PlacedBlock[])[],
  labelOf: (block: GraphBlock, leads: boolean) => GraphLabel,
): readonly GraphRow[] {
  const atPlace = new Map<number, Digest>();
  const disputed = new Set<number>();
  for (const { block, place } of logs.filter((_, index) => !held[index]?.lies).flat()) {
    if ((atPlace.get(place) ?? block.id) !== block.id) disputed.add(place);
    atPlace.set(place, block.id);
  }
  const graphRows = rows.map(({ role: _, ...row }): GraphRow => {
    const own = logs[held.findIndex(({ replica }) => replica === row.replicas[0])] ?? [];
    const log = own.slice(-LOG_SHOWN).map(({ block, place, leads }): LogEntry => {
      const isBroken = !row.lies && disputed.has(place);
      return { ...labelOf(block, leads), place, ...(isBroken && { isBroken }) };
    });
    return { ...row, leads: false, log };
  });
  return equalRowsJoined(graphRows);
}

/**
 * The letter of each block that has a request or a twin. A payment that several blocks carry has one letter,
 * but twins always have their own.
 */
function assignLetters(blocks: readonly GraphBlock[], source: BoardSource): ReadonlyMap<Digest, BlockLabel> {
  const { clients, contested } = source.frame;
  const byRequests = new Map<string, BlockLabel>();
  const letters = new Map<Digest, BlockLabel>();
  for (const { id, requests } of blocks.toSorted((a, b) => a.round - b.round || a.author - b.author)) {
    const [request] = requests;
    const key = requests.map(({ client, timestamp }) => `${client} ${timestamp}`).join();
    const twin = contested.find(({ digest }) => digest === id);
    if (twin !== undefined) {
      const label = { letter: twin.letter, first: id };
      letters.set(id, label);
      if (!byRequests.has(key)) byRequests.set(key, label);
      continue;
    }
    if (request === undefined) continue;
    // In a local view the letter follows from the request, so that all replicas use the same one.
    const number = (request.timestamp - 1) * clients.length + Number(request.client.slice(1)) + 1;
    const letter = byRequests.get(key)?.letter ?? letterOf(source, id, number);
    if (letter === null) continue;
    const lettered = byRequests.get(key) ?? { letter, first: id };
    byRequests.set(key, lettered);
    letters.set(id, lettered);
  }
  return letters;
}

/**
 * What decides each leader of a graph, and which one the board marks. A leader is as far as it has come at
 * any honest replica. What a liar decides counts for nobody.
 */
function markLeader(
  { round, author }: GraphLeader,
  held: readonly HeldGraph[],
  blocks: readonly GraphBlock[],
  indexOf: (id: Digest) => number | readonly never[],
): LeaderMarks {
  const seen = held.flatMap(({ graph, lies }) =>
    lies ? [] : graph.leaders.filter((leader) => leader.round === round),
  );
  const decided = seen.filter(({ fate }) => fate !== 'undecided');
  const { fate = 'undecided', path = [] } =
    decided.find((leader) => leader.path.length > 0) ?? decided[0] ?? {};
  const outcomes = new Set(decided.map((leader) => leader.fate === 'committed' && leader.block));
  const own = blocks.filter((block) => block.round === round && block.author === author).map(({ id }) => id);
  // A twin that nobody holds yet has no references here, so it is neither for nor against the leader.
  const next = blocks.filter((block) => block.round === round + 1 && block.parents.length > 0);
  const those = (is: (parents: readonly Digest[]) => boolean): readonly number[] =>
    next.flatMap(({ id, parents }) => (is(parents) ? indexOf(id) : []));
  return {
    round,
    author,
    fate,
    blocks: own.flatMap(indexOf),
    votes: own.map((id) => those((parents) => parents.includes(id))),
    against: those((parents) => !own.some((id) => parents.includes(id))),
    certificates: [...new Set(seen.flatMap(({ certificates }) => certificates))].flatMap(indexOf),
    path: path.flatMap(indexOf),
    ...(outcomes.size > 1 && { isBroken: true }),
  };
}

/**
 * The leader to mark while no caption names one. Trouble comes first: a disagreement, a leader that holds up
 * the log, or one that was not simply committed. Then comes a leader with a payment.
 */
function chooseFocus(leaders: readonly LeaderMarks[], nodes: readonly GraphNode[]): number {
  const top = nodes.at(-1)?.round ?? 0;
  const last = leaders.findLast(({ fate }) => fate !== 'undecided');
  const isOverdue = ({ fate, round }: LeaderMarks): boolean =>
    fate === 'undecided' && round < Math.max(last?.round ?? 0, top - 2);
  const chosen =
    leaders.find(({ isBroken }) => isBroken) ??
    leaders.find(isOverdue) ??
    leaders.findLast(({ path, round }) => path.length > 0 && round >= top - LATE.anchored) ??
    leaders.findLast(({ fate, round }) => fate === 'skipped' && round >= top - LATE.other) ??
    leaders.find(
      ({ blocks, round }) => round >= top - LATE.other && blocks.some((block) => nodes[block]?.letter),
    ) ??
    last ??
    leaders[0];
  return chosen?.round ?? 1;
}
