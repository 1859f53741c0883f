/** The leader crashes, and a view change keeps all decisions (OSDI'99 §4.4). */
import { all, equal, happens, more, not } from './claims.ts';
import type { Measure } from './conditions.ts';
import type { Lesson } from './types.ts';

/** The last executed slot, and the next one. */
const executed = { measure: 'executed', replica: 1 } as const;
const next: Measure = { measure: 'sum', of: [executed, 1] };
const votedAgain: Measure = { measure: 'sent', types: ['PREPARE'], slot: executed, view: 1 };
const executedAgain: Measure = { measure: 'executions', slot: executed };
/** The three parts of the client's wait. */
const clientsPatience: Measure = {
  measure: 'span',
  from: { until: 'submitted' },
  to: { until: 'retried' },
};
const backupsPatience: Measure = {
  measure: 'span',
  from: { until: 'rule', rule: 'pbft/request' },
  to: { until: 'timer', timer: 'request' },
};
const decision: Measure = {
  measure: 'span',
  from: { until: 'timer', timer: 'request' },
  to: { until: 'accepted' },
};

export const primaryDies: Lesson = {
  id: 'primary-dies',
  scenario: 'primary-crash',
  steps: [
    {
      title: 'A crash',
      begin: { until: 'command', do: 'crash' },
      text: [
        'The leader R0 has just crashed.',
        '{done} payments are executed. R0’s PRE-PREPAREs for slot {next} are still on their way.',
      ],
      given: {
        done: executed,
        next,
      },
      slot: next,
      ask: {
        ask: 'choice',
        text: 'What will happen to slot {next}?',
        choices: [
          {
            text: 'It is lost with R0.',
            holds: not(happens({ until: 'commit', slot: next })),
          },
          {
            text: 'The others decide it without R0.',
            holds: all(happens({ until: 'commit', slot: next }), equal({ measure: 'view' }, 0)),
          },
          {
            text: 'It waits until another replica leads.',
            holds: more({ measure: 'view' }, 0),
          },
        ],
      },
      run: { until: 'any', of: [{ until: 'commit' }, { until: 'view' }] },
      found: {
        signers: { measure: 'signers' },
        held: { measure: 'count', of: { measure: 'signers' } },
        n: { measure: 'replicas' },
        slot: { measure: 'slot' },
      },
      explain: [
        'Slot {slot} is decided without R0.',
        'COMMITs of {signers} were enough: {held} of {n}. After its proposal, the leader is only one ' +
          'voter among others.',
      ],
    },
    {
      title: 'Silence',
      begin: { until: 'submitted' },
      text: [
        'The client sends its next request to R0.',
        'It does not know that R0 is down. No other replica knows of the request.',
      ],
      ask: {
        ask: 'choice',
        text: 'What will c0 do when no answer comes?',
        choices: [
          {
            text: 'Ask every replica.',
            holds: equal(
              { measure: 'count', of: { measure: 'recipients', type: 'REQUEST' } },
              { measure: 'replicas' },
            ),
          },
          {
            text: 'Ask R1, which is next in line.',
            holds: equal({ measure: 'count', of: { measure: 'recipients', type: 'REQUEST' } }, 1),
          },
          {
            text: 'Wait until R0 is back.',
            holds: not(happens({ until: 'retried' })),
          },
        ],
      },
      run: { until: 'any', of: [{ until: 'retried' }, { until: 'accepted' }] },
      found: {
        waited: { measure: 'span', from: { until: 'submitted' }, to: { until: 'retried' } },
      },
      explain: [
        'After {waited} ms, c0 asked every replica.',
        'A client cannot tell a dead leader from a slow one. Asking all replicas is right in both cases.',
      ],
    },
    {
      title: 'Patience',
      begin: { until: 'round' },
      text: [
        'Now every follower knows that a request waits.',
        'Each has started a timer of its own. The arc around a replica shows the time that is left.',
      ],
      ask: {
        ask: 'choice',
        text: 'What will a follower do when its timer fires?',
        choices: [
          {
            text: 'Take over as the leader.',
            holds: more({ measure: 'sent', types: ['PRE-PREPARE', 'NEW-VIEW'] }, 0),
          },
          {
            text: 'Pass the request to R0 again.',
            holds: more({ measure: 'count', of: { measure: 'recipients', type: 'REQUEST' } }, 0),
          },
          {
            text: 'Leave this view, and tell all replicas.',
            holds: more({ measure: 'count', of: { measure: 'recipients', type: 'VIEW-CHANGE' } }, 0),
          },
        ],
      },
      run: { until: 'timer', timer: 'request' },
      found: {
        where: { measure: 'where' },
        waited: { measure: 'cited', rule: 'pbft/request-timeout', name: 'timeoutMs' },
      },
      explain: [
        '{where} gave up on R0 after {waited} ms.',
        'It left view 0 and sent a VIEW-CHANGE to all. That message proves what it has prepared ' +
          'since its last checkpoint.',
      ],
    },
    {
      title: 'Permission to lead',
      text: [
        'The leaders take turns, so view 1 belongs to R1.',
        'But R1 may lead only if it can show that a quorum has left view 0.',
      ],
      ask: {
        ask: 'number',
        text: 'How many VIEW-CHANGEs, including its own, will R1 show?',
        others: [1, { measure: 'weak-quorum' }, { measure: 'replicas' }],
        hides: 'VIEW-CHANGE',
        answer: {
          measure: 'count',
          of: { measure: 'cited', rule: 'pbft/send-new-view', name: 'signers' },
        },
      },
      run: { until: 'view' },
      found: {
        where: { measure: 'where' },
        signers: { measure: 'cited', rule: 'pbft/send-new-view', name: 'signers' },
        held: {
          measure: 'count',
          of: { measure: 'cited', rule: 'pbft/send-new-view', name: 'signers' },
        },
        view: { measure: 'view' },
      },
      explain: [
        '{where} leads view {view} with {held} VIEW-CHANGEs.',
        'They are from {signers}. They are signed and are part of the NEW-VIEW, so every replica can ' +
          'check them.',
      ],
    },
    {
      title: 'Nothing is forgotten',
      text: [
        'Slot {done} was executed in view 0. Did everybody get it?',
        'The last checkpoint, a state that a quorum signed, is at slot {stable}. Some replica may ' +
          'have missed the slots after it.',
      ],
      given: { done: executed, stable: { measure: 'stable', replica: 1 } },
      slot: executed,
      ask: {
        ask: 'choice',
        text: 'What will happen to slot {done} in view 1?',
        choices: [
          {
            text: 'Nothing: it is done.',
            holds: equal(votedAgain, 0),
          },
          {
            text: 'A new vote, but no second payment.',
            holds: all(more(votedAgain, 0), equal(executedAgain, 0)),
          },
          {
            text: 'A new vote, and a second payment.',
            holds: more(executedAgain, 0),
          },
        ],
      },
      run: { until: 'commit' },
      found: {
        old: { measure: 'sum', of: [{ measure: 'slot' }, -1] },
        again: executedAgain,
        slot: { measure: 'slot' },
      },
      explain: [
        'They voted on slot {old} again, for the same payment.',
        'But {again:replica} executed it again. Then came slot {slot}, with the request that had waited.',
      ],
    },
    {
      title: 'Where the time went',
      text: ['The client is about to get its answer.', 'It has waited since it asked the dead leader.'],
      ask: {
        ask: 'choice',
        text: 'What has taken longest?',
        choices: [
          {
            text: 'The client’s patience.',
            holds: all(more(clientsPatience, backupsPatience), more(clientsPatience, decision)),
          },
          {
            text: 'The followers’ patience.',
            holds: all(more(backupsPatience, clientsPatience), more(backupsPatience, decision)),
          },
          {
            text: 'The view change and the decision.',
            holds: all(more(decision, clientsPatience), more(decision, backupsPatience)),
          },
        ],
      },
      run: { until: 'accepted' },
      found: {
        all: { measure: 'span', from: { until: 'submitted' }, to: { until: 'accepted' } },
        client: clientsPatience,
        backups: backupsPatience,
        decision,
      },
      explain: [
        'The followers’ timers took {backups} of {all} ms.',
        'The client’s patience took {client} ms, the view change and decision {decision} ms. ' +
          'Shorter timers would also replace a leader that is only slow.',
      ],
    },
  ],
};
