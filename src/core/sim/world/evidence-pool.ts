/**
 * The evidence pool: the replicas that signed statements convict. The votes that correct replicas hold are in
 * the world's record. The pool has the latest statements that a protocol compares in pairs, and the blocks
 * that they refer to.
 */

import { votesTo } from '../../kernel/cluster.ts';
import type { Digest, Endpoint, ReplicaId, View } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import type { Vote } from '../../kernel/message.ts';
import type {
  Accusation,
  EvidenceRules,
  HasQuorum,
  HeightOf,
  SignedStatement,
  StatementOrder,
} from '../../kernel/verdicts/evidence.ts';
import { limits } from '../limits.ts';
import { KnownBlocks } from './known-blocks.ts';
import type { TraceWorld } from './trace-world.ts';

export interface EvidencePool {
  owner: Owner;
  /** The number of each phase name, in order of appearance. */
  phases: ReadonlyMap<string, number>;
  /** By signer and phase: the statements that new ones are compared with. */
  compared: IntMap<IntMap<StatementList>> | undefined;
  /** The latest event of which an honest replica's statement is forgotten; −1 if there is none. */
  forgottenUpTo: number;
  accusations: readonly Accusation[];
  readonly blocks: KnownBlocks;
}

/** Statements, oldest first. Only the owner adds to this list; any other pool copies it first. */
interface StatementList {
  readonly owner: Owner;
  readonly statements: { readonly signed: SignedStatement; readonly rank: number; readonly event: number }[];
  /** The highest rank and the latest view that the list has ever held. */
  rank: number;
  view: View;
  /** The view of the statement that was forgotten last; −1 if there is none. */
  forgottenView: View;
}

export interface EvidenceReader {
  readonly rules: EvidenceRules;
  readonly world: Pick<TraceWorld, 'membersAt' | 'signed' | 'hasLied'> &
    Partial<Pick<TraceWorld, 'mayShowDamage'>>;
  verify(signer: Endpoint, digest: Digest, signature: unknown): boolean;
}

export function emptyPool(): EvidencePool {
  const blocks = new KnownBlocks();
  return { owner: {}, phases: new Map(), compared: undefined, forgottenUpTo: -1, accusations: [], blocks };
}

export function copyPool(pool: EvidencePool): EvidencePool {
  return { ...copyOwned(pool), blocks: pool.blocks.fork() };
}

/** Adds a statement. If it proves a fault, alone or with an earlier one, an accusation is added. */
export function addStatement(
  pool: EvidencePool,
  statement: SignedStatement,
  event: number,
  reader: EvidenceReader,
): void {
  const { signed } = reader.world;
  const before = isVote(statement) ? signed.findHeld(statement) : undefined;
  const proof = before?.proof === 'dropped' ? null : before?.proof;
  if (proof?.message === statement.message) return;
  const { seal, alone } = reader.rules;
  const { digest, signature } = seal(statement);
  // Two proposals of one value can still differ, such as in the round that they name.
  if (before?.digest === statement.digest && (!proof || seal(proof).digest === digest)) return;
  if (!reader.verify(statement.signer, digest, signature)) return;
  if (before !== undefined) {
    const because = `signed two ${statement.phase}s with different contents ${reader.rules.place(statement)}`;
    const cause = reader.world.mayShowDamage?.(statement)
      ? ', but only because it executed that slot with a damaged state and with a repaired one'
      : '';
    if (proof) accuse(pool, event, because + cause, [proof, statement]);
    else accuse(pool, event, `${because}, of which the first is too old to be shown${cause}`, [statement]);
    return;
  }
  if (isVote(statement)) signed.addProof(statement);
  compare(pool, statement, event, reader);
  const guilt = alone(statement);
  if (guilt !== null) accuse(pool, event, guilt, [statement]);
}

function isVote(statement: SignedStatement): statement is SignedStatement & Vote {
  return statement.digest !== null;
}

const unordered: StatementOrder = { rank: 1, agreesUpTo: 0 };

