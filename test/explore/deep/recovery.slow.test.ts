/** The deep swarm makes its moves against the recovery, and notices what no verdict does. */
import { beforeAll, describe, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { watchRisingTraffic } from '../../../src/explore/deep/demands/traffic.ts';
import { runDeep } from '../../../src/explore/deep/run.ts';
import { toScenario } from '../../../src/explore/minimise/candidates/case.ts';
import { listSeeds } from '../../support/runs/budget.ts';
import { runWritten } from '../../support/runs/written.ts';

const done = ({ events }, name) =>
  events.filter(({ command, refused }) => command?.do === name && refused === null);

function losesFirstQuestion(run) {
  const lost = done(run, 'drop').map(({ command }) => command.message);
  const questions = run.events.flatMap(({ input, sent }) => (input?.kind === 'recover' ? sent : []));
  return questions.some(({ from, to, number }) => lost.includes(`r${from}>${to}#${number}`));
}

function crashesAsked(run) {
  const isAsked = ({ index, command }) =>
    run.events[index - 1].sent.some(({ to, message }) => to === command.replica && message.type === 'FETCH');
  return done(run, 'crash').some(isAsked);
}

describe('the runs that attack the recovery of PBFT', () => {
  const runs = [];
  beforeAll(async () => {
    for (const seed of listSeeds(40, 1)) {
      const played = await runDeep('pbft', seed, { focus: 'recovery' });
      runs.push({ played, ...(await runWritten(toScenario(played))) });
    }
  }, 300_000);

  it.each([
    ['lose the first question after a restart', losesFirstQuestion],
    ['crash the replica that was asked', crashesAsked],
    [
      'restart three replicas at once',
      (run) => done(run, 'recover').some(({ at }, index, all) => all[index + 2]?.at === at),
    ],
    [
      'deliver an honest message early',
      (run) => done(run, 'deliver').length > 0 && done(run, 'behave').length === 0,
    ],
    [
      'change a threshold',
      ({ played }) =>
        Object.keys(played.scenario.protocol.options.own ?? {}).some(
          (name) => known.protocols.pbft.options[name].threshold,
        ),
    ],
  ])('%s', (_name, isWanted) => {
    expect(runs.some(isWanted)).toBe(true);
  });

  it('recover, and repeat themselves without the adversary', () => {
    for (const { played, report } of runs) {
      const { events, replicas, commits } = played.report;
      expect(played).toMatchObject({ ending: 'recovered', failure: null });
      expect(report).toMatchObject({ events, replicas, commits });
    }
  });
});

describe('the demand on traffic', () => {
  const state = { replicas: [0, 1, 2, 3], monitor: { world: { hasLied: (id) => id === 3 } } };
  const step = (length, replica = 0, from = 1) => ({
    kind: 'replica',
    replica,
    input: { kind: 'message', envelope: { from } },
    sent: { length },
  });
  const rising = [200, 400, 600, 800];

  it.each([
    ['keeps rising', rising.map((count) => step(count)), true],
    ['levels off', [200, 400, 800, 800, 810].map((count) => step(count)), false],
    ['stays small', [2, 4, 8, 16].map((count) => step(count)), false],
    ['comes from a liar', rising.map((count) => step(count, 3)), false],
    ['answers a liar', rising.map((count) => step(count, 0, 3)), false],
    ['follows a new fault', [step(200), step(400), { kind: 'command' }, step(600), step(800)], false],
  ])('judges traffic that %s', (_name, seconds, isMissed) => {
    const check = watchRisingTraffic();
    const results = seconds.map((event, second) => check({ ...event, at: second * 1_000_000 }, state));
    expect(results.some((result) => result !== null)).toBe(isMissed);
  });
});
