/** Decides where the parts of a point are drawn: on the replicas, below the picture, or not at all. */
import { weightOf } from '../../../../../core/kernel/members.ts';
import type { Explanation, ShownPart } from '../../../../../session/frames/reason.ts';
import { markValue } from '../../../../../session/narration/text/values.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { BLANK } from '../../../script/service/blanks.ts';
import { boardAt } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { MAX_RING_REPLICAS } from '../../model/accounts.ts';
import type { PlacedExplanation, PointGroup } from '../../model/point.ts';
import { hasRing } from '../focus/marks.ts';

/** More outlines than this cannot be told apart. */
const MAX_GROUPS = 2;
/** With more replicas, a ring has no room for outlines, and a board may merge its rows. */
const MAX_REPLICAS = { ring: 10, board: 5 } as const;

/** The values that each kind of picture shows. */
const SHOWN = {
  ring: /^\{decision of /,
  accounts: /^\{(balance of account [123]|value of slot \S+) at /,
  grid: /^\{(value of slot \S+ at|"[^"]+" at|log of|decision of|slots executed at) /,
  tree: /^\{(blocks at|\w+ of block) /,
} as const;

/** @param hidden the parts that are only checked */
export function placePoint(
  point: readonly Explanation[],
  lines: readonly ScriptLine[],
  hidden: ReadonlySet<ShownPart>,
  scene: ScriptState,
): PlacedExplanation[] {
  const replicas = countReplicas(scene);
  const fitsRing = hasRing(scene.show) && !scene.beside && replicas <= MAX_REPLICAS.ring;
  const fitsRows = shownBoard(scene) === 'grid' && replicas <= MAX_REPLICAS.board;
  const isOnRows = fitsRows && (!fitsRing || lines.some(({ text }) => text.includes('who holds')));
  let room = fitsRing || fitsRows ? MAX_GROUPS : 0;
  return point.map((explanation) => {
    const groups: PointGroup[] = [];
    const boxed: ShownPart[] = [];
    const drawn = explanation.parts.filter((part) => !hidden.has(part));
    const reports = showsBalances(scene) ? drawn.find((part) => part.form === 'reports') : undefined;
    for (const part of drawn.filter((other) => other !== reports)) {
      const own = listGroups(part);
      if (own.length === 0 || own.length > room) boxed.push(part);
      else {
        groups.push(...own.map((group) => nameValue(group, explanation)));
        room -= own.length;
      }
    }
    // The outcome of a recorded reason would only repeat the caption.
    const conclusion = 'replica' in explanation ? '' : explanation.outcome;
    return { ...explanation, groups, isOnRows, reports, boxed, conclusion };
  });
}

/** True if the picture shows both sides of a written relation. Only balances show their change. */
export function repeatsPicture(line: string, { form }: ShownPart, scene: ScriptState): boolean {
  const sides = line.match(BLANK) ?? [];
  const hasBalances = showsBalances(scene);
  if (hasBalances && sides.some((side) => side.startsWith('{balance') && SHOWN.accounts.test(side)))
    return true;
  const board = shownBoard(scene);
  const patterns = [
    hasRing(scene.show) && SHOWN.ring,
    hasBalances && SHOWN.accounts,
    board && SHOWN[board],
  ].flatMap((pattern) => pattern || []);
  return form === 'comparison' && sides.every((side) => patterns.some((pattern) => pattern.test(side)));
}

/** Arcs show the votes that a recorded reason counts or compares, and a chain marks its certified blocks. */
export function repeatsChain({ form }: ShownPart, { parts }: Explanation, scene: ScriptState): boolean {
  const board = shownBoard(scene) && boardAt(stretchOf(scene));
  return board?.kind === 'tree' && (board.epochs !== undefined || (form === 'count' && parts.length > 1));
}

function showsBalances(scene: ScriptState): boolean {
  const { hasAccounts = false, show, beside } = scene;
  return hasAccounts && hasRing(show) && !beside && countReplicas(scene) <= MAX_RING_REPLICAS;
}

function shownBoard(scene: ScriptState): 'grid' | 'tree' | null {
  if (scene.beside || !['board', 'both'].includes(scene.show)) return null;
  const board = boardAt(stretchOf(scene));
  if (board?.kind === 'tree') return 'tree';
  return board && 'columns' in board ? 'grid' : null;
}

function countReplicas({ run }: ScriptState): number {
  return run.assembly.plan.replicas;
}

/** The label of a group wears the group's value, so that no meaning depends on colour alone. */
function nameValue(group: PointGroup, { names }: Explanation): PointGroup {
  const value = names[group.value ?? ''] ?? '';
  const isNamed = value === '' || group.label.includes(markValue(value));
  return { ...group, value, label: isNamed ? group.label : `${markValue(value)} ${group.label}` };
}

function listGroups(part: ShownPart): readonly PointGroup[] {
  if (part.form === 'quorums') return [part.first, part.second];
  if ((part.form !== 'count' && part.form !== 'wait') || part.voters.length === 0) return [];
  const { label, value = '', voters, needed } = part;
  return [{ label, value, members: voters, votes: weightOf(part, voters), needed }];
}
