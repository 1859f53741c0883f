/** The ways in which people write an acceptor's state. */
import { expect, it } from 'vitest';
import { readRow } from '../../../../../test/support/situation-text.ts';

it.each([
  ['5,3,X', ['5 3 X', 'promised 5, accepted (3, X)', '5\t<3, X>', 'accepted X in ballot 3, promised 5.']],
  ['5,3,X', ['p=5 a=(X, 3)', '5 X@3', '{minProposal: 5, acceptedProposal: 3, acceptedValue: X}']],
  [
    '5,3,X',
    ['promised ballot 5, last accepted proposal 3 with value X', 'has promised 5 and has accepted X at 3'],
  ],
  ['5,3,foo', ['np=5 na=3 va=foo', "n_a = 3, v_a = 'foo', n_p = 5", 'maxBal 5 maxVBal 3 maxVal foo']],
  ['5,3,7', ['(5, 3, 7)', 'promised 5, accepted 7 in ballot 3', 'promise 5, accepted [n=3, v=7]']],
  ['5,3,X', ['promised round 5, voted for X in round 3']],
  ['5,3,no', ['5 3 no']],
  ['5,3,value', ['5 3 value']],
  ['5,,', ['5', 'promised 5']],
  ['5,-,-', ['5 - -', '5, —', 'promised 5, accepted nothing', 'promised 5, nothing accepted', '5 -1 nil']],
  ['5,?,?', ['5 ? ?', 'promised 5, accepted ?']],
  ['?,?,?', ['?', 'unknown', 'down']],
  ['0,0,X', ['0 0 X']],
  [
    '3.1,2.1,X',
    ['BallotNum = ⟨3,1⟩, AcceptNum = ⟨2,1⟩, AcceptVal = X', 'promised (3, 1), accepted ((2, 1), X)'],
  ],
  [',3.1,X', ['(3.1, X)', '3.1 X', 'X@3.1', 'accepted proposal 3.1 with value X', '3.1:X']],
  ['-,-,-', ['-', '- - -', 'none', 'no promise, nothing accepted']],
  ['5,-,X', ['5 - X']],
  ['5,,X', ['promised 5, accepted X']],
])('reads the cells %s', async (expected, texts) => {
  for (const text of texts) expect.soft(await readRow('paxos', text), text).toEqual(expected.split(','));
});

it.each([
  '5 3 X 4 Y',
  'promised five',
  'accepted 3 (P1)',
  'promised 5 yesterday',
  'accepted (1, X), then (3, Y)',
  'sent prepare 5',
])('refuses "%s"', async (text) =>
  expect((await readRow('paxos', text)).problem).toMatch(/^expected .+, found .+, at line 1$/),
);
