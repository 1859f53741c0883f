/**
 * Writes the second stage into a link. For another branch: the number of first acts that both branches share,
 * followed by the other branch's remaining acts, encoded like a session. For another protocol: its name. For
 * one replica's knowledge: the replica's name. For the run without a fault: `without-` and the fault's id.
 * Older versions of the page ignore it with a message.
 */
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { EngineApi } from '../../engine/engine.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { selectCursor, type UiState, type UiStore } from '../store/state/state.ts';

/** The encoded data: `[shared, …remaining acts of the other branch]`. */
type PackedBranch = readonly [number, ...unknown[]];

const WITHOUT = 'without-';

/** Null if there is no second stage, or if it cannot be expressed in a link. */
export async function formatBesideParam({
  info,
  beside,
}: Pick<UiState, 'info' | 'beside'>): Promise<string | null> {
  if (beside?.viewer !== undefined) return `R${beside.viewer}`;
  if (beside?.without !== undefined) return WITHOUT + beside.without.fault.id;
  const other = info?.branches.find(({ id }) => id === beside?.branch);
  if (info === null || other === undefined) return null;
  // The open run may have left out a part of the other one's script. From a link, that part would be lost.
  if (beside?.info !== undefined) return info.unplayed === undefined ? beside.info.protocol.id : null;
  if (other.acts === null) return null;
  const { encodeLink } = await import('../../core/scenario/links/encoding.ts');
  return encodeLink(difference(sessionCommands(info), other.acts));
}

/** Opens the second stage of a link. Returns a problem, or null. */
export async function openBesideParam(
  { store, engine }: { readonly store: UiStore; readonly engine: EngineApi },
  text: string,
): Promise<string | null> {
  if (text.startsWith('R')) return showLocalViewBeside(store, Number(text.slice(1)));
  if (text.startsWith(WITHOUT)) {
    const isShown = await store.getState().actions.compareWithout(text.slice(WITHOUT.length), true);
    return isShown ? null : 'The link also asks for the run without a fault that this run does not have.';
  }
  if (/^[a-z]/.test(text)) {
    const taken = await store.getState().actions.compareProtocol(text);
    return taken ? null : 'The protocol beside it could not be opened.';
  }
  const [, kind, data = ''] = /^(\d{1,4})\.(.*)$/.exec(text) ?? [];
  const { decodeLink } = await import('../../core/scenario/links/encoding.ts');
  const read = decodeLink(Number(kind), data);
  const { info, actions } = store.getState();
  const cursor = selectCursor(store.getState());
  if ('problem' in read || !isFolded(read.session) || info === null) return DAMAGED;
  const [shared, ...acts] = read.session;
  const all = [...sessionCommands(info).slice(0, shared), ...acts];
  const same = info.branches.find((branch) => !branch.current && isSameData(branch.acts, all));
  if (same !== undefined) return actions.standBeside(same.id).then(() => null);
  // The session in an older link has no branches.
  const moved = await engine.keepBranch(cursor, all);
  if ('problem' in moved) return `The branch beside it could not be opened: ${moved.problem}.`;
  actions.setInfo(moved.info);
  const kept = moved.info.branches.at(-1);
  if (kept !== undefined) await actions.standBeside(kept.id);
  return null;
}

async function showLocalViewBeside(store: UiStore, viewer: number): Promise<string | null> {
  const { info, actions } = store.getState();
  if (info === null || viewer >= info.replicas)
    return `The link also asks for the seat of R${viewer}, which does not exist here.`;
  await actions.setLocalViewBeside(viewer);
  return null;
}

const DAMAGED = 'What the link says of a branch beside this one is damaged.';

function isFolded(value: unknown): value is PackedBranch {
  return Array.isArray(value) && Number.isInteger(value[0]) && value[0] >= 0;
}

function sessionCommands({ session }: Pick<RunInfo, 'session'>): readonly unknown[] {
  const { commands } = (session as { readonly session: { readonly commands?: readonly unknown[] } }).session;
  return commands ?? [];
}

function difference(mine: readonly unknown[], theirs: readonly unknown[]): PackedBranch {
  const first = theirs.findIndex((act, index) => !isSameData(act, mine[index]));
  const shared = first < 0 ? theirs.length : first;
  return [shared, ...theirs.slice(shared)];
}
