/**
 * What a contract can need at most, known before it starts, and the checks that it must pass to be stored.
 */

import { assets } from '../../../../core/kernel/assets.ts';
import { larger } from '../pricing/fixed-point.ts';
import { termCodec } from './bytes.ts';
import { oracle, timeInName } from './debts.ts';
import type { Action, Party, Term, VariableName } from './escrow.ts';
import type { IntRange } from './expression.ts';
import { type RefuseTerm, type TermPath, type TermRefusal, termLimits } from './limits.ts';
import { checkTest, hull, nothing, rangeOf, within } from './ranges.ts';

export interface TermBounds {
  readonly nodes: number;
  readonly depth: number;
  /** The last timeout. A step at this time or later closes the contract. Zero without a timeout. */
  readonly latest: bigint;
  /** How many steps can change the contract: one for each `when` on the longest path. */
  readonly inputs: number;
}

export function boundsOf(term: Term): TermBounds {
  const parts = childrenOf(term).map(([, child]) => boundsOf(child));
  const waits = term.kind === 'when';
  return {
    nodes: parts.reduce((sum, { nodes }) => sum + nodes, 1),
    depth: parts.reduce((max, { depth }) => (depth >= max ? depth + 1 : max), 1),
    latest: parts.reduce((last, { latest }) => larger(last, latest), waits ? term.timeout : 0n),
    inputs: parts.reduce((max, { inputs }) => (inputs > max ? inputs : max), 0) + (waits ? 1 : 0),
  };
}

/** Everybody who pays, is paid or decides, ascending. Prices are no decisions. */
export function partiesOf(term: Term): readonly Party[] {
  const found = new Set<Party>();
  for (const node of subterms(term)) {
    if (node.kind === 'pay') found.add(node.from).add(node.to);
    for (const action of actionsOf(node)) {
      if (action.kind === 'deposit') found.add(action.by).add(action.into);
      if (action.kind === 'choice' && action.by !== oracle) found.add(action.by);
    }
  }
  return [...found].sort((a, b) => (a < b ? -1 : 1));
}

/** The times whose price the contract asks for, ascending. */
export function priceTimesOf(term: Term): readonly bigint[] {
  const times = subterms(term)
    .flatMap(actionsOf)
    .map(priceTimeOf)
    .filter((time) => time !== null);
  return [...new Set(times)].sort((a, b) => (a < b ? -1 : 1));
}

function priceTimeOf(action: Action): bigint | null {
  return action.kind === 'choice' && action.by === oracle ? timeInName(action.name) : null;
}

function subterms(term: Term): readonly Term[] {
  return [term, ...childrenOf(term).flatMap(([, child]) => subterms(child))];
}

function actionsOf(term: Term): readonly Action[] {
  return term.kind === 'when' ? term.cases.map(({ action }) => action) : [];
}

/** The first broken rule, or null if a contract with this term may start at time `now`. */
export function checkTerm(term: Term, now: bigint): TermRefusal | null {
  const refusals: TermRefusal[] = [];
  const refuse: RefuseTerm = (rule, path, expected, found) => refusals.push({ rule, path, expected, found });
  const nodes = boundsOf(term).nodes;
  let visited = 0;
  const visit = (node: Term, place: Place) => {
    if (refusals.length > 0) return;
    visited++;
    if (visited > termLimits.nodes)
      return refuse('nodes', place.path, BigInt(termLimits.nodes), BigInt(nodes));
    if (place.depth > termLimits.depth)
      return refuse('depth', place.path, BigInt(termLimits.depth), BigInt(place.depth));
    const inside = checkNode(node, place, now + termLimits.seconds, refuse);
    for (const [names, child, action] of childrenOf(node)) {
      const path = [...place.path, ...names];
      visit(child, { ...inside, read: chosen(inside.read, action), path, depth: place.depth + 1 });
    }
  };
  visit(term, { path: [], depth: 1, earliest: 0n, read: () => nothing });
  if (refusals[0]) return refusals[0];
  const size = termCodec.write(term).length / 2;
  if (size > termLimits.bytes) refuse('bytes', [], BigInt(termLimits.bytes), BigInt(size));
  return refusals[0] ?? null;
}

interface Place {
  readonly path: TermPath;
  readonly depth: number;
  /** The timeout before this place. */
  readonly earliest: bigint;
  /** The range of each number that the contract remembers here. */
  readonly read: (name: VariableName) => IntRange;
}

/** Checks one node without its children, and returns what they start from. */
function checkNode(term: Term, place: Place, latest: bigint, refuse: RefuseTerm): Place {
  const reading = { read: place.read, refuse };
  const at = (...names: TermPath): TermPath => [...place.path, ...names];
  if (term.kind === 'if') checkTest(term.test, reading, at('test'));
  if (term.kind === 'pay') {
    checkAsset(term.asset, at('asset'), refuse);
    rangeOf(term.amount, reading, at('amount'));
  }
  if (term.kind === 'let') {
    const range = rangeOf(term.value, reading, at('value'));
    return { ...place, read: known(place.read, { name: term.name, by: '' }, range) };
  }
  if (term.kind !== 'when') return place;
  if (term.timeout < place.earliest) refuse('early', at('timeout'), place.earliest, term.timeout);
  if (term.timeout > latest) refuse('late', at('timeout'), latest, term.timeout);
  for (const [index, { action }] of term.cases.entries()) {
    const path = at('cases', index, 'action');
    const priceTime = priceTimeOf(action) ?? 0n;
    if (priceTime > latest) refuse('late', [...path, 'name'], latest, priceTime);
    if (action.kind === 'notify') checkTest(action.test, reading, [...path, 'test']);
    if (action.kind === 'choice')
      for (const [which, range] of action.bounds.entries())
        within(reading, [...path, 'bounds', which], range);
    if (action.kind !== 'deposit') continue;
    checkAsset(action.asset, [...path, 'asset'], refuse);
    rangeOf(action.amount, reading, [...path, 'amount']);
  }
  return { ...place, earliest: term.timeout };
}

/** The largest known asset is the last one. */
export function checkAsset(asset: number, path: TermPath, refuse: RefuseTerm): void {
  if (!assets.some((entry) => entry.number === asset))
    refuse('asset', path, BigInt(assets.at(-1)?.number ?? 0), BigInt(asset));
}

function chosen(read: Place['read'], action: Action | undefined): Place['read'] {
  if (action?.kind !== 'choice') return read;
  return known(read, action, action.bounds.length > 0 ? hull(action.bounds) : nothing);
}

function known(read: Place['read'], { name, by }: VariableName, range: IntRange): Place['read'] {
  return (asked) => (asked.name === name && asked.by === by ? range : read(asked));
}

/** The terms inside a term, with the names that lead there and the action that comes before them. */
function childrenOf(term: Term): readonly (readonly [path: TermPath, child: Term, after?: Action])[] {
  switch (term.kind) {
    case 'close':
      return [];
    case 'if':
      return [
        [['yes'], term.yes],
        [['no'], term.no],
      ];
    case 'when':
      return [
        ...term.cases.map(({ action, next }, index) => [['cases', index, 'next'], next, action] as const),
        [['late'], term.late],
      ];
    default:
      return [[['next'], term.next]];
  }
}
