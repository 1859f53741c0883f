/** The endings of the core and of its sequel show what their runs do. */
import { expect, it } from 'vitest';
import { lessons, playLessonText } from '../../../../test/support/course.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { ENDINGS, PAYMENT_COSTS } from '../pages/model/endings.ts';
import { isSequel, SEQUEL } from '../path/model/curriculum.ts';
import { learningPaths } from '../path/ui/details.ts';
import { claimHolds } from '../script/service/script-state.ts';

const SEAT_CLAIMS = {
  liar: 'lies',
  down: 'is down',
  A: 'has paid account 2',
  B: 'has paid account 3',
  'lock A': 'is locked on A',
  'lock B': 'is locked on B',
};

const holds = (scene, text: string) => claimHolds(scene, { key: 'check', text, line: 0, lines: [] });

async function readSeat(scene, id: number): Promise<string> {
  const hasLocks = scene.run.assembly.manifest.id !== 'pbft';
  for (const [seat, claim] of Object.entries(SEAT_CLAIMS))
    if ((hasLocks || !seat.startsWith('lock')) && (await holds(scene, `R${id} ${claim}`))) return seat;
  return 'idle';
}

const played = new Map();
const attacks = ENDINGS.flatMap((ending) => ending.attacks).flatMap((attack) => {
  const outline = lessons.find(({ id }) => id === attack.lesson);
  return outline ? { ...attack, outline } : [];
});

it.each(attacks)(
  'the figure of "$attack" is the end of its run',
  async ({ outline, step, ...figure }) => {
    if (!played.has(outline)) played.set(outline, await playLessonText(outline.text));
    const position = outline.steps.findIndex(({ id, isOptional }) => id === step && !isOptional);
    const { shot } = played.get(outline)[position].answers.find(({ isRight }) => isRight);
    const run = await PageRun.begin(readSession({ kind: 'json', value: shot.session }), null, null);
    await run.extend(() => run.length > shot.to);
    const scene = { run, cursor: shot.to, since: 0, names: new Map() };
    const seats: string[] = [];
    for (let id = 0; id < run.assembly.plan.replicas; id++) seats.push(await readSeat(scene, id));
    expect(seats).toEqual(figure.seats);
    if (figure.cutOff !== undefined) expect(await holds(scene, `R${figure.cutOff} is cut off`)).toBe(true);
    if (figure.slow !== undefined)
      expect(await holds(scene, `there is a rule for every message from R${figure.slow}`)).toBe(true);
  },
  120_000,
);

async function measurePayment(protocol: object, types: readonly string[]) {
  const [{ shot }] = await playLessonText(`# Costs
## One payment
scenario: bank
with: ${JSON.stringify({ protocol })}
do: pay 100 USD from account 1 to account 2 by c0
until: c0 is answered
say: {${types.map((type) => `times somebody gets ${type}`).join(' + ')}} {time}`);
  const [messages, ms] = shot.caption.split(/\s/).map(Number);
  return { messages, ms };
}

it.each(PAYMENT_COSTS)('the costs of a payment with $replicas replicas are measured', async (costs) => {
  const { replicas } = costs;
  const rotating = { id: 'hotstuff', replicas, options: { own: { viewsPerLeader: 1 } } };
  expect({
    replicas,
    pbft: await measurePayment({ id: 'pbft', replicas }, ['PRE-PREPARE', 'PREPARE', 'COMMIT']),
    hotstuff: await measurePayment(rotating, ['PROPOSE', 'VOTE']),
  }).toEqual(costs);
});

it('only the learning path of the sequel leads to its ending', () => {
  const paths = learningPaths.filter(({ lessonIds }) => isSequel(lessonIds.map((id) => ({ id }))));
  expect(paths.map(({ id }) => id)).toEqual([SEQUEL.learningPath]);
});
