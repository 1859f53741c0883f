/**
 * Checks drawn questions against a solver that sees only the screen, and replays their runs. `QUESTIONS=1000`
 * draws that many in rounds, and up to 200 in a quiz, and prints their statistics.
 */
import { describe, expect, test } from 'vitest';
import { known } from '../../../assembly/known.ts';
import { findScenario } from '../../../assembly/on-demand/catalogue.ts';
import { runScenario } from '../../../assembly/run.ts';
import { workloadRows } from '../../../assembly/workload.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { roundDigest } from '../model/assigned.ts';
import { MAX_QUESTIONS } from '../model/quiz.ts';
import { stepKey } from '../model/repeats.ts';
import { listPractice } from '../service/protocols.ts';
import { drawQuiz } from '../service/quiz.ts';
import { drawRound } from '../service/round.ts';
import { outcomeTexts } from '../text/questions.ts';
import { checkQuestion, checkStateQuestion, unwrap } from './support/check.ts';
import { situationKey } from './support/situation-key.ts';

const count = Number(process.env.QUESTIONS ?? 18);
const rightOf = ({ choices, key }) => choices[key];
const mean = (list, of) => list.reduce((sum, member) => sum + Number(of(member)), 0) / list.length;

function tally(names: string[]): Record<string, number> {
  return Object.fromEntries(
    [...new Set(names)].sort().map((name) => [name, names.filter((other) => other === name).length]),
  );
}

function print(name: string, figures: object): void {
  if (process.env.QUESTIONS) process.stdout.write(`${name} ${JSON.stringify(figures)}\n`);
}

async function replay(scenario, maxEvents?: number) {
  const events = [];
  const rows = unwrap(workloadRows(scenario, null));
  const report = await runScenario(scenario, rows, {
    maxEvents,
    hashes: false,
    onEvent: (event) => events.push(event),
  });
  return {
    events,
    report,
    violated: report.verdicts.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property),
  };
}

/** The session of a link leads to the events that the questions name. */
async function checkSession({ session }, questions): Promise<void> {
  const scenario = unwrap(validateScenario(JSON.parse(JSON.stringify(session.scenario)), known));
  const { events, report, violated } = await replay(scenario, questions.at(-1).cursor + 1);
  expect(violated).toEqual([]);
  expect(report.refusals).toEqual([]);
  for (const { cursor, shown } of questions) {
    const { replica, input } = events[cursor - 1];
    expect([replica, input.envelope?.message.type ?? 'Timer']).toEqual([shown.self, shown.input.title]);
  }
}

/** How often a learner is right who takes a choice with the highest score. */
function guessBy(questions, score): number {
  return mean(questions, ({ choices, key }) => {
    const scores = choices.map(score);
    return scores[key] === Math.max(...scores)
      ? 1 / scores.filter((other) => other === scores[key]).length
      : 0;
  });
}

async function checkAll(id: string, questions): Promise<object> {
  const keys = new Map();
  for (const question of questions) {
    await checkQuestion(id, question);
    const { text } = rightOf(question);
    expect(keys.get(situationKey(question)) ?? text).toBe(text);
    keys.set(situationKey(question), text);
  }
  const refutations = questions.flatMap(({ choices }) =>
    choices.flatMap(({ refutation }) => refutation ?? []),
  );
  for (const [scenario, outcome] of new Map(refutations.map((run) => [run.scenario, run.outcome]))) {
    const { violated } = await replay(findScenario(scenario, known));
    expect(violated.join(), scenario).toMatch(
      { fork: /agreement/, stall: /progress|catch-up/, unsafe: /./ }[outcome],
    );
  }
  const actions = tally(questions.map((question) => rightOf(question).action));
  expect(Math.max(...Object.values(actions)) / questions.length).toBeLessThanOrEqual(0.45);
  return {
    different: keys.size,
    actions,
    rules: tally(questions.map(({ rule }) => rule.id)),
    replicas: tally(questions.map(({ shown }) => shown.replicas)),
    refutations: tally(refutations.map(({ scenario }) => scenario)),
    chance: guessBy(questions, () => 0),
    first: guessBy(questions, (_, at) => -at),
    longest: guessBy(questions, ({ text }) => text.length),
    shortest: guessBy(questions, ({ text }) => -text.length),
  };
}

