/** The parts of a row that all boards share: who the replica is, and the state that it has reached. */

import type { Holding } from '../../core/kernel/application.ts';
import { plainRole } from '../../core/kernel/spec.ts';
import type { BoardBase, BoardRow, RowEnd } from '../frames/board.ts';
import { isOldLeader } from '../frames/old-leader.ts';
import type { BoardSource, HeldState, Holder } from './source.ts';

/** The first operation is looked for among about this many slots. */
const SLOTS_SEARCHED = 16;
const FIRST_ACCOUNT = 1;

/** One row for each holder, in their order. */
export function buildRows(source: BoardSource): Pick<BoardBase, 'rows' | 'account' | 'holdings'> {
  const { run, frame, holders } = source;
  const { application } = run.assembly;
  const hasLedger = frame.task === undefined;
  const rivals = holders.map((holder) => findRivalState(holder, source));
  const holding = source.beside?.holdings[0] ?? chooseHolding(source, rivals);
  // Nobody is behind a liar.
  const honest = holders.filter(({ id }) => frame.replicas[id]?.behaviour === 'honest');
  const furthest = Math.max(0, ...honest.map(({ held }) => held?.glyph.executedSlot ?? 0));
  const rows = holders.map(({ id, held }, index): BoardRow => {
    const replica = frame.replicas[id];
    const { status = 'up', behaviour, corrupted } = replica ?? {};
    const lies = behaviour !== 'honest';
    const breaks = frame.broken?.kind === 'always' && !lies && !corrupted;
    const end: RowEnd | null = held && {
      root: application.root(held.application),
      balance: application.balance(held.application, holding),
      behind: Math.max(0, furthest - held.glyph.executedSlot),
      differs: rivals[index] === null ? 'no' : breaks ? 'broken' : 'yes',
    };
    const isLeader = held?.glyph.leaders.includes(id) === true && held.glyph.role !== plainRole;
    const leads = status !== 'crashed' && isLeader && !held.glyph.change;
    const hasRole = hasLedger ? held?.glyph.change : held?.glyph.role !== plainRole;
    const isOld = replica !== undefined && isOldLeader(replica, frame);
    const role = isOld ? 'old leader' : status !== 'crashed' && hasRole && held?.glyph.role;
    return {
      replicas: [id],
      leads,
      ...(role && { role }),
      lies,
      status: status === 'crashed' ? 'down' : status,
      end,
    };
  });
  return { rows, holdings: [holding], account: hasLedger ? `account ${holding.account}` : '' };
}

/**
 * Another state after the same slot, if at least as many sound replicas hold it. So a replica that is behind
 * has none, and neither has a sound one because of a liar or of a damaged one.
 */
function findRivalState({ held }: Holder, { run, frame, holders }: BoardSource): HeldState | null {
  if (held === null) return null;
  const { root } = run.assembly.application;
  const valueGroups = new Map<string, { readonly held: HeldState; readonly size: number }>();
  for (const { id, held: other } of holders) {
    if (other?.glyph.executedSlot !== held.glyph.executedSlot) continue;
    const { behaviour, corrupted } = frame.replicas[id] ?? {};
    const counts = behaviour === 'honest' && !corrupted ? 1 : 0;
    const key = root(other.application);
    valueGroups.set(key, { held: other, size: (valueGroups.get(key)?.size ?? 0) + counts });
  }
  const own = valueGroups.get(root(held.application));
  const rival = [...valueGroups.values()].find(
    (valueGroup) =>
      valueGroup !== own && (valueGroup.size >= (own?.size ?? 0) || (valueGroup.size > 0 && frame.broken)),
  );
  return rival?.held ?? null;
}

/** The column keeps the first payer's balance, unless states differ and only another balance shows it. */
function chooseHolding(source: BoardSource, rivals: readonly (HeldState | null)[]): Holding {
  const { run, frame, holders } = source;
  const { balance, differing } = run.assembly.application;
  const payer = firstPayer(source);
  // Until a payment names an asset, the column shows the one that the account begins with.
  const opening = run.session.scenario.workload.opening.find(({ account }) => account === payer.account);
  const usual = opening ? { asset: opening.asset, ...payer } : payer;
  const index = rivals.findIndex((rival) => rival !== null);
  const blamed = frame.broken?.kind === 'always' ? frame.broken.replicas.map((id) => holders[id]?.held) : [];
  const pairs = [blamed, [holders[index]?.held, rivals[index]]].flatMap(([ours, theirs]) =>
    ours && theirs ? { ours: ours.application, theirs: theirs.application } : [],
  );
  if (pairs.some(({ ours, theirs }) => balance(ours, usual) !== balance(theirs, usual))) return usual;
  return pairs.map(({ ours, theirs }) => differing(ours, theirs)).find(Boolean) ?? usual;
}

/** The account of the first operation, so that the column keeps its meaning. */
export function firstPayer({ run, frame }: Pick<BoardSource, 'run' | 'frame'>): Holding {
  const { work } = run.recording.log;
  const end = work.executionsUpTo(frame.cursor);
  const first = work.executions
    .slice(0, Math.min(end, SLOTS_SEARCHED * frame.replicas.length))
    .find(({ replica, commands }) => commands.length > 0 && (frame.viewer ?? replica) === replica);
  const asked = frame.clients.find(({ request }) => request?.operation)?.request?.operation;
  const done = first?.commands[0];
  const read = (done && run.assembly.application.readOperation(done.operation)) ?? asked;
  // The gateway signs a deposit, so the row names the account better than the sender does.
  const { account = read?.account, asset } = (read?.row ?? {}) as Readonly<Record<string, unknown>>;
  return { account: Number(account ?? FIRST_ACCOUNT), ...(typeof asset === 'string' && { asset }) };
}
