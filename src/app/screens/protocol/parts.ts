/** The words of a protocol's page that the search also knows. */
import { hasProof } from '../../routes/protocols.ts';

/** By the name that a part has in an address. */
export const PART_TITLES = {
  idea: 'How it works',
  differences: 'How it differs',
  lies: 'Lies',
  model: 'Our model',
} as const;

export const LIES_INTRODUCTION =
  'A faulty replica can send false messages, or withhold true ones. The sandbox offers a liar that:';

export function titleOfProof(protocol: string): string {
  return hasProof(protocol) ? 'Why it is safe' : 'Why it works';
}
