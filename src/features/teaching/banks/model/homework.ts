/**
 * Personal homework: a title, the rules that may be broken, and the hash of the teacher's key. With a
 * student's name or id, they choose a bank. The page and the grader read them from the same small file, which
 * the students' link carries.
 */

import { invariant } from '../../../../core/kernel/assert.ts';
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { formatList } from '../../../../core/scenario/problem.ts';
import { KEY_HASH } from '../../../course/challenges/model/key.ts';
import { exactKey } from '../../../course/challenges/model/seed.ts';
import { kindOfText } from '../../../course/path/model/custom-file.ts';
import { limits } from '../../../course/script/model/limits.ts';
import { checkKeys, readScript, requireLine, singleLine } from '../../../course/script/model/lines.ts';
import { expectedError } from '../../../course/script/model/mistake.ts';
import { withoutAccents } from './accents.ts';
import { ALL_BANKS, BANK_RULES, type Bank, type BankRule } from './banks.ts';

export interface Homework {
  /** Hand-ins and saved games carry it. It changes with the title, the rules and the key. */
  readonly id: string;
  readonly title: string;
  readonly rules: readonly BankRule[];
  /** Links of 0.9.0 have none. */
  readonly keyHash: string | undefined;
}

const ID = /^personal-[0-9a-f]{10}$/;

export function isHomeworkId(id: string): boolean {
  return ID.test(id);
}

export function isHomeworkText(text: string): boolean {
  return /^banks:/m.test(text) && kindOfText(text) === null;
}

export function writeHomework(title: string, rules: readonly BankRule[], keyHash?: string): string {
  const hashLine = keyHash === undefined ? '' : `hash: ${keyHash}\n`;
  return `# ${title}\nbanks: ${rules.map(({ id }) => id).join(', ')}\n${hashLine}`;
}

/** Throws a `Mistake`. */
export function readHomework(text: string): Homework {
  const { head, sections } = readScript(text);
  checkKeys([...head.lines, ...sections], ['banks', 'hash'], 'in personal homework');
  const title = head.text;
  if (title === '' || title.length > limits.labelCharacters)
    throw expectedError(`a title of 1 to ${limits.labelCharacters} characters`, title.length, head.line);
  const line = requireLine(head, 'banks');
  const named = line.text.split(/ *, */);
  const known = BANK_RULES.map(({ id }) => id);
  const unknown = named.find((id) => !known.includes(id));
  if (unknown !== undefined) throw expectedError(`one of ${formatList(known)}`, unknown, line.line);
  const rules = BANK_RULES.filter(({ id }) => named.includes(id));
  const hashLine = singleLine(head.lines, 'hash');
  if (hashLine !== undefined && !KEY_HASH.test(hashLine.text))
    throw expectedError('the 16 characters of a key’s hash', hashLine.text, hashLine.line);
  const keyHash = hashLine?.text;
  const digest = sha256Hex(new TextEncoder().encode(writeHomework(exactKey(title), rules, keyHash)));
  return { id: `personal-${digest.slice(0, 10)}`, title, rules, keyHash };
}

/** Each of the homework's rules is equally likely, however many banks it has. */
export function chooseBank({ id, rules }: Homework, name: string): Bank {
  const key = streamKey(0, `${id}/${nameKey(name)}`);
  const rule = rules[Math.floor(drawAt(key, 0) * rules.length)];
  const banks = ALL_BANKS.filter((candidate) => candidate.rule === rule);
  const bank = banks[Math.floor(drawAt(key, 1) * banks.length)];
  invariant(bank !== undefined, 'expected a bank for each rule');
  return bank;
}

/**
 * Case, accents, spaces, punctuation and leading zeros make no difference. The letters are sorted, because
 * names in another order may also have lost their spaces. The digits are not, or ids would share banks.
 */
function nameKey(name: string): string {
  const plain = withoutAccents(name);
  const letters = plain.match(/[\p{L}\p{M}]/gu) ?? [];
  const digits = plain.replace(/\P{N}/gu, '').replace(/^0+/, '');
  return `${letters.sort().join('')}${digits}`;
}
