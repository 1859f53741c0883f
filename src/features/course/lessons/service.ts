/** The call about lessons. It takes the text of a file, so a teacher's lesson plays like a built-in one. */
import { defineCall, type Problem } from '../../../session/open/call.ts';
import type { OpenSession } from '../../../session/open/open-session.ts';
import { toProblem } from '../script/model/mistake.ts';
import type { Variation } from '../script/service/scenario.ts';
import type { Accounts, RingAccounts } from './model/accounts.ts';
import type { PlayedStep } from './model/played.ts';
import { type PictureTask, playLesson } from './service/play.ts';

interface ActiveLesson {
  readonly key: string;
  readonly steps: (PlayedStep | Problem)[];
  readonly rest: AsyncGenerator<PlayedStep, void>;
  readonly tasks: ReadonlyMap<PlayedStep, PictureTask>;
  /** The page asks for the latest attempt again at each beat. */
  attempt?: { readonly key: string; readonly played: PlayedStep | Problem };
}

export function service(session: OpenSession) {
  let open: ActiveLesson | null = null;
  return {
    /**
     * A step, counted from 1, or the first mistake on the way to it.
     * @param did what the learner has done with the step's tools
     */
    lessonStep: defineCall({
      full(text: string, variation: Variation, step: number, did?: string) {
        const key = JSON.stringify([text, variation.replicas, variation.seed]);
        if (open?.key !== key) {
          const tasks = new Map<PlayedStep, PictureTask>();
          open = { key, steps: [], tasks, rest: playLesson(text, variation, tasks) };
        }
        return did ? playAttempt(open, step, did) : playToStep(open, step);
      },
      local: 'same',
    }),
    /** The balances and the payments of `ring and accounts`. */
    lessonRingAccounts: defineCall({
      async full(cursor: number): Promise<RingAccounts> {
        const { readRingAccounts } = await import('./service/accounts/accounts.ts');
        return readRingAccounts({ run: session.run, from: 0, to: session.within(cursor) });
      },
      async local({ replica }, full) {
        const { balances } = await full();
        return { payments: [], balances: balances.map((own, id) => (id === replica ? own : [])) };
      },
    }),
    /** The picture `accounts` at a cursor of the open run. */
    lessonAccounts: defineCall({
      async full(cursor: number): Promise<Accounts | Problem> {
        const { readAccounts } = await import('./service/accounts/accounts.ts');
        return readAccounts({ run: session.run, from: 0, to: session.within(cursor) });
      },
      local: ({ replica }) => ({ problem: `R${replica} cannot see the accounts of the other replicas.` }),
    }),
  };
}

async function playAttempt(lesson: ActiveLesson, step: number, did: string): Promise<PlayedStep | Problem> {
  const played = await playToStep(lesson, step);
  if ('problem' in played) return played;
  const [task, key] = [lesson.tasks.get(played), `${step} ${did}`];
  if (task === undefined) return played;
  if (lesson.attempt?.key !== key) lesson.attempt = { key, played: await runAttempt(played, task, did) };
  return lesson.attempt.played;
}

export async function runAttempt(
  played: PlayedStep,
  task: PictureTask,
  did: string,
): Promise<PlayedStep | Problem> {
  if ('deliveryLine' in task)
    return (await import('./service/accounts/deliveries.ts')).withDeliveries(played, task, did);
  if ('sizesLine' in task) return (await import('./service/sizes.ts')).withSizes(played, task, did);
  if ('slider' in task) return (await import('./service/slider.ts')).withPosition(played, task, did);
  if ('firstMoment' in task)
    return (await import('./service/race/attempt.ts')).withDecisions(played, task, did);
  return (await import('./service/tools/attempt.ts')).withAttempt(played, task, did);
}

async function playToStep({ steps, rest }: ActiveLesson, step: number): Promise<PlayedStep | Problem> {
  while (steps.length < step) {
    const next = await rest.next().then(({ value }) => value, toProblem);
    if (next === undefined) break;
    steps.push(next);
  }
  const problem = `expected a step from 1 to ${steps.length}, found ${step}`;
  return steps[step - 1] ?? steps.find((candidate) => 'problem' in candidate) ?? { problem };
}
