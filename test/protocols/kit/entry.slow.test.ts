/** The kit's entry keeps what it has released, and gives verdicts nothing that the steps use too. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { simulate } from '../../../src/cli/simulate.ts';
import { loadFiles, unload } from '../../support/cli/custom-protocols.ts';

afterAll(unload);

const read = (path: string) => readFileSync(fromRoot(`src/protocols/${path}`), 'utf8');

/** Each name in the braces of the imports or exports of a file, with its module. */
function findNames(text: string) {
  return [...text.matchAll(/^(?:im|ex)port (type )?\{([^}]*)\} from '(.+)'/gm)].flatMap(
    ([, all, names, from]) =>
      [...names.matchAll(/(type )?(\w+)( as \w+)?/g)].map(([, typeKeyword, name]) => ({
        name,
        from,
        isType: all || typeKeyword,
      })),
  );
}

const exported = findNames(read('kit/index.ts'));

const released = `arm baseState broadcast byzantineCluster choice commit commitOne count crashCluster
  defineMessages defineProtocol defineRules digest disarm finish flag keepWaiting list message messageDigest
  optionalRequest persist receiveRequest recheck record replica request requestDigest send sign signed slot
  unsigned view Applied BaseState Digest Done MessageOf ReplicaId Request Slot Stable Turn View`;

const releasedFile = readFileSync(fromRoot('test/protocols/kit/released-protocol.txt'), 'utf8');

it('has every released name', () => {
  expect(exported.map(({ name }) => name)).toEqual(expect.arrayContaining(released.split(/\s+/)));
});

it('gives a released file its trace, with a liar and a restart', async () => {
  await loadFiles({ 'released.ts': releasedFile });
  const { traceHash } = await simulate({
    version: 1,
    id: 'released',
    protocol: { id: 'my-protocol', replicas: 4 },
    workload: { count: 4, clients: 2 },
    commands: [
      { atMs: 0, do: 'behave', replica: 0, as: 'equivocate' },
      { atMs: 60, do: 'crash', replica: 2 },
      { atMs: 90, do: 'recover', replica: 2 },
    ],
    until: { ms: 1000 },
  });
  expect(traceHash).toBe('60fee6073f5df488d166bb2a584f0984c5a267074d337e26907eeedfecb1e18f');
});

it('gives verdicts only functions of the kernel, so that a mistake in the kit cannot hide itself', () => {
  const ofKernel = exported.filter(({ from }) => from.includes('/core/kernel/')).map(({ name }) => name);
  const used = readdirSync(fromRoot('src/protocols'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /^[\w-]+[/\\]verdicts\b.*\.ts$/.test(path))
    .flatMap((path) => findNames(read(path)))
    .filter(({ from, isType }) => from.endsWith('/kit/index.ts') && !isType);
  expect(used).not.toEqual([]);
  expect(used.filter(({ name }) => !ofKernel.includes(name))).toEqual([]);
});

it('keeps the key notPromised in the report of a file that promises everything', async () => {
  await loadFiles({ 'all.ts': releasedFile.replace(/notPromised: \{[^}]*\},/, '') });
  const protocol = { id: 'my-protocol', replicas: 4 };
  expect((await simulate({ version: 1, id: 'all', protocol, workload: { count: 1 } })).notPromised).toEqual(
    {},
  );
});
