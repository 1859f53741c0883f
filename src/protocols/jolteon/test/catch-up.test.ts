/** Jolteon catches up in every state, and from any source. */
import { itCatchesUp } from '../../../../test/support/replicas/certified-catch-up.ts';
import { jolteon } from '../index.ts';

itCatchesUp(jolteon, 2, 45);
