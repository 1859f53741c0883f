/** Texts about real runs of PBFT, with shifted views and named leaders. Every third one has a made-up row. */
import {
  DOWN,
  LIES,
  offsetOf,
  rotateRows,
  testStatedFacts,
} from '../../../../../test/support/stated-facts.ts';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { requestDigest } from '../../../../protocols/kit/index.ts';
import { advance, listProgress, startRun } from './runs.ts';

/** What a replica did in the answer's run, in the user's names and numbers. */
function readProgress(driver, replica, run) {
  const names = { null: 'null' };
  for (const { client, sent } of driver.events.filter(({ kind }) => kind === 'client'))
    for (const { message } of sent)
      names[`x${requestDigest(message).slice(0, 6)}`] =
        run.session.session.scenario.workload.names[client.slice(1)];
  const steps = listProgress({ driver, honest: [replica] });
  return steps.map(({ view, phase, value }) => ({ view: view + offsetOf(run), phase, value: names[value] }));
}

function describeView(steps, view) {
  const last = steps.findLast((step) => step.view === view);
  return `${last ? `${last.phase} ${last.value}` : 'nothing'} in view ${view}`;
}

function listFacts(steps, views, random) {
  const denied = random.pick(['pre-prepared', 'prepared', 'committed']);
  const lacksPhase = (some) => some.every(({ phase }) => phase !== denied);
  if (lacksPhase(steps) && random.below(2) === 0) {
    const words = denied === 'pre-prepared' ? 'received nothing' : `has not ${denied}`;
    return [{ words, holds: (...end) => lacksPhase(readProgress(...end)) }];
  }
  return views
    .filter(() => random.below(4) > 0)
    .map((view) => {
      const words = describeView(steps, view);
      return { words, holds: (...end) => describeView(readProgress(...end), view) === words };
    });
}

testStatedFacts(
  'pbft',
  async (random, seed) => {
    await loadPack('pbft');
    const run = await startRun(seed, [], [4, 4, 4, 5, 7, 10]);
    advance(run, random.below(3));
    const offset = random.pick([0, 1, 4, 97]);
    const progress = listProgress(run).map((step) => ({ ...step, view: step.view + offset }));
    const views = [...new Set([offset, ...progress.map(({ view }) => view)])];
    const isReal = seed % 3 > 0;
    if (!isReal) {
      const phase = random.pick(['prepared', 'committed']);
      progress.push({
        replica: random.pick(run.honest),
        view: random.pick(views),
        phase,
        value: random.pick([...progress, { value: 'Q' }]).value,
      });
    }
    const rows = run.ids.map((id) => {
      if (!run.honest.includes(id)) return [LIES];
      const facts = listFacts(
        progress.filter(({ replica }) => replica === id),
        views,
        random,
      );
      return random.pick([facts, facts, facts, [DOWN, ...facts], []]);
    });
    const value = random.pick(progress.filter((step) => step.value !== 'null'))?.value ?? 'Q';
    const isCommit = (step) => step.phase === 'committed' && step.value === value;
    const outcome = {
      words: `Request ${value} was executed`,
      isTrue: isReal ? progress.some(isCommit) : random.below(2) === 0,
      holds: (...end) => readProgress(...end).some(isCommit),
    };
    return { outcome, rows: rotateRows(rows, 'view', random.pick(views) - offset, offset, random), isReal };
  },
  20,
);