function compare(
  pool: EvidencePool,
  statement: SignedStatement,
  event: number,
  reader: EvidenceReader,
): void {
  const { rules, world } = reader;
  const { signer, phase } = statement;
  const comparedWith = rules.compared[phase];
  if (comparedWith === undefined || accusationsOf(pool, signer).length >= limits.accusationsEach) return;
  const own = lookUp(pool.compared, signer);
  const number = phaseNumber(pool, phase);
  const before = lookUp(own, number);
  const signatureOn = (signed: SignedStatement) => rules.seal(signed).signature;
  const isSame = ({ signed: other }: { readonly signed: SignedStatement }) =>
    other.view === statement.view && signatureOn(other) === signatureOn(statement);
  const mayBeKnown = statement.digest === null && before !== undefined && statement.view <= before.view;
  if (mayBeKnown && before.statements.findLast(isSame)) return;
  const heightOf: HeightOf = (block) => pool.blocks.heightOf(block);
  const hasQuorum: HasQuorum = (vote, since = vote.view) => {
    const earlier = since < vote.view ? world.signed.viewsOf(vote.slot) : [];
    const views = [vote.view, ...earlier.filter((view) => since <= view && view < vote.view)];
    return views.some((view) => mayHaveQuorum(pool, { ...vote, view }, world));
  };
  const { rank, agreesUpTo } = rules.order?.(statement, heightOf, pool.blocks.blockOf) ?? unordered;
  const mayConflict = (rank: number, view: View): boolean => rank > agreesUpTo || view > statement.view;
  const others = lookUp(own, phaseNumber(pool, comparedWith));
  for (const kept of others && mayConflict(others.rank, others.view) ? others.statements : []) {
    const other = kept.signed;
    if (!mayConflict(kept.rank, other.view)) continue;
    const guilt = rules.together(other, statement, heightOf, hasQuorum, pool.blocks.blockOf);
    if (guilt !== null) accuse(pool, event, guilt, [other, statement]);
  }
  const isLiar = world.hasLied(signer);
  // Otherwise a liar could replay forgotten statements to push out the newer ones.
  if (!isLiar && mayBeKnown && statement.view <= before.forgottenView) return;
  const { owner } = pool;
  const after = before?.owner === owner ? before : copyList(before, owner);
  after.rank = Math.max(after.rank, rank);
  after.view = Math.max(after.view, statement.view);
  after.statements.push({ signed: statement, rank, event });
  forgetOldest(pool, after, isLiar);
  if (after !== before)
    pool.compared = withEntry(pool.compared, signer, withEntry(own, number, after, owner), owner);
}

/** A liar's statements stay as long as the honest ones of their time, however many more it signs. */
function forgetOldest(pool: EvidencePool, list: StatementList, isLiar: boolean): void {
  while (list.statements.length > limits.comparedStatements) {
    const [oldest] = list.statements;
    if (oldest === undefined || (isLiar && oldest.event > pool.forgottenUpTo)) return;
    list.statements.shift();
    list.forgottenView = oldest.signed.view;
    pool.forgottenUpTo = Math.max(pool.forgottenUpTo, oldest.event);
  }
}

function copyList(list: StatementList | undefined, owner: Owner): StatementList {
  const { statements = [], rank = 0, view = 0, forgottenView = -1 } = list ?? {};
  return { owner, statements: statements.slice(), rank, view, forgottenView };
}

/** True if a quorum may have signed this vote. A convicted replica may have signed anything. */
function mayHaveQuorum(
  pool: EvidencePool,
  vote: Parameters<HasQuorum>[0],
  world: EvidenceReader['world'],
): boolean {
  const members = world.membersAt(vote.slot);
  const twice = new Set(pool.accusations.map(({ replica }) => replica));
  let votes = 0;
  for (const [signer, weight] of members.weights.entries()) {
    if (twice.has(signer) || world.signed.findHeld({ ...vote, signer })?.digest === vote.digest)
      votes += weight;
  }
  return votes >= votesTo('prepare', members);
}

/** Keeps one accusation of each kind. `because` names the kind and the place. */
function accuse(
  pool: EvidencePool,
  event: number,
  because: string,
  statements: readonly SignedStatement[],
): void {
  const replica = statements[0]?.signer as ReplicaId;
  const own = accusationsOf(pool, replica);
  if (own.length >= limits.accusationsEach || own.some((accusation) => accusation.because === because))
    return;
  const messages = statements.map(({ message }) => message);
  pool.accusations = [...pool.accusations, { replica, because, statements: messages, event }];
}

function accusationsOf(pool: EvidencePool, signer: ReplicaId): readonly Accusation[] {
  return pool.accusations.filter(({ replica }) => replica === signer);
}

function phaseNumber(pool: EvidencePool, phase: string): number {
  const known = pool.phases.get(phase);
  if (known !== undefined) return known;
  pool.phases = new Map(pool.phases).set(phase, pool.phases.size);
  return pool.phases.size - 1;
}
