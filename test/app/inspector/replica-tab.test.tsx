/** Log shows the replica that the tab "Inside" names. */
import { expect, it } from 'vitest';
import { ReplicaTab } from '../../../src/app/inspector/replica/replica-tab.tsx';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup } from '../../support/app/render.ts';

it.each([
  ['R2', null],
  ['R3', { kind: 'replica', replica: 3 }],
])('opens %s with the selection %j, if the step is about R2', async (name, selection) => {
  const frame = { ...scriptedFrame(16), subject: { replica: 2, slot: 1, value: null, blocks: [] } };
  const html = await markup(<ReplicaTab onCertificate={() => {}} />, { frame, landed: frame, selection });
  expect(html).toContain(`<h2>${name}`);
});
