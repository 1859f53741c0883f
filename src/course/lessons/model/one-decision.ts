/** One request in the three phases of PBFT (OSDI'99 §4.2). */
import { more } from './claims.ts';
import type { Lesson } from './types.ts';

/** The slot of the only request. */
const slot = { measure: 'slot' } as const;
const n = { measure: 'replicas' } as const;
const quorum = { measure: 'quorum' } as const;
const weak = { measure: 'weak-quorum' } as const;
const peers = { measure: 'sum', of: [n, -1] } as const;
const pairs = { measure: 'product', of: [n, peers] } as const;

export const oneDecision: Lesson = {
  id: 'one-decision',
  scenario: 'first-light',
  steps: [
    {
      title: 'A request',
      text: [
        'Account 1 wants to pay 25 USD to account 2.',
        'Its client, c0, asks {n} replicas that keep the same ledger. The REQUEST goes to R0, the ' +
          'leader.',
      ],
      given: { n },
      ask: {
        ask: 'choice',
        text: 'What will R0 do with it?',
        choices: [
          {
            text: 'Pay at once and answer.',
            holds: more({ measure: 'sent', types: ['REPLY'] }, 0),
          },
          {
            text: 'Give it a slot and propose it.',
            holds: more({ measure: 'sent', types: ['PRE-PREPARE'], from: 0 }, 0),
          },
          {
            text: 'Ask the others to vote on it first.',
            holds: more({ measure: 'sent', types: ['PREPARE'] }, 0),
          },
        ],
      },
      run: { until: 'message', type: 'REQUEST', to: 0 },
      found: { sent: { measure: 'sent', types: ['PRE-PREPARE'] }, slot },
      explain: [
        'R0 gave the payment slot {slot}.',
        'A slot is a place in the order that all replicas execute. R0 sent {sent PRE-PREPARE}, one ' +
          'to each of the others.',
      ],
    },
    {
      title: 'The followers accept',
      text: [
        'The other replicas check the proposal.',
        'A follower accepts it if R0 leads, the slot is free, and the client has signed. Then it sends ' +
          'a PREPARE to every other replica.',
      ],
      ask: {
        ask: 'number',
        text: 'How many PREPAREs will be sent in all?',
        others: [peers, n, pairs],
        answer: { measure: 'sent', types: ['PREPARE'] },
      },
      run: { until: 'round' },
      found: {
        sent: { measure: 'sent', types: ['PREPARE'] },
        senders: { measure: 'senders', types: ['PREPARE'] },
        others: peers,
      },
      explain: [
        '{senders} each told {others} others: {sent PREPARE}.',
        'R0 sent none, because its PRE-PREPARE is its vote.',
      ],
    },
    {
      title: 'Prepared',
      text: [
        'R2 is prepared when it holds a quorum: {quorum} of {n} votes.',
        'Its own PREPARE counts, and so does R0’s PRE-PREPARE. Then no other payment can be prepared ' +
          'in this slot and view.',
      ],
      given: {
        n,
        quorum,
      },
      ask: {
        ask: 'number',
        text: 'How many PREPAREs must R2 receive from others?',
        others: [0, { measure: 'sum', of: [quorum, -1] }, quorum],
        answer: { measure: 'taken', types: ['PREPARE'], to: 2 },
      },
      run: { until: 'phase', phase: 'prepared', replica: 2 },
      found: { taken: { measure: 'taken', types: ['PREPARE'], to: 2 } },
      explain: [
        'R2 needed {taken PREPARE} from others.',
        'With its own vote and R0’s proposal it holds {count} votes. So it is prepared, and ' +
          'sends a COMMIT to all.',
      ],
    },
    {
      title: 'Not all at once',
      text: [
        'Messages arrive one after the other.',
        'The run has stopped between two PREPAREs. The picture shows how far each replica has come.',
      ],
      ask: {
        ask: 'replica',
        text: 'Which replica is not prepared yet?',
        answer: { measure: 'in-phase', phase: 'pre-prepared', slot },
      },
      found: {
        prepared: { measure: 'in-phase', phase: 'prepared', slot },
        waiting: { measure: 'in-phase', phase: 'pre-prepared', slot },
      },
      explain: [
        'Not prepared yet: {waiting}.',
        '{prepared} are prepared. A replica knows only the messages that it has received, not all ' +
          'that were sent.',
      ],
    },
    {
      title: 'Committed',
      text: [
        'R2 is prepared, but it does not know who else is.',
        'So each prepared replica sends a COMMIT. R2 decides when a quorum has told it.',
      ],
      ask: {
        ask: 'number',
        text: 'How many COMMITs, including its own, will R2 hold when it decides?',
        others: [1, weak, n],
        hides: 'COMMIT',
        answer: { measure: 'count', of: { measure: 'signers' } },
      },
      run: { until: 'commit', replica: 2 },
      found: {
        n,
        held: { measure: 'count', of: { measure: 'signers' } },
        balance: { measure: 'balance', replica: 2, account: 1, asset: 'USD' },
      },
      explain: [
        'R2 decided with {held} of {n} COMMITs, and paid.',
        'Any two quorums share an honest replica, which votes only once per slot and view. In R2’s ' +
          'ledger, account 1 has {balance} USD left.',
      ],
    },
    {
      title: 'An answer to believe',
      text: [
        'Each replica that has paid sends c0 a REPLY.',
        'But up to f = {f} of the replicas may be lying.',
      ],
      given: { f: { measure: 'faults' } },
      ask: {
        ask: 'number',
        text: 'How many equal replies will c0 wait for?',
        others: [1, quorum, n],
        hides: 'REPLY',
        answer: { measure: 'count', of: { measure: 'voters' } },
      },
      run: { until: 'accepted' },
      found: {
        voters: { measure: 'voters' },
        weak,
        latency: { measure: 'span', from: { until: 'submitted' }, to: { until: 'accepted' } },
      },
      explain: [
        '{voters} gave the same answer, and c0 believes it.',
        'Among any f + 1 = {weak} replicas at least one is honest. The payment took {latency} ms.',
      ],
    },
    {
      title: 'What it cost',
      text: [
        'The payment is done. What did it cost?',
        'The replicas sent each other three kinds of messages: PRE-PREPARE, PREPARE and COMMIT.',
      ],
      ask: {
        ask: 'number',
        text: 'How many messages did the replicas send each other?',
        others: [n, pairs, { measure: 'product', of: [3, pairs] }],
        answer: { measure: 'sent', types: ['PRE-PREPARE', 'PREPARE', 'COMMIT'] },
      },
      found: {
        proposals: { measure: 'sent', types: ['PRE-PREPARE'] },
        prepares: { measure: 'sent', types: ['PREPARE'] },
        commits: { measure: 'sent', types: ['COMMIT'] },
        all: { measure: 'sent', types: ['PRE-PREPARE', 'PREPARE', 'COMMIT'] },
        n,
      },
      explain: [
        '{all} messages among {n} replicas.',
        'They were {proposals PRE-PREPARE}, {prepares PREPARE} and {commits COMMIT}. All tell all, ' +
          'so the cost grows with the square of n.',
      ],
    },
  ],
};
