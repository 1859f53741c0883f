/** The field's words, for a student. The search finds each one, also by its other names. */

export interface GlossaryTerm {
  readonly title: string;
  readonly says: string;
  /** Other words that lead to it. */
  readonly also: string;
}

const TERMS: readonly (readonly [title: string, says: string, also?: string])[] = [
  [
    'agreement',
    'No two honest replicas decide different values for one slot. It is the promise that a ' + 'fork breaks.',
    'safety consistency',
  ],
  ['block', 'A batch of payments that names the block before it. So one block stands for a whole chain.'],
  [
    'Byzantine fault',
    'A replica does anything at all. It may lie, and tell each recipient something else.',
    'BFT',
  ],
  ['candidate', 'A replica that asks the others to elect it as their leader.', 'election'],
  [
    'CAP',
    'When the network is cut, a system can stay consistent or keep answering on both sides. ' +
      'It cannot do both.',
    'availability',
  ],
  ['certificate', 'The signed votes of a quorum for one value. Anybody can check it.', 'QC notarised'],
  ['checkpoint', 'A state that a quorum has signed. The log before it can be deleted.', 'snapshot'],
  ['client', 'It asks the replicas for a payment, and waits for enough equal replies.'],
  ['commit', 'A replica learns that a value is decided for good. It can then execute it.', 'decide'],
  ['confirmation', 'A block on top of a payment. Each one makes it less likely that the payment is undone.'],
  ['consensus', 'Replicas agree on one order of requests, although some of them fail.'],
  ['crash', 'A replica stops. When it recovers, it knows only what it had written to its disk.', 'down'],
  [
    'equivocation',
    'A liar signs two different messages where the protocol allows one. The two are evidence ' +
      'against it.',
    'double vote',
  ],
  [
    'f',
    'The number of faulty replicas that a protocol survives. Against liars it needs 3f + 1 ' +
      'replicas, against crashes 2f + 1.',
    'fault tolerance',
  ],
  ['finality', 'A final payment is never undone, as long as the protocol’s assumptions hold.'],
  ['follower', 'A replica that does not lead now. It checks what the leader proposes.', 'backup'],
  ['fork', 'Honest replicas hold different values in one slot, so their ledgers differ.', 'divergence reorg'],
  [
    'honest',
    'A replica that does what the protocol says. It does not know which of the others lie.',
    'correct',
  ],
  [
    'leader',
    'The replica that proposes the next value. When it fails, another one takes over.',
    'primary proposer',
  ],
  ['ledger', 'The accounts and their balances. Each replica keeps its own copy.', 'state machine'],
  [
    'liar',
    'A replica that breaks the protocol. It can sign anything in its own name, but not in ' + 'another’s.',
    'adversary attacker',
  ],
  ['lock', 'A replica’s promise to vote for no other value, unless it sees a quorum of a later round.'],
  ['log', 'The values of a replica, slot by slot.'],
  ['partition', 'The network is cut into groups that do not hear each other.', 'cut split brain'],
  [
    'polka',
    'The first votes of more than two thirds for one value in one round. A replica that sees ' +
      'it takes a lock.',
    'prevote',
  ],
  ['progress', 'Every request is answered in the end, once the network delivers in time.', 'liveness'],
  [
    'proof of work',
    'A block costs many attempts to make and one to check. So a chain shows how much work ' +
      'stands behind it.',
    'mining miner',
  ],
  [
    'quorum',
    'Enough equal votes to go on. Any two quorums share a replica, and where replicas may ' +
      'lie an honest one.',
    'majority',
  ],
  ['replica', 'One of the computers that keep the same ledger.', 'node server validator'],
  ['seed', 'The number from which all chance of a run follows. The same seed gives the same run.'],
  ['slot', 'A place in the one order that all replicas follow.', 'index height sequence number'],
  [
    'state hash',
    'A short fingerprint of a replica’s whole ledger. Equal ledgers have equal hashes.',
    'root digest',
  ],
  [
    'timeout',
    'A replica has waited long enough, and acts. It cannot know whether the other one is ' +
      'down or only slow.',
    'timer',
  ],
  ['view', 'The time in which one replica leads. Other protocols say term, round or epoch.'],
  [
    'view change',
    'The replicas give up on their leader. The next one must keep everything that may have ' +
      'been decided.',
  ],
];

export const GLOSSARY: readonly GlossaryTerm[] = TERMS.map(([title, says, also = '']) => ({
  title,
  says,
  also,
}));

export function termHash({ title }: GlossaryTerm): string {
  return `#/terms/${title.toLowerCase().replaceAll(' ', '-')}`;
}
