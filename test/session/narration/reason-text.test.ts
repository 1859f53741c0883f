/** What a screen reader gets in place of the bubble of a reason. */
import { expect, it } from 'vitest';
import { describeReason, groupReports } from '../../../src/session/narration/text/reason.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { PARTS, reasonWith } from '../../support/reasons.ts';

const says = goldenWords();

it.each(Object.keys(PARTS))('%s', (name) => says(describeReason(reasonWith([PARTS[name]]))));

it('an earlier step that others share', () =>
  says(describeReason(reasonWith([], { alike: [2, 3], isEarlier: true }))));

it('equal reports are joined, and keep their signers only if those are equal too', () => {
  const report = (from, signers) => ({ from, value: 'a', note: 'view 0', signers });
  const groupsOf = (...reports) => groupReports({ reports, chosen: 'a' });
  expect(groupsOf(report(1, [0, 1]), report(2, [0, 1]))).toMatchObject([
    { senders: [1, 2], signers: [0, 1] },
  ]);
  expect(groupsOf(report(1, [0, 1]), report(2, [0, 2]))).toMatchObject([{ signers: undefined }]);
});
