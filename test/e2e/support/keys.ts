/** Assigns with a fixed key, so that a test knows each student's questions and bank. */
import { expect, type Page } from '@playwright/test';
import {
  type Personal,
  studentsHash,
  teachersHash,
} from '../../../src/features/teaching/keys/model/links.ts';
import { TEACHERS_KEY } from '../../support/keys.ts';
import { button } from './page.ts';

/** Pastes the teacher's link into the open screen Assign. */
export async function assignAgain(page: Page, personal: Personal): Promise<void> {
  await page.getByRole('textbox', { name: 'An earlier link' }).fill(teachersHash(personal, TEACHERS_KEY));
  await button(page, 'Use it again').click();
  await expect(page.getByRole('link', { name: /as a student/ })).toHaveAttribute(
    'href',
    studentsHash(personal),
  );
}

/** From now on, the browser is a student's. */
export async function forgetKeys(page: Page): Promise<void> {
  await page.evaluate(() => localStorage.removeItem('quorumscope.keys.1'));
}

export async function gradeWithLink(page: Page, link: string): Promise<void> {
  await page.getByRole('textbox', { name: 'The link' }).fill(link);
  await button(page, 'Grade with this link').click();
}
