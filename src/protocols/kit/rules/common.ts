/** The rules of all protocols: which messages count, and how a client's requests are handled. */

/** The first lines of their listings. */
export const commonListings = {
  message: 'on any message:',
  REQUEST: 'on REQUEST(o, t, c), signed by c:',
} as const;

/** The rule of a client that uses `askAll`, as a row for `defineRules`. */
export const acceptFromSome = {
  title: 'client: accept',
  source: "OSDI'99 §4.1",
  sentence: 'A client accepts a result that f + 1 replicas report: at least one of them is honest.',
  code: ['client', 'accept r on f + 1 equal replies'],
} as const;

/** A protocol may name its own paper in its place. */
const source: string = 'Quorumscope’s common rules';

const waits = '  if a request of c with t or more waits: drop it';

/** The rules that every table has: `authentic`, `reply-again` and `request`. */
export const commonRules = {
  authentic: {
    title: 'well-formed and signed',
    source,
    sentence: 'A message counts only if it is well formed and signed by the replica that it names.',
    code: ['message', '  otherwise: handle it by its type'],
    refusals: {
      malformed: ['not a well-formed message', '  if it is malformed or too large: drop it'],
      'bad-signature': [
        'the signature is not R{signer}’s',
        '  if a signature of a replica in it is not its signer’s: drop it',
      ],
      'bad-request-signature': [
        'the request is not signed by {client}',
        '  if a request in it is not signed by its client: drop it',
      ],
      'not-from-a-client': [
        'a client may send requests only',
        '  if it comes from a client and is not a REQUEST: drop it',
      ],
    },
  },
  'reply-again': {
    title: 'reply again',
    source,
    sentence:
      'Request {timestamp} is the last one of {client} that was executed: its stored result is sent ' +
      'again.',
    code: ['REQUEST', '  if t = last-reply[c].t: send the stored REPLY again'],
    refusals: {
      'stale-request': [
        'request {found} of {client} is older than {last}, the last one executed',
        '  if t < last-reply[c].t: drop it',
      ],
    },
  },
  request: {
    title: 'request',
    source,
    sentence: 'Request {timestamp} of {client} waits for its execution.',
    code: ['REQUEST', '  waiting += request'],
    refusals: {
      'duplicate-request': ['request {timestamp} of {client} waits already', waits],
      'overtaken-request': [
        'request {timestamp} of {client} came after its request {waits}, which waits',
        waits,
      ],
      'other-request-waits': ['{client} signed another request with timestamp {timestamp}', waits],
      'too-many-waiting': ['{most} requests wait already', '  if the queue is full: drop it'],
    },
  },
} as const;
