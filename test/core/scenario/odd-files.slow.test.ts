/** Changed files get a sentence of ours. No key is dropped, and no name is looked up on a prototype. */

import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { loadLink } from '../../../src/cli/load.ts';
import { encodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { writtenOut } from '../../../src/core/scenario/network-links.ts';
import { cityNamed } from '../../../src/core/scenario/places/cities.ts';
import { isSession, validateScenario, validateSession } from '../../../src/core/scenario/validate.ts';
import { checkHandIn } from '../../../src/features/course/challenges/model/hand-in.ts';
import { changesOf, inherited, listPlaces, samples, withValue } from '../../support/mutations.ts';

const attempts = [{ seed: 1, commands: [{ atMs: 0, do: 'heal' }], playedMs: 1 }];
const handIn = {
  name: 'Ada',
  challenge: 'stop-progress',
  attempts,
  predictions: { possible: true, liar: 0 },
  verdict: 'solved',
};
const played = { name: 'Ada', challenge: 'a', seed: 1, turns: ['Wait'], hints: 0, verdict: 'solved' };
const all = [
  ...samples,
  { file: { version: 1, handIn }, at: [] },
  { file: { version: 2, handIn: played }, at: [] },
];

function read(file: unknown) {
  if (Object.hasOwn(file ?? {}, 'handIn')) return checkHandIn(file);
  return (isSession(file) ? validateSession : validateScenario)(file, known);
}

it('never shows the words of the library', () => {
  const foreign = new Set<string>();
  for (const { file, at } of all) {
    expect(read(file)).toMatchObject({ ok: true });
    for (const change of listPlaces(file, at).flatMap((place) => changesOf(place))) {
      const result = read(withValue(file, ...change));
      if (result.ok) continue;
      const isOurs = /^expected .+, found .+, at \/.*$/.test(result.problem);
      if (!isOurs || /Invalid|Expected|received|code of its own/.test(result.problem))
        foreign.add(result.problem);
    }
  }
  expect([...foreign]).toEqual([]);
}, 120_000);

it.each(inherited)('keeps or refuses the key %s in every object', (key) => {
  for (const { file, at } of all)
    for (const [path, value] of listPlaces(file, at)) {
      if (typeof value !== 'object' || Array.isArray(value)) continue;
      const result = read(withValue(file, [...path, key], Object.values(value ?? {})[0]));
      const kept = result.ok ? listPlaces(result.value.original ?? result.value, [...path, key]) : [];
      if (result.ok) expect(kept, path.join('/')).not.toEqual([]);
      else expect(result.problem).toContain(`/${[...path, key].join('/')}`);
    }
});

it.each(inherited)('refuses the key %s in the differences of a link', (key) => {
  for (const path of [[], ['but'], ['but', 'protocol', 'options', 'own'], ['but', 'expect', 'verdicts']]) {
    const scenario = withValue({ like: 'fault-free', but: {} }, [...path, key], 'holds');
    const loaded = loadLink(`#${encodeLink({ version: 1, session: { scenario } })}`, known);
    expect(loaded).toEqual({ ok: false, problem: expect.stringContaining(`/${key}`) });
  }
});

/** What becomes of a scenario in which a text, also as a key, is replaced by a name. */
async function outcomeOf(file: object, text: string, name: string): Promise<string> {
  const renamed = JSON.parse(JSON.stringify(file).replaceAll(JSON.stringify(text), `"${name}"`));
  const scenario = validateScenario(renamed, known);
  if (!scenario.ok) return 'refused';
  const short = { ...scenario.value, until: { quiet: true, ms: 25 } };
  const rows = workloadRows({ ...short, workload: { ...short.workload, count: 1 } }, null);
  const events = [JSON.stringify(writtenOut(short.network, cityNamed))];
  const onEvent = ({ kind, at }: { kind: string; at: number }) => void events.push(`${kind} ${at}`);
  await runScenario(short, rows.ok ? rows.value : [], { hashes: false, onEvent });
  return events.join();
}

it.each(['constructor', 'toString'])(
  'treats %s as any other name',
  async (name) => {
    for (const { file, at } of samples.filter((sample) => !isSession(sample.file)))
      for (const [path, value] of listPlaces(file, at)) {
        const texts = [value, path.at(-2) === 'edits' ? path.at(-1) : null].filter(
          (part) => typeof part === 'string',
        );
        for (const text of texts)
          expect(await outcomeOf(file, text, name), `${path}`).toBe(await outcomeOf(file, text, `${name}x`));
      }
  },
  120_000,
);
