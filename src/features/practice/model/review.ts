/**
 * The link with which a teacher releases the answers of an assigned round. It has a code for each student who
 * handed in, so it opens no round that is still to be played. A code tells neither a name nor an answer,
 * and fits no other assignment of the same round.
 */
import { sha256Hex } from '../../../core/kernel/crypto/hash.ts';
import { seedOfName } from '../../course/challenges/model/seed.ts';
import { type AssignedRound, assignedHash } from './assigned.ts';

const CODE_LENGTH = 5;

function codeOf({ title, keyHash = '' }: AssignedRound, name: string): string {
  const text = `review ${keyHash}${seedOfName(name, title)}`;
  return sha256Hex(new TextEncoder().encode(text)).slice(0, CODE_LENGTH);
}

export function reviewHash(round: AssignedRound, names: readonly string[]): string {
  const codes = new Set(names.map((name) => codeOf(round, name)));
  return `${assignedHash(round)}&review=${[...codes].sort().join('')}`;
}

export function mayReview(codes: string, round: AssignedRound, name: string): boolean {
  return codes.match(new RegExp(`.{${CODE_LENGTH}}`, 'g'))?.includes(codeOf(round, name)) ?? false;
}
