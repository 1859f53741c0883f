/** Random runs of the real replicas in the first slot, with lost messages and liars. */
import { known } from '../../../../assembly/on-demand/known.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { payments } from '../../../../core/scenario/planted.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { nullDigest } from '../../../../protocols/pbft/messages.ts';
import { Driver } from '../../service/driver.ts';

const LIES = ['equivocate', 'equivocate', 'collude', 'double-vote', 'hide-certificate', 'wrong-o', 'silent'];
const nameOf = (digest) => ((digest ?? nullDigest) === nullDigest ? 'null' : `x${digest.slice(0, 6)}`);

export async function startRun(seed, bugs = [], sizes = [4, 4, 5, 6, 7]) {
  const key = streamKey(seed, 'situation');
  let draws = 0;
  const draw = () => drawAt(key, draws++);
  const pick = (list) => list[Math.floor(draw() * list.length)];
  const ids = [...Array(pick(sizes)).keys()];
  const liars = [...new Set(Array.from({ length: pick([0, 1, 1, 2, 3]) }, () => pick([0, 1, ...ids])))];
  const honest = ids.filter((id) => !liars.includes(id));
  const sides = { a: honest.filter((_, i) => i % 2 === 0), b: honest.filter((_, i) => i % 2 === 1) };
  const commands = liars.map((replica) => {
    const as = pick(honest.length > 1 ? LIES : ['silent']);
    return { atMs: 0, do: 'behave', replica, as, ...(LIES.indexOf(as) < 4 && sides) };
  });
  const options = { requestTimeoutMs: 80, clientRetryMs: 30, checkpointInterval: 16, windowSlots: 32 };
  const protocol = { id: 'pbft', replicas: ids.length, options, bugs };
  const workload = payments(3, 3, 1);
  const source = { version: 1, id: 'random', seed, protocol, network: { delayMs: 10 }, workload, commands };
  const scenario = validateScenario(source, known);
  if (!scenario.ok) throw new Error(scenario.problem);
  const driver = await Driver.create(scenario.value);
  const lossRates = {};
  /** Each type of message has its own loss rate in each view and slot, so views end in every phase. */
  function step(isBarred = () => false) {
    const end = driver.now + 10_000;
    driver.round(({ message }) => {
      const kind = `${message.type}/${message.view}/${message.slot}`;
      lossRates[kind] ??= pick(message.type.includes('VIEW') ? [0, 0.3] : [0, 0.2, 0.5, 0.7, 0.9]);
      const isRare = message.type === 'STATUS' && seed % 4 > 0;
      return isBarred(message) || isRare || draw() < lossRates[kind] ? 'drop' : 'deliver';
    });
    driver.runUntil(Math.max(end, driver.now));
  }
  return { driver, ids, honest, step, pick };
}

/** What honest replicas did in slot 1, in order. */
export function listProgress({ driver, honest }) {
  const values = {};
  return driver.events.flatMap(({ kind, replica, effects }) => {
    if (kind !== 'replica' || !honest.includes(replica)) return [];
    return effects.flatMap(({ key, value, rule, because }) => {
      if (key === 'log/1') {
        values[replica] = nameOf(value.proposal.digest);
        return { replica, view: value.proposal.view, phase: 'pre-prepared', value: values[replica] };
      }
      if (!['pbft/prepared', 'pbft/committed'].includes(rule) || because.slot !== 1) return [];
      return { replica, view: because.view, phase: rule.slice(5), value: values[replica] };
    });
  });
}

/** Goes on until about this view. Null if the run does not get there, or gets beyond view 2. */
export function advance(run, goal) {
  for (let i = 0; i < 40 && !listProgress(run).some(({ view }) => view >= goal); i++) run.step();
  for (let i = run.pick([1, 2, 3, 5]); i > 0; i--) run.step();
  const progress = listProgress(run);
  const last = Math.max(...progress.map(({ view }) => view));
  return last < goal || last > 2 ? null : { progress, last };
}
