/**
 * Agreement may tolerate more liars than a client does. Only the limit that a verdict depends on excuses it.
 */

import { describe, expect, it } from 'vitest';
import { safetyStatus } from '../../src/app/guarantees/status.ts';
import { known } from '../../src/assembly/known.ts';
import { getManifest } from '../../src/assembly/loaded.ts';
import { reportAsJson, reportAsText } from '../../src/cli/run/format.ts';
import { byzantineCluster, moreThanTwoThirds } from '../../src/core/kernel/cluster.ts';
import { describeLimit } from '../../src/core/text/assumptions.ts';
import { tooManyFaulty } from '../../src/core/text/faults.ts';
import { describeLapse, explainAgreement } from '../../src/core/text/lapses.ts';
import { judgeLiars } from '../../src/explore/attack/faults.ts';
import { readQuestion } from '../../src/explore/attack/question.ts';
import { attackWords } from '../../src/explore/attack/text/attack.ts';
import { runBatch } from '../../src/explore/swarm/swarm.ts';
import { brokenWords } from '../../src/session/frames/text/verdicts.ts';
import { faultyWith } from '../support/faulty.ts';
import { goldenWords } from '../support/golden-words.ts';
import { protocolIds } from '../support/runs/budget.ts';
import { reportOf } from '../support/runs/faults.ts';
import { behave } from '../support/runs/lie-runs.ts';

const says = goldenWords();

const twoThirdsCluster = { ...byzantineCluster, quorum: moreThanTwoThirds, decidesByQuorums: true };

const violatedIn = ({ verdicts }) =>
  verdicts.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);

const limitsIn = ({ guarantees }) => [guarantees.safety.liars, guarantees.agreement.liars];

const appliesIn = ({ guarantees }) => [guarantees.safety.applies, guarantees.agreement.applies];

function colluders(liars: readonly number[], a: readonly number[], b: readonly number[]) {
  return liars.map((id) => ({
    atMs: 0,
    ...behave(id, 'collude', { with: liars.filter((other) => other !== id), a, b }),
  }));
}

function runFive(acts: readonly object[], protocol = {}, until = {}) {
  return reportOf('pbft', acts, {
    seed: 5,
    network: { delayMs: 10 },
    protocol: { id: 'pbft', replicas: 5, ...protocol },
    workload: { count: 2, clients: 2, everyMs: 0 },
    until: { quiet: true, ms: 3_000, ...until },
  });
}

const falseReplies = [0, 1].map((id) => ({ atMs: 0, ...behave(id, 'garbage-replies') }));

describe('two liars among five replicas of PBFT', () => {
  it('do not make a genuine quorum violate `certificates`', async () => {
    const report = await runFive(colluders([0, 1], [2], [3, 4]));
    expect(report.commits.length).toBeGreaterThan(0);
    expect(violatedIn(report)).toEqual([]);
    const json = JSON.parse(reportAsJson(report, 0));
    expect([limitsIn(json), appliesIn(json)]).toEqual([
      [1, 2],
      [false, true],
    ]);
    expect(reportAsText(report, 0)).toContain(report.guarantees.agreement.because);
  });

  it('cannot deceive a client either if the quorum of four is chosen', async () => {
    const report = await runFive(colluders([0, 1], [2], [3, 4]), { options: { own: { quorum: 4 } } });
    expect([limitsIn(report), appliesIn(report)]).toEqual([
      [2, 2],
      [true, true],
    ]);
  });

  it('excuse a deceived client', async () => {
    const report = await runFive(falseReplies);
    expect([violatedIn(report), appliesIn(report)]).toEqual([['client-sound'], [false, true]]);
  });

  it('do not excuse a fork', async () => {
    const report = await runFive(
      colluders([0, 1], [2], [3, 4]),
      { bugs: ['classic-quorum'] },
      { violated: 'agreement' },
    );
    expect(violatedIn(report)).toContain('agreement');
    expect(report.guarantees.agreement.applies).toBe(true);
    says(report.guarantees.agreement.because);
  });

  it('are joined by a third after a client was deceived, and agreement lapses then', async () => {
    const third = { atMs: 1_000, ...behave(2, 'silent') };
    const report = await runFive([...falseReplies, third], {}, { violated: 'agreement' });
    const { safety, agreement } = report.guarantees;
    expect([safety.broken[0].replicas, agreement.broken[0].replicas]).toEqual([
      [0, 1],
      [0, 1, 2],
    ]);
    expect(reportAsText(report, 0)).toContain(agreement.because);
  });

  it.each([
    ['agreement', ['agreement']],
    ['client-sound', []],
  ])('make a swarm fail on %s only if agreement covers it', async (property, failures) => {
    const excused = await runFive(falseReplies);
    const report = { ...excused, verdicts: [{ property, kind: 'always', verdict: 'violated', event: 1 }] };
    for (const mode of [{ colluders: true }, { everyFault: true }]) {
      const batch = { protocol: 'pbft', liars: false, members: false, first: 1, last: 1, ...mode };
      const [outcome] = await runBatch(batch, { known, runScenario: async () => report });
      expect(outcome.violated.map((each) => each.property)).toEqual(failures);
    }
  });
});

