/** A protocol file keeps every name that a release allowed, whatever has been built in since. */
import { afterAll, expect, it } from 'vitest';
import { NAV_PAGES, screenForHash } from '../../../src/app/routes/screens.ts';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { idProblem } from '../../../src/assembly/custom/manifest.ts';
import { known } from '../../../src/assembly/known.ts';
import { getManifest } from '../../../src/assembly/loaded.ts';
import { builtIn, packs } from '../../../src/assembly/protocols.ts';
import { loadCommentary } from '../../../src/engine/captions.ts';
import { labs } from '../../../src/registry/features.ts';
import { catalogueEntries } from '../../../src/session/loading/load-session.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';

const refused =
  'pbft raft streamlet tendermint nakamoto attack challenge contracts cut lesson map mining rollup'.split(
    ' ',
  );

afterAll(unload);

it('only the names that the releases refuse are refused, and each other one has its address', () => {
  const names = [...Object.keys(builtIn), ...labs.map(({ id }) => id), ...Object.keys(NAV_PAGES), ...refused];
  expect(new Set(names.filter((name) => idProblem(name) !== null))).toEqual(new Set(refused));
  for (const name of names) expect(screenForHash(`#/${name}/${name}-first?edition=3`), name).toBe('sandbox');
});

it.each(packs.filter(({ definition }) => !refused.includes(definition.id)))(
  'a file that is called $definition.id takes the place of that protocol and its scenarios',
  async ({ definition: { id }, scenarios }) => {
    const own = await loadFiles({ 'mine.ts': template.replaceAll('my-protocol', id) });
    expect(getManifest(id).source).toBe(own.source);
    expect(findScenario(`${id}-first`, known)?.title).toContain(own.title);
    expect(await loadCommentary(scenarios[0].id)).toEqual({});
    const listed = catalogueEntries().filter(({ protocol }) => protocol === id);
    expect(listed.map((entry) => entry.id)).toEqual([`${id}-first`]);
  },
);
