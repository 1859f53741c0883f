/** The narrator tells the run of a user's protocol, which has no words of its own. */
import { afterAll, expect, it } from 'vitest';
import { setCustomProtocols } from '../../../src/assembly/known.ts';
import { defineProtocol } from '../../../src/protocols/kit/index.ts';
import { expandProtocol } from '../../../src/protocols/kit/small/protocol.ts';
import { narrated } from '../../support/app/narrated.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { findInventions, listDemands } from '../../support/narration.ts';
import { benOr } from '../../support/problems/decisions.ts';
import { scenarioOf, use } from '../../support/problems/runs.ts';

const says = goldenWords();
afterAll(() => setCustomProtocols());

const small = expandProtocol({
  id: 'mine',
  messages: { PROPOSE: { value: 'value' }, VOTE: { value: 'value' } },
  start: (me) => me.setTimer(1),
  timeout(me) {
    me.view++;
    if (me.id === me.leader) me.broadcast('PROPOSE', { value: me.input });
  },
  on: {
    PROPOSE: (me, { value }) => me.broadcast('VOTE', { value }),
    VOTE(me, { value }) {
      if (me.got('VOTE', { value }).length === me.quorum) me.decide(value);
    },
  },
});

it.each([
  ['the small API', () => defineProtocol(small), ['leader', 'quorum', 'decision']],
  ['the kit', () => benOr('mine'), ['quorum', 'decision']],
])('%s', async (_, define, kinds) => {
  use(define());
  const scenario = scenarioOf({ commands: [{ atMs: 0, do: 'crash', replica: 0 }] });
  const { run, captions } = await narrated(scenario, 10);
  for (const { text } of captions) says(text);
  expect([findInventions(run, captions), listDemands(run, captions).filter(({ isMet }) => !isMet)]).toEqual([
    [],
    [],
  ]);
  expect(captions.flatMap(({ facts }) => facts.map(({ kind }) => kind))).toEqual(
    expect.arrayContaining(kinds),
  );
});