it.each(protocolIds)('%s states 2q − n − 1 only if it decides by quorums', async (id) => {
  const { cluster } = known.protocols[id];
  const report = await reportOf(id, [], { protocol: { id, replicas: 5 } });
  const [safety, agreement] = limitsIn(report);
  expect(agreement).toBe(cluster.decidesByQuorums ? 2 : safety);
  if (cluster.model === 'crash' && !cluster.work) expect(agreement).toBe(0);
});

describe.each([
  ['one of three', [1, 1, 1], [0]],
  ['two of six', [1, 1, 1, 1, 1, 1], [0, 1]],
  ['four of six', [1, 1, 1, 1, 1, 1], [0, 1, 2, 3]],
  ['two of six votes', [2, 2, 1, 1], [0]],
  ['a third of many votes', [3_000, 3_000, 2_000, 1_000], [0]],
])('with liars that are %s', (_, weights, lied) => {
  const faulty = faultyWith({ lied }, twoThirdsCluster, weights);

  it('the limits and the lapse are told', () => {
    const sentences = [
      describeLimit(faulty, 'safety'),
      describeLapse(faulty, 'safety'),
      explainAgreement(faulty, []),
    ];
    says(sentences.filter(Boolean).join(' '));
  });

  it('the faults are summed up', () => says(tooManyFaulty(faulty)));

  it.each(['agreement', 'client-sound'])('a violation of %s is explained', (property) => {
    const broken = { property, kind: 'always', because: '', replicas: [], faulty: { ...faulty, lied: true } };
    says(brokenWords(broken, { replicas: [], contested: [] }).faults);
  });
});

it.each([
  [[], 'Safety holds'],
  [[0], 'Clients at risk'],
  [[0, 1, 2], 'Safety at risk'],
])('with the liars %j among three, the indicator says "%s"', (lied, text) => {
  const frame = { faulty: faultyWith({ lied }, twoThirdsCluster, [1, 1, 1]) };
  const verdicts = [{ property: 'agreement', kind: 'always', verdict: 'holds' }];
  expect(safetyStatus({ frame, info: { cluster: {} }, verdicts }).text).toBe(text);
});

describe('a search', () => {
  const ask = (flags: Record<string, string>) =>
    readQuestion({ value: (name) => flags[name] ?? null, place: (name) => name, memory: 512 });

  it.each(protocolIds.filter((id) => known.protocols[id].cluster.decidesByQuorums))(
    'among three replicas of %s looks for a fork by one liar, and says if the quorum rules it out',
    (protocol) => {
      const question = ask({ protocol, replicas: '3' }).value;
      expect(question).toMatchObject({ sizes: [{ replicas: 3, liars: 1 }], goal: 'fork' });
      const faulty = judgeLiars(getManifest(protocol), question);
      expect(attackWords.whyNoFork(question, faulty) !== null).toBe(faulty.quorum === 3);
    },
  );

  it('does not rule out a fork once a rule is removed', () => {
    const reasonFor = (bug: string) => {
      const question = ask({ protocol: 'pbft', replicas: '5', liars: '2', bug }).value;
      return attackWords.whyNoFork(question, judgeLiars(getManifest('pbft'), question));
    };
    says(reasonFor('none'));
    expect(reasonFor('classic-quorum')).toBeNull();
  });
});
