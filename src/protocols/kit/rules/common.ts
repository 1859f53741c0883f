/** The rules of all protocols: which messages count, and how a client's requests are handled. */

/** The listings of pseudo-code to which a user's rule can add `code` without declaring them. */
export const commonListings = {
  message: 'on any message:',
  REQUEST: 'on REQUEST(o, t, c), signed by c:',
} as const;

/** The rule of a client that uses `askAll`, as a row for `defineRules`. */
export const acceptFromSome = {
  title: 'client: accept',
  appliedBy: 'askAll',
  source: "OSDI'99 §4.1",
  sentence: 'A client accepts a result that f + 1 replicas report: at least one of them is honest.',
  line: { when: 'I am a client and have f + 1 equal replies', action: 'I believe them.' },
} as const;

/** A protocol may name its own paper in its place. */
const source: string = 'Quorumscope’s common rules';

/** The rules that every table has: `authentic`, `reply-again` and `request`. */
export const commonRules = {
  authentic: {
    title: 'well-formed and signed',
    appliedBy: 'defineMessages',
    source,
    sentence: 'A message counts only if it is well formed and signed by the replica that it names.',
    line: { when: 'a message is malformed, or a signature in it is false', action: 'I drop it.' },
    refusals: {
      malformed: 'the message is not well formed',
      'bad-signature': 'the signature is not R{signer}’s',
      'bad-request-signature': 'the request is not signed by {client}',
      'not-from-a-client': 'a client may send requests only',
    },
  },
  'reply-again': {
    title: 'reply again',
    appliedBy: 'receiveRequest',
    source,
    sentence:
      'Request {timestamp} is the last one of {client} that was executed: its stored result is sent ' +
      'again.',
    line: {
      when: 'a client repeats the last request that I executed for it',
      action: 'I send the stored reply again.',
    },
    refusals: { 'stale-request': 'request {found} of {client} is older than {last}, the last one executed' },
  },
  request: {
    title: 'request',
    appliedBy: 'receiveRequest',
    source,
    sentence: 'Request {timestamp} of {client} waits for its execution.',
    line: { when: 'a client sends a new request', action: 'I keep it until it is executed.' },
    refusals: {
      'duplicate-request': 'request {timestamp} of {client} waits already',
      'overtaken-request': 'request {timestamp} of {client} came after its request {waits}, which waits',
      'other-request-waits': '{client} signed another request with timestamp {timestamp}',
      'too-many-waiting': '{most} requests wait already',
    },
  },
} as const;
