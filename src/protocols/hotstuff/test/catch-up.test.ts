/** HotStuff catches up in every state, and from any source. */
import { itCatchesUp } from '../../../../test/support/replicas/certified-catch-up.ts';
import { hotstuff } from '../index.ts';

itCatchesUp(hotstuff, 1, 65);
