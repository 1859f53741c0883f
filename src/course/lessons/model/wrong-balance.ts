/** A damaged ledger, how a replica notices it, and state transfer (OSDI'99 §4.3). */
import { all, equal, happens, less, more, not } from './claims.ts';
import type { Lesson } from './types.ts';

const votes = ['PREPARE', 'COMMIT'];
const differs = { measure: 'differs', replica: 2 } as const;
const balance = { measure: 'balance', replica: 2, account: 1, asset: 'USD' } as const;

export const wrongBalance: Lesson = {
  id: 'wrong-balance',
  scenario: 'corrupted-state',
  steps: [
    {
      title: 'The damage',
      begin: { until: 'command', do: 'corrupt' },
      text: [
        'A memory error has just damaged R2’s ledger.',
        'In R2, account 1 now has {wrong} USD. In the others it has {right} USD. No message was sent.',
      ],
      given: { wrong: balance, right: { ...balance, replica: 1 } },
      ask: {
        ask: 'choice',
        text: 'What will happen to R2’s next votes?',
        choices: [
          {
            text: 'The others refuse them.',
            holds: more({ measure: 'refused', types: votes, from: 2 }, 0),
          },
          {
            text: 'R2 notices, and does not vote.',
            holds: equal({ measure: 'sent', types: votes, from: 2 }, 0),
          },
          {
            text: 'They are counted like any other.',
            holds: all(
              more({ measure: 'taken', types: votes, from: 2 }, 0),
              equal({ measure: 'refused', types: votes, from: 2 }, 0),
            ),
          },
        ],
      },
      run: { until: 'commit', replica: 2 },
      found: {
        counted: { measure: 'taken', types: votes, from: 2 },
        refused: { measure: 'refused', types: votes, from: 2 },
        slot: { measure: 'slot' },
      },
      explain: [
        'The others counted {counted vote} of R2, and refused {refused}.',
        'Slot {slot} is committed. A vote names a payment and its slot, not a balance.',
      ],
    },
    {
      title: 'Seen from outside',
      begin: { until: 'root-differs', replica: 2 },
      text: [
        'No replica knows of the damage, but you see every ledger.',
        'Each row ends with the hash of the replica’s whole state. Equal states have equal hashes.',
      ],
      ask: {
        ask: 'choice',
        text: 'R2 has executed the same payments as the others. Is its state the same?',
        choices: [
          { text: 'Yes: equal payments give equal states.', holds: equal(differs, 0) },
          { text: 'No: it began with another balance.', holds: more(differs, 0) },
        ],
      },
      found: {
        slot: differs,
        root: { measure: 'root', replica: 2 },
        other: { measure: 'other-root', replica: 2 },
      },
      explain: [
        'At slot {slot}, R2’s state hash is {root}. The others have {other}.',
        'Every later hash will differ too, because the wrong balance stays.',
      ],
    },
    {
      title: 'What the client sees',
      text: [
        'R2 executes every payment on its wrong ledger.',
        'It answers c0 like the others. The client believes {weak} equal replies.',
      ],
      given: { weak: { measure: 'weak-quorum' } },
      ask: {
        ask: 'choice',
        text: 'Can R2’s reply be one of those that c0 believes?',
        choices: [
          {
            text: 'Yes, it can equal another reply.',
            holds: happens({ until: 'accepted', voter: 2 }),
          },
          {
            text: 'No, it comes from a wrong ledger.',
            holds: not(happens({ until: 'accepted', voter: 2 })),
          },
        ],
      },
      run: {
        until: 'any',
        of: [
          { until: 'accepted', voter: 2 },
          { until: 'sends', type: 'CHECKPOINT', replica: 2 },
        ],
      },
      found: { voters: { measure: 'voters' } },
      explain: [
        'c0 believed the replies of {voters}.',
        'A reply contains the result of one payment, and account 1 had no part in this one.',
      ],
    },
    {
      title: 'A signed state',
      text: [
        'Only a CHECKPOINT covers a replica’s whole state.',
        'Each replica signs one after every {interval} slots. The last one that a quorum signed is ' +
          'at slot {stable}.',
      ],
      given: {
        interval: { measure: 'checkpoint-interval' },
        stable: { measure: 'stable', replica: 2 },
      },
      ask: {
        ask: 'number',
        text: 'After which slot will R2 sign a wrong state?',
        others: [4, 6, { measure: 'product', of: [2, { measure: 'checkpoint-interval' }] }],
        answer: { measure: 'slot' },
      },
      run: { until: 'sends', type: 'CHECKPOINT', replica: 2 },
      found: {
        slot: { measure: 'slot' },
        root: { measure: 'root', replica: 2 },
        other: { measure: 'other-root', replica: 2 },
      },
      explain: [
        'After slot {slot}, R2 signed {root} and sent it to all.',
        'It does not know of the damage. Replicas that have executed the same slots have {other}.',
      ],
    },
    {
      title: 'Who notices',
      text: [
        'The others sign their state at this slot too.',
        'With {quorum} equal CHECKPOINTs, the checkpoint is stable.',
      ],
      given: { quorum: { measure: 'quorum' } },
      ask: {
        ask: 'replica',
        text: 'Which replica will notice first that R2’s state is wrong?',
        answer: { measure: 'where' },
      },
      run: { until: 'rule', rule: 'pbft/diverged' },
      found: {
        where: { measure: 'where' },
        held: { measure: 'cited', rule: 'pbft/checkpoint-vote', name: 'count' },
        slot: { measure: 'cited', rule: 'pbft/diverged', name: 'slot' },
        asked: { measure: 'recipients', type: 'FETCH' },
      },
      explain: [
        '{where} notices it itself.',
        '{held} CHECKPOINTs for slot {slot} agree with each other, but not with its own. It asks ' +
          '{asked} for the state. The others only leave its CHECKPOINT out.',
      ],
    },
    {
      title: 'The repair',
      text: [
        'R2 asks one replica for the state, and that replica may lie.',
        'But a quorum has signed the hash of the right state.',
      ],
      ask: {
        ask: 'choice',
        text: 'What will R2 need before it accepts the state?',
        choices: [
          {
            text: 'The same state from f + 1 replicas.',
            holds: not(less({ measure: 'taken', types: ['STATE'], to: 2 }, { measure: 'weak-quorum' })),
          },
          {
            text: 'One copy with the signed hash.',
            holds: all(
              equal({ measure: 'taken', types: ['STATE'], to: 2 }, 1),
              happens({ until: 'rule', rule: 'pbft/restored', replica: 2 }),
            ),
          },
          {
            text: 'Every payment since the start.',
            holds: equal({ measure: 'taken', types: ['STATE'], to: 2 }, 0),
          },
        ],
      },
      run: { until: 'rule', rule: 'pbft/restored', replica: 2 },
      found: {
        sender: { measure: 'senders', types: ['STATE'] },
        states: { measure: 'taken', types: ['STATE'], to: 2 },
        balance,
        slot: { measure: 'cited', rule: 'pbft/restored', name: 'slot' },
      },
      explain: [
        '{states STATE} from {sender} was enough.',
        'R2 computed every hash again, and found the one that a quorum signed for slot {slot}. ' +
          'Account 1 has {balance} USD again.',
      ],
    },
    {
      title: 'What it broke',
      text: [
        'R2 is repaired, and the run goes on to its last payment.',
        'Every promise is checked after every event.',
      ],
      ask: {
        ask: 'choice',
        text: 'Which promise will be broken at the end?',
        choices: [
          {
            text: 'Agreement: one payment in each slot.',
            holds: more({ measure: 'violations', property: 'agreement' }, 0),
          },
          {
            text: 'Progress: every client is answered.',
            holds: more({ measure: 'violations', property: 'progress' }, 0),
          },
          {
            text: 'None.',
            holds: equal({ measure: 'violations' }, 0),
          },
        ],
      },
      run: { until: 'quiet' },
      found: {
        violations: { measure: 'violations' },
        wrong: {
          measure: 'span',
          from: { until: 'command', do: 'corrupt' },
          to: { until: 'rule', rule: 'pbft/restored', replica: 2 },
        },
        f: { measure: 'faults' },
        weak: { measure: 'weak-quorum' },
      },
      explain: [
        'There were {violations:violation}.',
        'R2 was wrong for {wrong} ms. That is one fault, and the protocol tolerates f = {f}. If ' +
          '{weak} replicas were wrong in the same way, c0 could believe them.',
      ],
    },
  ],
};
