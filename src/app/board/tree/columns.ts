/**
 * Chooses the columns of a tree that is too long for its room. All branches fold over the same stretches, so
 * the longer chain still looks longer.
 */
import type { BoardBlock, TreeBoard } from '../../../session/frames/board.ts';
import type { StepSubject } from '../../../session/frames/frame.ts';
import { isTold, lastDepth, type TreeBranch } from './branches.ts';
import type { PlaceSpan } from './places.ts';

/** The blocks of one depth, or a fold over several. */
export interface TreeColumn {
  readonly from: number;
  readonly to: number;
  readonly isFold: boolean;
}

/** What decides about the columns, besides the branches. */
export interface ColumnRequest extends Pick<TreeBoard, 'brackets' | 'progress'> {
  /** The views of each column. Absent: the columns follow the depth of the blocks. */
  readonly places?: readonly PlaceSpan[] | undefined;
  /** The last block of a fold that the visitor has opened. */
  readonly opened?: string | undefined;
  /** The blocks that a lesson's step has in focus. */
  readonly named?: readonly BoardBlock[];
  /** True if the blocks become narrow before any are folded, because a lesson counts them. */
  readonly avoidsFolds?: boolean | undefined;
  /** What the narrator's step is about. */
  readonly subject?: StepSubject | undefined;
}

/** @param fits says whether these columns have room */
export function chooseColumns(
  branches: readonly TreeBranch[],
  wanted: ColumnRequest,
  fits: (columns: readonly TreeColumn[]) => boolean,
): readonly TreeColumn[] {
  const last = Math.max(0, ...branches.map(lastDepth), (wanted.places?.length ?? 0) - 1);
  const whole = foldedAround([...Array(last + 1).keys()], last);
  if (last < MAX_COLUMNS && fits(whole)) return whole;
  let kept: readonly number[] = [];
  for (const depth of wantedDepths(branches, wanted, last)) {
    if (kept.length < MAX_COLUMNS && fits(foldedAround([...kept, depth], last))) kept = [...kept, depth];
  }
  return foldedAround(kept, last);
}

/** No room holds more columns than this. */
const MAX_COLUMNS = 24;
/** A fork stays in sight for this many columns, even if nobody builds on it. */
const RECENT = 5;

/** The most important first: the caption's blocks, the tips, payments, forks, the rule, the newest blocks. */
function wantedDepths(
  branches: readonly TreeBranch[],
  { brackets, opened, named = [], subject, places = [], progress }: ColumnRequest,
  last: number,
) {
  const all = branches
    .flatMap(({ blocks, depths }) => blocks.map((block, index) => ({ block, depth: depths[index] ?? 0 })))
    .sort((a, b) => b.depth - a.depth);
  const where = (is: (block: BoardBlock) => unknown): readonly number[] =>
    all.flatMap(({ block, depth }) => (is(block) ? [depth] : [])).slice(0, MAX_COLUMNS);
  const forks = branches.filter(({ from, weight }) => from !== null && weight > 0).map(({ depth }) => depth);
  const firstBroken = branches
    .flatMap(({ blocks, depths }) => depths[blocks.findIndex(({ isBroken }) => isBroken)] ?? [])
    .sort((a, b) => a - b);
  const tips = where(({ tipOf }) => tipOf);
  const told = (subject?.blocks ?? []).flatMap((digest) => where(({ id }) => id === digest));
  const inCaption = (subject?.namedBlocks ?? []).flatMap((digest) => where(({ id }) => id === digest));
  const newest = all[0]?.depth ?? 0;
  // The place before the rule's first one shows why the count has begun there.
  const counted = places.flatMap(({ first, last: end, kind }, depth) =>
    progress && end >= progress.first - (kind === 'gap' ? 1 : 0) && first <= progress.last && kind !== 'ahead'
      ? depth
      : [],
  );
  const rivals =
    places.length > 0 ? branches.filter(({ from }) => from !== null).map(({ depth }) => depth) : [];
  // The view of a rival that is left out would be an empty column.
  const isDrawn = (depth: number): boolean =>
    places[depth]?.kind !== 'blocks' || all.some((drawn) => drawn.depth === depth);
  return new Set([
    ...where(({ id }) => id === opened).flatMap((depth) => [depth, Math.max(0, depth - 1)]),
    ...inCaption,
    ...where((block) => named.includes(block)).slice(-2),
    ...told.slice(0, 1),
    ...tips.slice(0, 1),
    ...firstBroken,
    ...told,
    ...tips.slice(1, 2),
    ...where(({ id }) => id === subject?.value),
    ...where((block) => block.isBroken || (block.isUndone && isTold(block))).slice(-1),
    ...forks.slice(-1).map((depth) => depth - 1),
    newest,
    ...(places.length > 0 ? where((block) => named.includes(block)) : []),
    ...counted.toReversed(),
    ...rivals.filter((depth) => depth > newest - RECENT),
    ...where((block) => isTold(block) && !block.isRefused),
    ...where(({ tipOf, lockOf }) => tipOf || lockOf),
    ...where(({ id }) => brackets.some(({ from, to }) => id === from || id === to)),
    ...forks.toReversed().flatMap((depth) => [depth - 1, depth]),
    ...Array.from({ length: Math.min(2, last - newest) }, (_, ahead) => newest + ahead + 1),
    ...Array.from({ length: Math.min(MAX_COLUMNS, newest + 1) }, (_, back) => newest - back).filter(isDrawn),
  ]);
}

/** A single depth between two kept ones is shown too, because its fold would take the same room. */
function foldedAround(kept: readonly number[], last: number): readonly TreeColumn[] {
  const columns: TreeColumn[] = [];
  let from = 0;
  for (const depth of [...kept.toSorted((a, b) => a - b), last + 1]) {
    if (depth > from) columns.push({ from, to: depth - 1, isFold: depth - 1 > from });
    if (depth <= last) columns.push({ from: depth, to: depth, isFold: false });
    from = depth + 1;
  }
  return columns;
}
