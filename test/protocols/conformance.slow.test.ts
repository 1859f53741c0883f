/**
 * What the house expects of every protocol, asked of each in the registry. Nothing here is written for one of
 * them: the messages, votes and words are those of its own drawn runs, so a further protocol is held to all
 * of it from its first day.
 */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { protocols } from '../../src/assembly/protocols.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { workloadRows } from '../../src/assembly/workload.ts';
import type { Effect } from '../../src/core/kernel/effect.ts';
import type { LieEdit } from '../../src/core/kernel/lie.ts';
import type { Message } from '../../src/core/kernel/message.ts';
import type { Manifest } from '../../src/core/kernel/protocol.ts';
import type { Envelope } from '../../src/core/kernel/trace.ts';
import type { KnownProtocol } from '../../src/core/scenario/types.ts';
import { fill, formatText } from '../../src/core/text/fill.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { seedsOf } from '../support/runs/budget.ts';
import { runSession } from '../support/runs/sessions.ts';

type Run = Awaited<ReturnType<typeof runSession>>;

/** A message of a replica, and the run it was sent in. */
interface Sample extends Envelope {
  readonly from: number;
  readonly run: Run;
}

const blank = /\{\w+\}|undefined|NaN/;

const hostile: readonly unknown[] = [
  undefined,
  null,
  Number.NaN,
  -1,
  0.5,
  1e308,
  2 ** 53,
  '',
  'R0',
  true,
  {},
  [],
  [null],
  new Array(3),
  1n,
  () => 1,
  Symbol('x'),
];

describe.each(Object.entries(protocols))('%s', (id, manifest) => {
  const runs: Run[] = [];
  let effects = [];
  let samples: Sample[] = [];

  beforeAll(async () => {
    for (const seed of seedsOf('conformance')) {
      const scenario = drawScenario(
        seed,
        { protocol: id, liars: false, everyFault: seed % 2 === 1 },
        { ...(known.protocols[id] as KnownProtocol), behaviours: [] },
      );
      runs.push(await runSession({ scenario, commands: [], hashes: false }));
    }
    effects = runs.flatMap(({ events }) =>
      events.flatMap((event) => (event.kind === 'replica' ? event.effects : [])),
    );
    samples = runs.flatMap(samplesOf);
  });

  it('cites rules that have a sentence, and fills its blanks', () => {
    const told = effects
      .filter((effect) => effect.kind === 'cite')
      .map(({ rule, because }) => fill(manifest.rules[rule]?.sentence ?? `${rule}: {none}`, because));
    expect(told.filter((sentence) => blank.test(sentence))).toEqual([]);
  });

  it('refuses with codes that have a sentence, and fills its blanks', () => {
    expect(untold(manifest, effects)).toEqual([]);
  });

  it('has a style for every type of message, and a summary that names it', () => {
    const types = manifest.messages.map(({ type }) => type);
    expect(new Set(types).size).toBe(types.length);
    const isNamed = (message: Message) =>
      types.includes(message.type) && formatText(manifest.summary(message).text).includes(message.type);
    expect(samples.map(({ message }) => message).filter((message) => !isNamed(message))).toEqual([]);
  });

  it('signs what can convict it, with the key of whom it names', () => {
    const { evidence } = manifest;
    const unsigned = samples.flatMap(({ message, run }) =>
      (evidence?.statements(message) ?? []).filter((statement) => {
        const { digest, signature } = evidence?.seal(statement) ?? { digest: '', signature: '' };
        const by = (signer: number) => run.assembly.authenticator.verify(signer, digest, signature as string);
        return !by(statement.signer) || by(statement.signer + 1);
      }),
    );
    expect(unsigned).toEqual([]);
  });

  it('refuses a field that holds something of another kind, and nothing else comes of it', () => {
    for (const sample of oneOfEach(samples)) {
      for (const [field, value] of Object.entries(sample.message)) {
        for (const wrong of hostile) {
          const heard = hear(manifest, sample, { ...sample.message, [field]: wrong });
          if (wrong === null || kindOf(wrong) === kindOf(value)) continue;
          expect(
            heard.map(({ kind }) => kind),
            `${sample.message.type}.${field} ${String(wrong)}`,
          ).toEqual(['refuse']);
        }
      }
    }
  });

  it('bears anything at all', async () => {
    const [sample] = samples as [Sample];
    await fc.assert(
      fc.property(fc.anything({ withNullPrototype: true, withBigInt: true }), (value) => {
        hear(manifest, sample, value);
      }),
      { numRuns: 300 },
    );
  });

  it('lets a liar say all that its kit offers, and others bear it', () => {
    for (const sample of oneOfEach(samples)) {
      const { from, message, run, sentAt } = sample;
      const { host, plan } = run.assembly;
      const state = host.lastMemory(from).protocol;
      for (const { field, edit, cannot } of manifest.lies?.fields(message, state, { ...plan, self: from }) ??
        []) {
        expect(edit === null).toBe(cannot !== null);
        for (const value of offeredValues(edit)) {
          const edits = { [field]: value };
          const lie = host.control({ do: 'alter', replica: from, at: sentAt, message, edits });
          expect(lie.refused, `${message.type}.${field}: ${value}`).toBeNull();
          hear(manifest, sample, lie.message);
        }
      }
    }
  });

  // A puppet waits for somebody who is not there. A protocol for crashes promises nothing when replicas lie.
  const lies = Object.keys(manifest.behaviours).filter((name) => !['puppet', 'bribed'].includes(name));
  it.each(manifest.cluster.model === 'byzantine' ? lies : [])(
    'f replicas that lie by %s alone break nothing',
    async (lie) => {
      const only = { ...(known.protocols[id] as KnownProtocol), behaviours: [lie] };
      const scenario = drawScenario(1, { protocol: id, liars: true }, only);
      const rows = workloadRows(scenario, null);
      if (!rows.ok) throw new Error(rows.problem);
      const { verdicts } = await runScenario(scenario, rows.value, { hashes: false });
      expect(scenario.commands.some((command) => command.do === 'behave' && command.as === lie)).toBe(true);
      expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    },
  );
});

