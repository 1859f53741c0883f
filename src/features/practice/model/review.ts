/**
 * The link with which a teacher releases the answers of an assigned round. It has a code for each student who
 * handed in, so it opens no round that is still to be played. A code tells neither a name nor an answer.
 */
import { sha256Hex } from '../../../core/kernel/crypto/hash.ts';
import { seedOfName } from '../../course/challenges/model/seed.ts';
import type { AssignedRound } from './assigned.ts';

const CODE_LENGTH = 5;

function codeOf({ title }: AssignedRound, name: string): string {
  return sha256Hex(new TextEncoder().encode(`review ${seedOfName(name, title)}`)).slice(0, CODE_LENGTH);
}

export function reviewHash(round: AssignedRound, names: readonly string[]): string {
  const codes = new Set(names.map((name) => codeOf(round, name)));
  return `#/practice/${round.protocol}/${round.role}?review=${[...codes].sort().join('')}`;
}

export function mayReview(codes: string, round: AssignedRound, name: string): boolean {
  return codes.match(new RegExp(`.{${CODE_LENGTH}}`, 'g'))?.includes(codeOf(round, name)) ?? false;
}
