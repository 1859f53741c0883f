/** The situations that users wrote, saved or shared with a release keep their meaning and their answers. */
import { describe, expect, it } from 'vitest';
import { openAddress } from '../../src/app/screens/sandbox/open-address.ts';
import { known } from '../../src/assembly/known.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { askSituation } from '../../src/features/situations/service/ask.ts';
import { readAddress } from '../../src/features/situations/ui/address.ts';
import { pageOnFake } from '../support/app/page-on-fake.ts';
import { sim } from '../support/cli/fake-cli.ts';
import { readFrozen } from '../support/released.ts';
import { oneOfEach } from '../support/suite.ts';

const situations = readFrozen('situations').filter(({ protocol }) => protocol in known.protocols);

describe.each(oneOfEach(situations, ({ protocol, edition }) => `${protocol} ${edition}`))(
  '$name, of edition $edition',
  ({ text, saved, address, run, ...expected }) => {
    it('gets the same report from `ask`, as it was typed and as the page saved it', async () => {
      for (const file of new Set([text, saved])) {
        const { out } = await sim(['ask', 'state.txt', '--json'], { 'state.txt': file });
        expect(JSON.parse(out)).toMatchObject(expected.json);
      }
    });

    it('opens from its address, with the same questions and answers', async () => {
      const { situation, asked } = readAddress(address).value;
      expect([situation.names, asked]).toEqual([expected.json.names, expected.asked]);
      const { report, answer } = (await askSituation(situation)).value;
      const answers = {};
      for (const id of Object.keys(expected.answers)) answers[id] = (await answer(id)).answer;
      expect([report.reachable.answer, answers]).toEqual([expected.json.reachable, expected.answers]);
    });

    it.skipIf(run === null)('has a link to a run that keeps its trace hash', async () => {
      const engine = createEngine();
      const { store } = pageOnFake({ engine });
      await openAddress({ store, engine }, run.link);
      expect(await engine.traceHash(run.cursor)).toBe(run.traceHash);
    });
  },
);
