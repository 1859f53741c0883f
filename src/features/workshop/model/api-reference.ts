/**
 * The small API as the workshop's editor completes and explains it. A test compares its names with the kit.
 */

export interface ApiEntry {
  readonly name: string;
  readonly owner: 'kit' | 'protocol' | 'me' | 'message';
  readonly signature: string;
  readonly text: string;
}

function entry(owner: ApiEntry['owner'], signature: string, ...sentences: readonly string[]): ApiEntry {
  return { name: /\w+/.exec(signature)?.[0] ?? '', owner, signature, text: sentences.join(' ') };
}

export const apiReference: readonly ApiEntry[] = [
  entry('kit', 'protocol({ … })', 'Defines the code that each replica runs.'),
  entry(
    'protocol',
    "solves: 'decision' | 'broadcast'",
    'In a broadcast, R0 sends its input, and the others deliver it. A stage chooses this for you.',
  ),
  entry(
    'protocol',
    "tolerates: 'liars' | 'crashes'",
    'What faulty replicas may do. A stage chooses this for you.',
  ),
  entry('protocol', 'replicas: number', 'The number of replicas. A stage always uses its own number.'),
  entry(
    'protocol',
    'messages: { TYPE: { field: kind } }',
    "A kind is `'value'` (A or B), `'view'` (a number), or `['TYPE']`: a list of up to n received messages.",
    "A `'value?'` may also be `null`, and a `'view?'` may also be `-1`.",
    'All signatures are checked for you, at any depth.',
  ),
  entry(
    'protocol',
    'state: { … }',
    'What each replica remembers at first: plain values, arrays and objects.',
  ),
  entry('protocol', 'start(me)', 'Runs once at each replica.'),
  entry(
    'protocol',
    'on: { TYPE(me, message) }',
    'Runs when a message arrives, whatever its view.',
    'A message that repeats the type, sender, view and value of an earlier one is ignored.',
  ),
  entry('protocol', 'timeout(me)', 'Runs when the timer runs out.'),
  entry('me', 'id', 'The number of this replica, from 0 to `me.n - 1`.'),
  entry('me', 'n', 'The number of replicas. The built-in stages have 4.'),
  entry('me', 'f', 'The most replicas that may be faulty. With 4 replicas, it is 1.'),
  entry(
    'me',
    'quorum',
    'Any two sets of this many replicas share an honest one. With 4 replicas, it is 3.',
    'Where replicas only crash, it is a majority.',
  ),
  entry('me', 'input', "The value that this replica would like: `'A'` or `'B'`."),
  entry('me', 'view', 'The replica’s view. It begins at 0, and only your code changes it.'),
  entry('me', 'leader', 'The leader of that view: `me.view % me.n`.'),
  entry('me', 'state', 'This replica’s own copy of `state`. Change it in place.'),
  entry(
    'me',
    'broadcast(type, fields)',
    'Signs a message and sends it to all. The sender gets its own copy right after this handler.',
  ),
  entry(
    'me',
    'send(to, type, fields)',
    'Signs a message and sends it to one replica, such as `message.from` or `me.leader`.',
  ),
  entry(
    'me',
    'got(type, where?)',
    'The received messages of a type, the current one included, ordered by sender and then by arrival.',
    'A filter such as `{ view, value }` or `{ from: me.id }` keeps those with these fields.',
  ),
  entry(
    'me',
    'signers(list, where?)',
    'How many different replicas signed the messages of a list that fit the filter.',
  ),
  entry(
    'me',
    'setTimer(length)',
    'Restarts the replica’s timer. You can use any unit, because lengths are compared with your first timer.',
  ),
  entry('me', 'stopTimer()', 'Stops the timer.'),
  entry(
    'me',
    'decide(value)',
    'Decides a value. The replica finishes this handler, and then stops for good.',
    'In a broadcast, the first call delivers the value, and the replica still handles messages.',
  ),
  entry(
    'me',
    'explain(outcome, test)',
    'Draws the replica’s reason on the stage, and changes nothing else.',
    'A test is `{ votes, needed }`, `{ compare: { Proposal: value, Lock: locked } }`',
    'or `{ change: { Before: old, After: value } }`.',
  ),
  entry('message', 'from', 'The replica that signed the message.'),
  entry('message', 'type', 'The name of the message’s type.'),
];