/** What replicas said, each message once however many heard it. */
function samplesOf(run: Run): readonly Sample[] {
  const samples = new Map<Message, Sample>();
  for (const envelope of run.events.flatMap(({ sent }) => sent)) {
    if (typeof envelope.from === 'number')
      samples.set(envelope.message, { ...envelope, from: envelope.from, run });
  }
  return [...samples.values()];
}

function oneOfEach(samples: readonly Sample[]): readonly Sample[] {
  return [...new Map(samples.map((sample) => [sample.message.type, sample])).values()];
}

/** What another replica makes of this in place of the sample; it is as before afterwards. */
function hear(manifest: Manifest, { from, run }: Sample, message: unknown): readonly Effect[] {
  const { host, engine, plan } = run.assembly;
  const before = host.mark();
  const next = Array.from({ length: plan.replicas }, (_, at) => (from + 1 + at) % plan.replicas);
  const replica = next.find((id) => engine.state.replicas[id]?.status === 'up') ?? from;
  const inputs = [{ kind: 'message', from, message }] as const;
  const [result] = host.step([{ replica, at: engine.state.now, inputs }]);
  host.restore(before);
  if (typeof message === 'object' && message !== null) {
    const said = message as Message;
    expect(formatText(manifest.summary(said).text)).not.toBe('');
    expect(Array.isArray(manifest.votes(said))).toBe(true);
    expect(Array.isArray(manifest.evidence?.statements(said) ?? [])).toBe(true);
    const { protocol } = host.lastMemory(from);
    expect(Array.isArray(manifest.lies?.fields(said, protocol, { ...plan, self: from }) ?? [])).toBe(true);
  }
  const { effects = [] } = result?.outcomes[0] ?? {};
  expect(untold(manifest, effects)).toEqual([]);
  return effects;
}

/** The sentences of the refusals that keep a blank. One `expect` for each effect would take seconds. */
function untold(manifest: Manifest, effects: readonly Effect[]): readonly string[] {
  return effects
    .filter((effect) => effect.kind === 'refuse')
    .map(({ why, because }) => fill(manifest.refusals[why] ?? `${why}: {none}`, because))
    .filter((sentence) => blank.test(sentence));
}

function kindOf(value: unknown): string {
  return Array.isArray(value) ? 'list' : value === null ? 'null' : typeof value;
}

function offeredValues(edit: LieEdit | null): readonly unknown[] {
  switch (edit?.kind) {
    case undefined:
      return [];
    case 'number':
      return [edit.least, edit.most];
    case 'flag':
      return [true, false];
    case 'choice':
      return edit.choices.map(({ value }) => value);
    case 'subset':
      return [[], edit.members.map(({ value }) => value)];
  }
}
