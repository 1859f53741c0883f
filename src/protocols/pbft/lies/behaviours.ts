/**
 * The lies of PBFT. A behaviour edits the effects of an honest replica. It signs with its own key only, so it
 * can vote twice, but cannot forge messages of other replicas or requests of clients.
 */
import { type Behaviour, sides } from '../../kit/index.ts';
import type { PbftState } from '../state.ts';
import { collude } from './collude.ts';
import { forgeCertificate, hideCertificate, lieRoot, sequenceJump, wrongDigest, wrongO } from './edited.ts';
import { doubleVote, equivocate } from './equivocate.ts';
import { ppToSome, prematureViewChange, slowPrimary, staleViewChange } from './timing.ts';

const parameters = sides(
  'Who is told the next request.',
  'Who is told another request or, if no client signed one, the same in a later slot.',
);

export const behaviours: Readonly<Record<string, Behaviour<PbftState>>> = {
  collude,
  equivocate: {
    title: 'tells one group A and another group B',
    parameters,
    outbound: equivocate,
  },
  'forge-certificate': forgeCertificate,
  'hide-certificate': hideCertificate,
  'lie-root': lieRoot,
  'pp-to-some': ppToSome,
  'premature-view-change': prematureViewChange,
  'sequence-jump': sequenceJump,
  'slow-primary': slowPrimary,
  'stale-view-change': staleViewChange,
  'wrong-digest': wrongDigest,
  'wrong-o': wrongO,
  'double-vote': {
    title: 'tells both groups their value, and also sends PREPAREs as the leader',
    parameters,
    outbound: doubleVote,
  },
};
