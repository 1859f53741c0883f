/** The verb of the Crash tool's sentence, and "R1 times out early at 20 ms". */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { plural } from '../../../core/text/names.ts';
import type { Intervention, Place } from '../../branches/intervention.ts';
import { focusTimer } from '../../frames/focus.ts';
import { describeSettings } from '../../open/settings-of.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import {
  atOpening,
  type Choice,
  endOfInstant,
  type FaultContext,
  NOTHING_AFFECTED,
  nameMoment,
  nameSet,
  offerIf,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

export type Stop = 'crash' | 'pause' | 'expire' | 'silence';

const VERBS: Readonly<Record<Stop, readonly [one: string, several: string]>> = {
  crash: ['crashes', 'crash'],
  pause: ['pauses', 'pause'],
  expire: ['times out early', 'time out early'],
  silence: ['turns into a silent liar', 'turn into silent liars'],
};

export function readTimeout(context: FaultContext): Sentence {
  const { causes } = context.fault;
  const replicas = causes.flatMap((cause) => ('replica' in cause ? cause.replica : []));
  const verb = stopChoice('expire', replicas, context);
  return { tool: 'crash', parts: [`${nameSet(replicas)} `, verb, ` ${nameMoment(causes[0])}`] };
}

/** @param withEnd plans a crash or a pause that ends as the present one does */
export function stopChoice(
  chosen: Stop,
  replicas: readonly ReplicaId[],
  context: FaultContext,
  withEnd?: (stop: 'crash' | 'pause') => Replacement,
): Choice {
  const place = toPlace(context.fault.causes[0]);
  const describe = (stop: Stop): string => plural(replicas.length, ...VERBS[stop]);
  const atOnce = (at: Place, commands: readonly Intervention[]): Replacement => ({
    actions: [{ place: at, plan: () => commands }],
    affected: { ...NOTHING_AFFECTED, replicas },
  });
  const onEach = (body: Intervention): Replacement =>
    atOnce(
      place,
      replicas.map((replica) => ({ ...body, replica })),
    );
  const offer = (stop: Stop, replacement: Replacement | null) =>
    offerIf(describe(stop), stop === chosen, replacement);
  const listOptions: Choice['listOptions'] = () => {
    const timeouts = planTimeouts(replicas, atOpening(context));
    // No timer runs before the first event.
    const timeoutPlace = isBeforeStart(place) ? endOfInstant(0) : place;
    const areHonest = replicas.every((id) => context.frame.replicas[id]?.behaviour === 'honest');
    return [
      ...offer('crash', withEnd?.('crash') ?? onEach({ do: 'crash' })),
      ...offer('pause', withEnd?.('pause') ?? onEach({ do: 'pause' })),
      ...offer('expire', timeouts && atOnce(timeoutPlace, timeouts)),
      ...offer('silence', areHonest ? onEach({ do: 'behave', as: 'silent' }) : null),
    ];
  };
  return { name: 'What happens', text: describe(chosen), listOptions };
}

/** Null unless each replica has a timeout running. Replicas that follow one clock cannot be early. */
function planTimeouts(replicas: readonly ReplicaId[], { run, frame }: FaultContext): Intervention[] | null {
  const { timing = '' } = describeSettings(run);
  const hasOwnTimers = !['asynchronous', 'synchronous', 'shared-clock'].includes(timing);
  if (!hasOwnTimers || run.assembly.manifest.cluster.work) return null;
  const commands = frame.replicas.flatMap((replica) => {
    const timer = replicas.includes(replica.id) && replica.status === 'up' && focusTimer(replica);
    return timer ? { do: 'expire', replica: replica.id, timer: timer.name } : [];
  });
  return commands.length === replicas.length ? commands : null;
}
