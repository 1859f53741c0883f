/** The address of a situation, and the changes to its table. */

import { describe, expect, it } from 'vitest';
import { screenForHash } from '../../../app/routes/screens.ts';
import { served } from '../protocols/served.ts';
import { situationProtocols } from '../ui/protocols.ts';
import '../../../assembly/protocols.ts';
import { isMailed } from '../../../app/routes/features.ts';
import { repairHash } from '../../../core/scenario/links/repair.ts';
import { writeSituationHash } from '../model/link.ts';
import { findProtocol } from '../model/reader/lines.ts';
import { service } from '../service.ts';
import { readAddress } from '../ui/address.ts';
import {
  alignViews,
  clear,
  fitsIntoCells,
  isBlank,
  listValues,
  resize,
  setCells,
  setNothing,
  setRow,
} from '../ui/edits.ts';
import { chooseAnswer, summariseFate } from '../ui/fate.ts';

const [{ id: protocol }] = situationProtocols;
const table = (rows, more = {}) => ({ protocol, rows, bugs: [], ...more });
const list = { isList: true, columns: [{ unknown: '?' }, { unknown: '?' }] };
const fixed = { columns: [{ choices: ['lies'] }, { input: 'name', unknown: '?' }] };

describe('the address', () => {
  it('exists for exactly the protocols that have a solver', () => {
    expect(situationProtocols.map(({ id }) => id)).toEqual(served);
  });

  it.each(situationProtocols)('holds every example of $id', async ({ id }) => {
    const { situationForm, printSituation, readSituation } = service();
    for (const example of (await situationForm.full(id)).examples) {
      const hash = writeSituationHash(example);
      expect([screenForHash(hash), repairHash(hash, isMailed)]).toEqual(['situation', hash]);
      const { situation } = readAddress(hash).value;
      const saved = await printSituation.full(situation);
      expect(saved).toBe(await printSituation.full(example));
      // This is how the page recognises its own files.
      expect(await printSituation.full((await readSituation.full(saved)).value.situation)).toBe(saved);
    }
  });

  it('keeps gaps, empty rows, odd text, names, rules and questions', () => {
    const situation = table([['', 'a&b=?#%'], [], ['prepared ', '<b>+'], []], {
      names: ['S1', 'S2', 'node 3', 'S4'],
      bugs: ['one', 'two'],
    });
    const asked = ['lose-A', 'elect-1'];
    expect(readAddress(writeSituationHash(situation, asked)).value).toEqual({ situation, asked });
  });

  it.each([
    ['#/situation/nothing', 'nothing'],
    [`#/situation/${protocol}?R0=1&R10=1`, 'R10'],
    [`#/situation/${protocol}?R2=${'1,'.repeat(300)}`, 'R2'],
  ])('names what it cannot read, case %#', (hash, named) => {
    expect(readAddress(hash)).toMatchObject({ ok: false, problem: expect.stringContaining(named) });
  });
});

describe('changes', () => {
  it.each([
    ['', ['1', '', '3']],
    ['S1: 4', ['1', 'S1:', '4']],
    ['7', ['1', '7', '3']],
    ['[4, 5\t6]', ['1', '4', '5', '6']],
  ])('puts "%s" into the second cell and those after it', (text, cells) => {
    expect(setCells(table([['1', '2', '3']]), 0, 1, text).rows).toEqual([cells]);
  });

  it('replaces a question mark by what is typed beside it, and keeps a minus sign', () => {
    const type = (before, text) => setCells(table([[before]]), 0, 0, text).rows[0][0];
    expect([type('?', '?4'), type('?', '4?'), type('4', '4?'), type('-', '-1')]).toEqual([
      '4',
      '4',
      '4?',
      '-1',
    ]);
  });

  it('gives the reader every pasted text but one word or bare entries', () => {
    const plain = ['X', ' 12\n', '1, 1, 2\n', '[1 ? 2]'];
    const others = ['1 1\n1', '1; 2', '[[1], [2]]', 'S1: 1 2', '(1, 2) (2, 2)', '1 2 down', '#/situation'];
    expect([...plain, ...others].filter((text) => fitsIntoCells(list, text))).toEqual(plain);
    expect(fitsIntoCells(fixed, '3 1')).toBe(false);
  });

  it('clears a table to unknown cells, which are no values', () => {
    const full = table(
      [
        ['lies', 'X'],
        ['', '-'],
      ],
      { down: [1], details: { term: ['2', ''] }, sentences: ['A was chosen'] },
    );
    expect(clear(fixed, full)).toEqual(
      table(
        [
          ['', '?'],
          ['', '?'],
        ],
        { down: [], details: {}, sentences: [] },
      ),
    );
    expect([full, clear(fixed, full)].map((each) => listValues(fixed, each))).toEqual([['X'], []]);
    expect([full, clear(fixed, full)].map((each) => isBlank(fixed, each))).toEqual([false, true]);
  });

  it('says that a list holds nothing only if it has no other entry', () => {
    expect(setNothing(list, table([['?']]), 0, 0).rows).toEqual([['-']]);
    expect(setNothing(list, table([['1', '?']]), 0, 1).rows).toEqual([['1', '']]);
  });

  it('replaces one row with its crash and its details', () => {
    const before = table([['1'], ['2']], { details: { term: ['3', '4'] } });
    const pasted = table([['5']], { down: [0], details: { commit: ['1'] } });
    const details = { term: ['3', ''], commit: ['', '1'] };
    expect(setRow(before, 1, pasted)).toEqual(table([['1'], ['5']], { down: [1], details }));
  });

  it('finds the protocol of a file as the parser does', () => {
    const texts = ['Protocol,Raft\r\nR0,1', '# protocol: raft\nop,from', ',,,\n'.repeat(50_000)];
    expect(texts.map(findProtocol)).toEqual(['raft', undefined, undefined]);
  });

  it('adds unknown rows, and removes a row with all that is said about it', () => {
    const named = table([['1'], ['2']], { names: ['S1', 'S2'], down: [1], details: { term: ['1', '2'] } });
    expect(resize(list, named, 3)).toMatchObject({ rows: [['1'], ['2'], ['?']], names: ['S1', 'S2', 'S3'] });
    expect(resize(list, named, 1)).toEqual(
      table([['1']], { names: ['S1'], down: [], details: { term: ['1'] } }),
    );
  });
});

describe('a fate', () => {
  it('has its condition in its headline', () => {
    expect(summariseFate({ name: 'safe', condition: 'S2 stays down' })).toContain('S2 stays down');
  });

  it.each([
    ['safe', { loss: 'no', liars: 'no', commit: 'yes' }, 'loss'],
    ['safe', { loss: 'no', liars: 'yes', commit: 'yes' }, 'liars'],
    ['safe', { loss: 'no', liars: 'unknown', commit: 'yes' }, 'loss'],
    ['doomed', { loss: 'yes', commit: 'no' }, 'commit'],
  ])('%s with %o opens the answer that explains it', (name, said, kind) => {
    const fate = { name, answers: Object.entries(said).map(([kind, answer]) => ({ kind, answer })) };
    const opened = [null, 'accept', 'commit'].map((chosen) => chooseAnswer(fate, chosen).kind);
    expect(opened).toEqual([kind, kind, 'commit']);
  });
});

it('puts a pasted row under the views of the table', () => {
  const source = { rows: [['', 'prepared A', '', '']], firstView: 5 };
  expect(alignViews(source, { rows: [], firstView: 4 }).rows).toEqual([['', '', 'prepared A', '']]);
  expect(alignViews(source, { rows: [], firstView: 6 })).toBeNull();
});
