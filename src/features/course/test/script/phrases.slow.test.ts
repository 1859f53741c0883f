/** Each phrase of lesson files, in a run where it holds and where it does not. */
import { describe, expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';

/** A line without a key is a claim that must hold. */
const lesson = (scenario: string, lines: string, say = 'A.') =>
  ['# T', '## S', `scenario: ${scenario}`, ...lines.split(/\s*;\s+/), `say: ${say}`]
    .map((line) => (/^(#|[a-z]+: )/.test(line) ? line : `check: ${line}`))
    .join('\n');

const ONE = 'first-light';

describe('claims and values', () => {
  it.each([
    [
      ONE,
      `nobody sends PRE-PREPARE; c0 waits; not all is done; until: 1 delivery; R0 sends PRE-PREPARE to R1;
      not R0 sends PRE-PREPARE to c0; nobody gets PRE-PREPARE; until: R1 gets PREPARE from R2;
      not R1 gets PREPARE from R0; R1 is prepared in slot 1; R1 applies pbft/prepared; nobody decides;
      until: c0 is answered; everybody decides slot 1; nobody decides slot 2; not a client waits;
      number of witnesses = f + 1; times somebody decides = n; everybody has executed slot 1;
      nobody has executed slot 2; nobody refuses PREPARE; nobody times out; not c0 asks again`,
    ],
    [
      ONE,
      `let: before = balance of account 1 at R1; let: old = hash at R1; value of slot 1 at R1 = nothing;
      until: all is done; before - balance of account 1 at R1 = 25; hash at R1 != old; hash at R1 = hash at R2;
      value of slot 1 at R1 = "A"; R1 holds A in slot 1; not R1 holds A in slot 2; not R1 holds B;
      "USD" of account 2 at R0 >= 25; slots executed at R1 = 1; "view" at R1 = 0; payment B = nothing`,
    ],
    [
      ONE,
      `leader = R0; role of R1 = "follower"; quorum = 3; 2 + 3 * 4 - 1 - 1 = 12; do: crash {leader};
      who is down = R0; let: rest = who is up and not leads; rest = R1, R2, R3; until: everybody is in view 1; c0 asks again;
      somebody times out; who leads = R1; view = 1; view of R0 = nothing; not view of R0 < 5; time > 400`,
    ],
    [
      ONE,
      'until: 30 ms pass; time <= 30; let: then = time; until: 30 ms pass; time > then; time <= then + 30',
    ],
    [
      'fork-two-colluders',
      `who lies = R0, R1; nobody is convicted; not agreement is broken; not a promise is broken;
      until: agreement is broken; a promise is broken; not ledger/conservation is broken;
      until: R0 is convicted; not R2 is convicted`,
    ],
    [
      ONE,
      `not c0 believes "paid"; until: c0 believes "paid"; not c0 believes "refused";
      do: pay 500 USD from account 1 to account 2; until: c0 believes "refused"; not c0 believes "paid"`,
    ],
    [
      'paxos-first',
      `until: R0 holds A; not A is chosen in slot 1; until: R1 holds A; A is chosen in slot 1; nobody decides;
      not A is chosen in slot 2; not B is chosen in slot 1; ballot of R1 = 1`,
    ],
    ['corrupted-state', 'nobody differs; until: R2 differs; time >= 300'],
    ['lie-sequence-jump', 'until: R1 refuses PRE-PREPARE from R0; not R1 refuses PREPARE'],
    ['tendermint-first', 'nobody is locked; until: R1 is locked; R1 is locked on A; not R1 is locked on B'],
    ['tendermint-weights', 'weight of R0, R1 = weight of R0 + weight of R1; weight of R0 != weight of R3'],
    ['nine-keys-one-firm', 'replicas of Cedar = R7, R8; replicas of Elm = nothing'],
    [
      'secret-chain',
      `not block 1 is secret; until: c0 is answered; block 1 is secret; not block A is undone;
      payment A != nothing; not R3 builds on block A; until: block A is undone; not block A is final`,
    ],
    [
      'streamlet-first',
      `blocks at R1 = 0; not block A is final; until: block A is notarised; not block A is final;
      R1 builds on block A; until: block A is final; last final epoch >= epoch of block A; blocks at R1 > 1`,
    ],
    [
      'hotstuff-first',
      `until: block A is certified; nobody is locked on block A; until: block 2 is certified;
      R1 is locked on block A; not R0 is locked on block 1; not block A is committed;
      until: block A is committed; last final view = 1; view of block B = 2`,
    ],
    [
      'streamlet-late-votes',
      `until: block 3 is notarised and block 2 is notarised; longest chains = 2; abandoned blocks = 0;
      until: somebody decides; longest chains = 1; abandoned blocks = 1`,
    ],
    [
      'hotstuff-first',
      `certified views in a row = 0; until: block 2 is certified; certified views in a row = 2;
      until: block A is committed; certified views in a row = 3`,
    ],
    [
      'hotstuff-first',
      `with: {"protocol": {"options": {"own": {"viewsPerLeader": 1}}}}; do: crash R3; until: blocks at R0 = 3;
      certified views in a row = 2`,
    ],
    [
      'mysticeti-anchor',
      `nobody has a vote for A at R0; until: R3 has committed round 3;
      who has a certificate for C at R3 = R0, R2, R3; who has a certificate for 3 at R0 = R0, R2`,
    ],
    [
      'mysticeti-two-blocks',
      `until: R0 is in round 4; who has a vote for A at R0 = R0, R1; everybody has a vote for 1 at R0;
      nobody has a certificate for A at R0`,
    ],
  ])('%s %#', async (scenario, lines) => {
    expect(await playLessonText(lesson(scenario, lines))).toHaveLength(1);
  });
});

describe('acts and changes', () => {
  const STOPS = 'until: 200 ms pass; c0 waits';
  it.each([
    'do: crash R2, R3; until: 200 ms pass; c0 waits; do: recover R2; until: c0 is answered',
    'do: pause R2, R3; nobody is down; until: 200 ms pass; c0 waits; do: resume R2; until: c0 is answered',
    'until: all is done; do: crash R1; do: wipe R1; do: recover R1; not R1 has executed slot 1',
    `do: cut R0 to R1, R2; ${STOPS}; R0 gets PREPARE from R3; do: mend R0 to R1, R2; until: c0 is answered`,
    `do: cut R1, R2 from R0; ${STOPS}; not R1 gets PRE-PREPARE; do: mend R1, R2 from R0; until: R1 decides`,
    `with: {"workload": {"clients": 2}}; do: cut R0, c0 from R1, R2, R3, c1; ${STOPS}`,
    'do: crash R2, R2; who is down = R2',
    'do: isolate R3; until: c0 is answered; who decides = R0, R1, R2',
    `do: split R0, R1 | R2, R3; ${STOPS}; do: heal; until: c0 is answered`,
    `do: slow R0 to R1, R2, R3 by 250 ms; ${STOPS}; until: c0 is answered; view = 0`,
    `until: 1 delivery; do: drop PRE-PREPARE to R3; until: 1 delivery; who gets PRE-PREPARE = R1, R2`,
    'until: 1 delivery; do: deliver PRE-PREPARE to R3; who gets PRE-PREPARE = R3',
    `until: 1 delivery; do: delay PRE-PREPARE from R0 by 250 ms; ${STOPS}`,
    'until: 1 delivery; do: duplicate PRE-PREPARE to R3; until: 200 ms pass; times R3 gets PRE-PREPARE + times R3 refuses PRE-PREPARE = 2',
    'until: 1 delivery; do: alter PRE-PREPARE from R0 to R3 {"view": "+1"}; who lies = R0; until: 1 delivery; who sends PREPARE = R1, R2',
    'until: 2 deliveries; do: time out R1; who sends VIEW-CHANGE = R1',
    'with: no load; do: pay 7 USD from account 2 to account 1 by c0; until: all is done; balance of account 1 at R0 = 107',
    `do: make R0 silent; ${STOPS}; do: make R0 honest; nobody lies`,
    'do: {"do": "crash", "replica": 2}; who is down = R2',
    `request of c0 = "25 USD to account 2"; do: pay 7 USD from account 1 to account 2 with nonce 0;
    until: 500 ms pass; request of c0 = "7 USD to account 2"; balance of account 1 at R0 = 75`,
    `let: none = what R1 has seen; until: 1 delivery; what R1 has seen = none; until: 1 delivery;
    what R1 has seen != none; what R1 has seen = what R2 has seen`,
    'with: 7 replicas; with: f = 1; n = 7; f = 1',
    'with: {"network": {"delayMs": 90}}; until: 1 delivery; time = 90',
  ])('%s', async (lines) => {
    expect(await playLessonText(lesson(ONE, lines))).toHaveLength(1);
  });

  it.each([
    ['primary-crash', 'with: no script; until: 2000 ms pass; nobody is down'],
    ['bug-short-commit-quorum', 'with: no bugs; until: 3000 ms pass; not a promise is broken'],
  ])('%s: %s', async (scenario, lines) => {
    expect(await playLessonText(lesson(scenario, lines))).toHaveLength(1);
  });
});

it('blanks become names, counts and amounts', async () => {
  const say = '{who is up}. {f | fault}, {who is up | vote}, {who is down}, {1234.5}';
  const [{ shot }] = await playLessonText(lesson(ONE, 'do: crash R1', say));
  expect(shot.caption).toEqual('R0, R2 and R3. 1 fault, 3 votes, R1, 1,234.50');
});

it('the run decides which answer is right, and the lesson goes on from it', async () => {
  const text = (scenario: string) => `${lesson(scenario, 'view: R1')}
task: Whom?
- Crash {it}.
  for: all
do: crash {it}
until: 200 ms pass
right if: c0 waits
explain: {it}.
## Next
say: {who is down}`;
  const [first, next] = await playLessonText(text(ONE));
  expect(first.answers.map(({ replica, isRight }) => [replica, isRight])).toEqual([
    [0, true],
    [1, false],
    [2, false],
    [3, false],
  ]);
  expect(first.answers[2].shot).toMatchObject({ from: first.shot.to, viewer: 1, caption: 'R2.' });
  expect(next.shot).toMatchObject({ from: first.answers[0].shot.to, caption: 'R0' });
});
