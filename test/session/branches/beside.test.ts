/** What one protocol leaves out of another one's script, in sentences. */
import { expect, it } from 'vitest';
import { unplayedWords } from '../../../src/session/branches/text/beside.ts';
import type { Unplayed } from '../../../src/session/frames/unplayed.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();
const nothing: Unplayed = {
  lies: [],
  messages: 0,
  forgers: [],
  others: 0,
  rules: [],
  carried: [],
  kept: [],
  ignored: [],
};

it.each<readonly [string, Partial<Unplayed>]>([
  ['a missing lie', { lies: [{ liars: [2], lie: { as: 'bomb' }, title: 'stops everybody', instead: null }] }],
  [
    'two liars',
    { lies: [{ liars: [1, 3], lie: { as: 'forget' }, title: 'forgets its lock', instead: null }] },
  ],
  [
    'a composed lie',
    {
      lies: [
        {
          liars: [2],
          lie: { as: 'tell', lies: [{ type: 'VOTE', versions: [{ to: [0], edits: { term: 9 } }] }] },
          title: 'tells composed lies',
          instead: null,
        },
      ],
    },
  ],
  [
    'another lie',
    { lies: [{ liars: [2], lie: { as: 'x' }, title: 'votes twice', instead: 'says two things' }] },
  ],
  ['one message', { messages: 1 }],
  ['more messages', { messages: 3 }],
  ['written messages', { forgers: [0] }],
  ['another action', { others: 1 }],
  ['an option of its own', { ignored: ['epochMs', 'prepareQuorum'] }],
  [
    'changed settings',
    {
      carried: [
        { name: 'replicas', value: 7 },
        { name: 'requestTimeoutMs', value: 250 },
        { name: 'tentative', value: true },
      ],
    },
  ],
  ['a removed rule', { rules: ['RM1: old entries count'] }],
])('%s', (_name, parts) => {
  const words = unplayedWords({ ...nothing, ...parts }, 'PBFT');
  expect(words).toHaveLength(1);
  says(words[0]);
});

it('says nothing if the whole script is played', () => {
  expect(unplayedWords(nothing, 'PBFT')).toEqual([]);
});
