/** The value that a liar votes for if it has no rival proposal. There is only one, so it takes one letter. */
import { digestText } from '../../core/kernel/crypto/hash.ts';
import type { Digest } from '../../core/kernel/ids.ts';

export const INVENTED: Digest = digestText('a value that nobody has proposed');
