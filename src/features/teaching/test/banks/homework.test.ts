/** How a title, the rules and a name choose a bank. */
import { expect, it } from 'vitest';
import { HOMEWORK, NAMES } from '../../../../../test/support/banks.ts';
import { BANK_RULES } from '../../banks/model/banks.ts';
import { chooseBank, readHomework, writeHomework } from '../../banks/model/homework.ts';

const seedsOf = (homework, names) => names.map((name) => chooseBank(homework, name).seed);
const homeworks = Array.from({ length: 20 }, (_, week) => readHomework(writeHomework(`${week}`, BANK_RULES)));

it.each([
  ['Zoë Dvořák', 'zoe dvorak', ' ZOË  DVOŘÁK ', 'Dvořák, Zoë', 'DvorakZoe', 'Zoe\u0308 Dvořák'],
  ['7002', '007002', '00 70 02', '７００２'],
  ['s7002', 'S007002', 's 7002'],
  ['李 明', '明李'],
])('“%s” gets the same bank however it is typed', (...spellings) => {
  for (const homework of homeworks) expect(new Set(seedsOf(homework, spellings)).size).toBe(1);
});

it('ids with the same digits do not share their banks', () => {
  const shared = homeworks.filter((homework) => new Set(seedsOf(homework, ['1234', '4321'])).size === 1);
  expect(shared.length).toBeLessThan(3);
});

it('the choice is frozen, because assigned links depend on it', () => {
  expect([
    HOMEWORK.id,
    ...seedsOf(HOMEWORK, ['Ada Lovelace', '7002', 'ada@example.org']),
  ]).toMatchInlineSnapshot(`
    [
      "personal-eb6e59cc87",
      463,
      450,
      550,
    ]
  `);
});

it('another title gives most students another bank', () => {
  const [before, after] = homeworks.map((homework) => seedsOf(homework, NAMES));
  expect(before.filter((seed, at) => seed === after[at]).length).toBeLessThan(12);
});

it('a class gets exactly the rules that the teacher has chosen', () => {
  for (const rules of [BANK_RULES, BANK_RULES.slice(1, 3), BANK_RULES.slice(4)]) {
    const homework = readHomework(writeHomework('Week 3', rules));
    expect(new Set(NAMES.map((name) => chooseBank(homework, name).rule))).toEqual(new Set(rules));
  }
});

it.each(['{n} <b>x</b> // $&', '## Goal', 'banks: reports'])('the title %s stays text', (title) => {
  expect(readHomework(writeHomework(title, BANK_RULES))).toMatchObject({ title, rules: BANK_RULES });
});

it.each([
  ['# Week 3\nbanks: reports, luck', 2],
  ['# Week 3\nbanks:', 2],
  ['# Week 3\nbanks: reports\nhint: none', 3],
  [`# ${'x'.repeat(300)}\nbanks: reports`, 1],
])('a mistake in %j is refused with its line', (text, line) => {
  expect(() => readHomework(text)).toThrow(expect.objectContaining({ line }));
});
