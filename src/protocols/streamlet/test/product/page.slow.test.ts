/** What the page says of Streamlet, and an old link to it. */

import { expect, it } from 'vitest';
import { everything } from '../../../../../test/support/app/speech.ts';
import { good } from '../../../../../test/support/pages.ts';
import { readHash } from '../../../../app/routes/session-link.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { readSession } from '../../../../session/run/page-session.ts';

it('the live region says epoch for view', async () => {
  const { heard } = await everything('streamlet-equivocation');
  expect(heard.join('\n')).toMatch(/\bepoch\b/);
  expect(heard.join('\n')).not.toMatch(/\bview\b/);
});

it('a link of kind 2 opens', async () => {
  const data =
    'O_4VI88RxSXArnsucFhIF2wViiUYDTe4Ykpab6iNLBq25oCDJiBnAKvN5AyIsbUEmnTm0MLNcgAbdMBwx9agMzRCbRaMttUo' +
    'a6uBXAJNzPqleZnAJKhbkFqkC04sWBUBbdMFdXoIKAOPCQKzbFEpmrdhCiAs3exURCCCkyXevI0ozU1xlebA9IGpGtbyoWpd' +
    'Z6QHbBjWxtbWAgA';
  const read = await readHash(`#2.${data}?at=7`, await createEngine().catalogue());
  expect(readSession(good(read).source)).toMatchObject({
    scenario: { id: 'streamlet-first', network: { delayMs: { min: 7, max: 9 } } },
    fromCatalogue: false,
    interventions: [
      { do: 'crash', replica: 2, atMs: 0 },
      { do: 'submit', row: { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '12.5' } },
    ],
  });
});
