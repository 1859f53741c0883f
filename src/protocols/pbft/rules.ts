/** PBFT's rules, with the bugs that remove them. Each part of the protocol has its own table. */
import { commonRules, defineRules } from '../kit/index.ts';
import { checkpointListings, checkpointRules } from './checkpoint/rules.ts';
import { orderingListings, orderingRules } from './ordering/rules.ts';
import { changeListings, changeRules } from './view-change/rules.ts';

/** The first line of each listing of pseudo-code. */
const listings = {
  ...orderingListings,
  ...changeListings,
  ...checkpointListings,
  client: 'send REQUEST to the primary; after the retry time to all',
};

export const rules = defineRules(
  'pbft',
  {
    authentic: { ...commonRules.authentic, code: ['message', 'on any message:'] },
    'reply-again': { ...commonRules['reply-again'], source: "OSDI'99 §4.1" },
    request: {
      ...commonRules.request,
      source: "OSDI'99 §4.1",
      code: ['REQUEST', '  waiting += request; start the request timer if none runs'],
    },
    ...orderingRules,
    ...changeRules,
    ...checkpointRules,
    accept: {
      title: 'client: accept',
      source: "OSDI'99 §4.1",
      sentence:
        'A client accepts a result that f + 1 replicas give: at least one of them is honest. ' +
        'If you choose the quorum q, the client waits for at least 2q − n.',
      code: ['client', 'accept r on f + 1 equal replies'],
      bugs: {
        'first-reply-taken': [
          'PB9: a client takes the first reply',
          'One liar can make a client believe any result.',
        ],
      },
    },
    'accept-tentative': {
      title: 'client: accept a tentative result',
      source: "OSDI'99 §5.1",
      sentence:
        'A client accepts a tentative result that q replicas give in one view: f + 1 of them at least are ' +
        'honest and have prepared the request there, so it will commit. Final replies count among them.',
      code: ['client', 'accept a tentative r on q equal replies of one view'],
      bugs: {
        'weak-tentative-quorum': [
          'PB10: f + 1 tentative replies are enough',
          'A request that only one honest replica has prepared may be rolled back after the client ' +
            'relied on it.',
        ],
      },
    },
  },
  listings,
);

export const { cite, refuse, isPlanted } = rules;