describe.each(await listPractice())('$id', { timeout: 120_000 + 3000 * count }, ({ id, rules }) => {
  test('every missed rule comes back, and some mistakes have a refuting run', async () => {
    const all = [];
    for (const [seed, rule] of rules.entries()) {
      const { decisions, role } = unwrap(await drawRound({ protocol: id, seed, missed: [rule.id] }));
      expect(decisions.map((decision) => decision.rule)).toContainEqual(rule);
      expect(role).toBe(rule.role);
      all.push(...decisions);
    }
    expect(Object.keys((await checkAll(id, all)).refutations).length).toBeGreaterThan(2);
  });

  test('rounds', async () => {
    const [all, times] = [[], []];
    for (let seed = 0; all.length < count; seed++) {
      const start = process.cpuUsage();
      const { decisions, session } = unwrap(await drawRound({ protocol: id, seed }));
      times.push(Math.round(process.cpuUsage(start).user / 1000));
      await checkSession(session, decisions);
      all.push(...decisions);
    }
    times.sort((a, b) => a - b);
    const ms = [0.5, 0.9, 1].map((share) => times[Math.floor(share * (times.length - 1))]);
    print(`${id} rounds`, { ms, ...(await checkAll(id, all.slice(0, count))) });
  });

  test('a quiz has the keys that a solver finds on the sheet, and repeats nothing', async () => {
    const wanted = process.env.QUESTIONS ? Math.min(MAX_QUESTIONS, count) : 12;
    const { questions } = unwrap(await drawQuiz({ protocol: id, seed: 2718, count: wanted }));
    expect(questions).toHaveLength(wanted);
    const steps = questions.filter(({ kind }) => kind === 'step');
    expect(new Set(steps.map(stepKey)).size).toBe(steps.length);
    for (const question of steps) {
      await checkQuestion(id, question);
      await checkSession(question.session, [question]);
    }
    const states = questions.filter(({ kind }) => kind === 'state');
    const shown = states.flatMap(({ tables }) =>
      tables.map(({ columns, rows }) => JSON.stringify([columns, rows])),
    );
    expect(new Set(shown).size).toBe(shown.length);
    for (const question of states) await checkStateQuestion(id, question);
    print(`${id} quiz`, tally(questions.map(({ topic, rule }) => topic ?? rule.id)));
  });

  test('the run of each changed rule shows its key, and an argument rules out anything worse', async () => {
    const { questions } = unwrap(
      await drawQuiz({ protocol: id, seed: 1, count: MAX_QUESTIONS, kind: 'rule' }),
    );
    const { exam } = await import(`../protocols/${id}/exam.ts`);
    expect(questions.length).toBeGreaterThan(3);
    for (const { topic, key: position, choices, reasons } of questions) {
      if (exam.changes[topic].setting) {
        expect(exam.changes[topic]).toHaveProperty('argument');
        continue;
      }
      const outcomes = Object.values(outcomeTexts(known.protocols[id].cluster.model === 'byzantine'));
      const key = outcomes.indexOf(choices[position].text);
      const scenario = findScenario(reasons[0].run, known);
      const { violated } = await replay(scenario);
      const [lies, restarts] = ['behave', 'recover'].map((name) =>
        scenario.commands.some((given) => given.do === name),
      );
      const stalls = /progress|catch-up/.test(violated) && !violated.includes('agreement');
      const unsafe = lies ? [2] : restarts ? [2, 3] : [3];
      expect(violated.length === 0 ? [0] : stalls ? [1] : unsafe, topic).toContain(key);
      if (key < 3) expect(exam.changes[topic]).toHaveProperty('argument');
    }
  });
});

test.each([
  ['raft', /conflict|old-entry/],
  ['paxos', /highest/],
  ['tendermint', /lock-holds/],
])('%s: at least four of ten rounds ask about %s', { timeout: 120_000 }, async (protocol, rare) => {
  let found = 0;
  for (let seed = 0; seed < 10 && found < 4; seed++) {
    const { decisions } = unwrap(await drawRound({ protocol, seed }));
    found += Number(decisions.some(({ rule }) => rare.test(rule.id)));
  }
  expect(found).toBe(4);
});

// The grader refuses a hand-in whose round it draws differently. So a change here needs a line in the
// changelog.
test('seeds keep their rounds', { timeout: 120_000 }, async () => {
  const digests = {};
  for (const { id } of await listPractice())
    digests[id] = roundDigest(unwrap(await drawRound({ protocol: id, seed: 1 })));
  expect(digests).toMatchInlineSnapshot(`
    {
      "hotstuff": "d954cd282de9eddb",
      "paxos": "25d36a76998a2722",
      "pbft": "3469f6a0affe8e1b",
      "raft": "835427f73136c664",
      "tendermint": "20a5124f852854f0",
    }
  `);
});
