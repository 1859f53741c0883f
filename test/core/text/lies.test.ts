/** Lies and timers in words: what the menu says, and none of the names that only files use. */
import { describe, expect, it } from 'vitest';
import { builtIn } from '../../../src/assembly/protocols.ts';
import { lieClause, lieWords } from '../../../src/core/text/lies.ts';
import { timerName } from '../../../src/core/text/names.ts';

it.each([
  [{ as: 'equivocate', a: [1], b: [2, 3] }, 'equivocate (A to R1; B to R2, R3)'],
  [{ as: 'silent-to', to: [0] }, 'silent-to (to R0)'],
  [{ as: 'delay', byMs: 100, types: ['COMMIT', 'PREPARE'] }, 'delay (for 100 ms; only COMMIT, PREPARE)'],
  [{ as: 'silent' }, 'silent'],
  [{ as: 'equivocate', a: [], b: 'x' }, 'equivocate (A to none; B to x)'],
])('%j without a title reads %s', (command, words) => {
  expect(lieWords(command)).toBe(words);
});

it.each([
  [[], /^lies alone: two halves/],
  [[1], /^lies together with R1: two halves/],
])('colluding with %j has the words of the menu', (fellows, words) => {
  expect(lieClause({ as: 'collude', with: fellows, a: [2], b: [3] }, {})).toMatch(words);
});

describe.each(Object.values(builtIn))('$id', ({ behaviours }) => {
  const lies = Object.entries(behaviours).filter(([as]) => !['collude', 'tell'].includes(as));

  it('tells every lie by its title', () => {
    for (const [as, { title, parameters = {} }] of lies) {
      const values = Object.fromEntries(Object.keys(parameters).map((name) => [name, 1]));
      const words = lieClause({ as, ...values }, behaviours);
      expect(words).toContain(title.replace(/^as leader,? /, ''));
      expect(words).toMatch(/^lies: (as leader, )?it \w+s\b/);
      expect(words).not.toMatch(/[a-z][A-Z]/);
    }
  });
});

it.each([
  ['election', 'election timer'],
  ['twin/election', 'second copy’s election timer'],
  ['twin/idle-epoch', 'second copy’s epoch timer'],
  ['again', 'resend timer'],
  ['timeoutPropose', 'propose timeout'],
])('the timer %s is the %s', (timer, name) => {
  expect(timerName(timer)).toBe(name);
});
