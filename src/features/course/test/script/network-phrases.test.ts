/** The phrases of lesson files for partial synchrony, standing rules and combined lies. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';

/** A line without a key is a claim that must hold. */
const play = (lines: string) =>
  playLessonText(
    ['# T', '## S', 'scenario: first-light', ...lines.split(/;\s+/), 'say: A.']
      .map((line) => (/^(#|[a-z]+: )/.test(line) ? line : `check: ${line}`))
      .join('\n'),
  );

const SLOW = 'with: delays 500 to 8000 ms; with: GST at 300 ms, delta 25 ms';

it.each([
  `${SLOW}; GST = 300; delta = 25; Δ = 25; not GST has come; until: GST has come; time <= GST; nobody decides;
  until: c0 is answered; time - GST = 5 * delta; partial synchrony holds`,
  `${SLOW}; do: cut R0 to R1; partial synchrony holds; until: c0 is answered; not partial synchrony holds`,
  `until: 3 deliveries; do: lose every COMMIT of view 0; until: c0 is answered; view = 1; nobody lies`,
  `do: lose every message from R0, R1 to R3; until: c0 is answered; not R3 decides;
  do: lift the rule for every message from R1, R0 to R3; until: R3 gets STATUS from R0`,
  'do: lose every REPLY; until: 300 ms pass; c0 waits; do: lift all rules; until: c0 is answered',
  'with: delays 10 to 10 ms; do: delay every COMMIT by 70 ms; until: c0 is answered; time = 120',
  `with: delays 10 to 10 ms; until: R0 sends COMMIT; not there is a rule for every COMMIT;
  do: hold back every COMMIT by 70 ms; there is a rule for every COMMIT; not there is a rule for every REPLY;
  until: c0 is answered; time = 120`,
  `until: 1 delivery; nobody is cut off; do: cut off R3; who is cut off = R3; R0 reaches R1, R2;
  not R0 reaches R1, R3; until: c0 is answered; not R3 gets PRE-PREPARE`,
  `until: 1 delivery; do: cut off R3 from R0; not R0 reaches R3; not R3 reaches R0; R3 reaches R1, R2;
  until: c0 is answered; not R3 gets PRE-PREPARE`,
  'until: 1 delivery; do: isolate R3; until: R3 gets PRE-PREPARE; do: cut c0 to R1; not c0 reaches R1',
  `do: make R0 delay {"byMs": 50}; do: make R0 also silent-to {"to": [3]}; until: R1 gets PRE-PREPARE;
  time > 50; not R0 sends PRE-PREPARE to R3`,
])('%s', async (lines) => {
  expect(await play(lines)).toHaveLength(1);
});

it.each([
  [`${SLOW}; with: no GST; GST = 300`, 'without a GST'],
  ['do: lose every VOTE', 'PREPARE'],
  ['do: lift all rules', 'no such rule'],
  ['with: GST at 300', 'delta 25 ms'],
  ['with: GST at 300 ms, delta 0 ms', '/network/gst/deltaMs'],
])('%s is refused', async (lines, named) => {
  await expect(play(lines)).rejects.toThrow(named);
});
