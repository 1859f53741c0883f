/** A round and personal homework that were assigned with a key. */
import { hashKey } from '../../src/features/course/challenges/model/key.ts';
import { BANK_RULES } from '../../src/features/teaching/banks/model/banks.ts';
import { readHomework, writeHomework } from '../../src/features/teaching/banks/model/homework.ts';
import { ASSIGNED } from './assigned-round.ts';

export const TEACHERS_KEY = '0123456789abcdef'.repeat(2);
export const OTHER_KEY = 'f'.repeat(32);

export const roundWith = (key: string) => ({ ...ASSIGNED, keyHash: hashKey(key) });
export const homeworkWith = (key: string) => readHomework(writeHomework('Week 3', BANK_RULES, hashKey(key)));

export const KEYED_ROUND = roundWith(TEACHERS_KEY);
export const KEYED_HOMEWORK = homeworkWith(TEACHERS_KEY);
