import { expect, it } from 'vitest';
import { isDigest, isHex } from '../../../src/core/kernel/form.ts';

it('takes exactly the sixteen lower-case digits for hex, at any place', () => {
  const characters = Array.from({ length: 0x1_0000 }, (_, code) => String.fromCharCode(code));
  const digits = [...'0123456789abcdef'];
  expect(characters.filter((character) => isHex(`${character}0`, 2))).toEqual(digits);
  expect(characters.filter((character) => isDigest('f'.repeat(63) + character))).toEqual(digits);
  expect(isHex('', 2)).toBe(true);
});
