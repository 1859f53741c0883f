/**
 * The figure Work: honest miners and one attacker, each with one computer. Its blocks have real SHA-256
 * hashes, and a block is valid if its hash begins with a zero.
 */
import { portableSha256 } from '../../../../../core/kernel/crypto/sha256.ts';

export const HONEST_MINERS = 3;

export interface WorkBlock {
  readonly previous: string;
  readonly nonce: number;
  readonly hash: string;
  readonly isYours: boolean;
}

/** The prefix is the seed of the races. With this one, luck stays within two blocks of the mean in 40. */
const hashOf = portableSha256.after('chain 57 ');

export function isValid({ hash }: WorkBlock): boolean {
  return hash.startsWith('0');
}

/** Each computer tries one number after the other. The attacker's computer uses its names in turn. */
export function mineChain(length: number, names: number): WorkBlock[] {
  const chain: WorkBlock[] = [];
  for (let nonce = 1; chain.length < length; nonce++) {
    const honest = Array.from({ length: HONEST_MINERS }, (_, at) =>
      tryBlock(chain, `miner ${at}`, nonce, false),
    );
    const tries = [...honest, tryBlock(chain, `name ${nonce % names}`, nonce, true)];
    // If several succeed at once, the smallest hash wins, so that nobody is favoured.
    const [found] = tries.filter(isValid).sort((a, b) => (a.hash < b.hash ? -1 : 1));
    if (found) chain.push(found);
  }
  return chain;
}

/** Two blocks, and the one that the learner tries to add with this number. */
export function extendChain(nonce: number): { readonly chain: WorkBlock[]; readonly own: WorkBlock } {
  const chain = mineChain(2, 1);
  return { chain, own: tryBlock(chain, 'Alice pays Susan', nonce, true) };
}

/** The digit with which the learner's hash begins, and the attacker's blocks in the race. */
export function measureWork({
  names,
  nonce,
  blocks,
}: Readonly<Record<'names' | 'nonce' | 'blocks', number>>): { readonly digit: string; readonly won: number } {
  const won = mineChain(blocks, names).filter(({ isYours }) => isYours).length;
  return { digit: extendChain(nonce).own.hash.charAt(0), won };
}

function tryBlock(chain: readonly WorkBlock[], content: string, nonce: number, isYours: boolean): WorkBlock {
  const previous = chain.at(-1)?.hash ?? '';
  return { previous, nonce, hash: hashOf(`${previous} ${content} ${nonce}`), isYours };
}
