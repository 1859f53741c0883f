/** The random acts of the guided search. They aim at the messages that were just sent. */

import { isClient } from '../../core/kernel/ids.ts';
import { adversaryPowers, hasReliableLinks, plainSpec } from '../../core/kernel/spec.ts';
import { envelopeId } from '../../core/kernel/trace.ts';
import { alterMessage, assignLie, collude, forgeMessage } from './liars.ts';
import { limits } from './limits.ts';
import {
  type Acts,
  type AdversarySituation,
  aimedAt,
  allReplicas,
  distinctTypes,
  isUp,
  liarsOf,
  ofType,
} from './situation.ts';
import { makeLiar } from './versions.ts';

type Tactic = (situation: AdversarySituation) => Acts;

/** Some requests reach only some replicas, so that leaders propose different values. */
export function cutClients(situation: AdversarySituation): Acts {
  const { harness, rng } = situation;
  return harness.parts.plan.clients.flatMap(({ id: from }): Acts => {
    if (isTimely(situation) || rng.chance('reaches-all', 0.5)) return [];
    return rng.some('unreached', allReplicas(situation)).map((to) => ({ do: 'cut', from, to }));
  });
}

export function openingActs(situation: AdversarySituation): Acts {
  const { rng } = situation;
  const cuts = cutClients(situation);
  return rng.chance('lies-at-once', 0.5)
    ? [...cuts, ...rng.pick('first-lie', [assignLie, collude])(situation)]
    : cuts;
}

/** How the adversary behaves during one run. */
interface Style {
  readonly tactic: Tactic;
  /** The chance that it fires timers when the cluster stands still. */
  readonly haste: number;
}

/** Each run uses only a few kinds of acts, and those often (Groce et al., Swarm Testing, 2012). */
export function drawStyle(situation: AdversarySituation): Style {
  const { rng, question } = situation;
  const network = [drop, delay, split, mute, heal, expireTimer, isolateSpeaker, retryRequest];
  const lies = question.liars === 0 ? [] : [alterMessage, assignLie, forgeMessage];
  const dying = hasReliableLinks(situation.harness.parts.manifest.spec ?? plainSpec) ? [breakOff] : [];
  const kinds = [...(isTimely(situation) ? [] : network), ...lies, duplicate, crash, restart, ...dying];
  const few = Array.from({ length: rng.whole('kinds', 1, 3) }, () => rng.pick('few', kinds));
  return {
    tactic: (now) => rng.pick('act', few)(now),
    haste: rng.pick('haste', [0, 0.5]),
  };
}

/**
 * In some runs, some types of messages meet the same act in every round, so that sending them again repairs
 * nothing (Winter et al., Randomized Testing of Byzantine Fault Tolerant Algorithms, 2023). The tactic adds
 * these acts to the chosen ones.
 */
export function drawLastingFaults(situation: AdversarySituation): Tactic {
  const { rng, question } = situation;
  const network = isTimely(situation) ? [] : [drop, delay, isolateSpeaker];
  const kinds = [...network, ...(question.liars === 0 ? [] : [alterMessage])];
  const hasLastingFaults = kinds.length > 0 && rng.chance('grudges', 0.5);
  const byType = new Map<string, Tactic>();
  return (now) => {
    let { chosen = [] } = now;
    for (const type of hasLastingFaults ? distinctTypes(now.inFlight) : []) {
      const act = byType.get(type) ?? (rng.chance('grudge', 0.5) ? rng.pick('grudge-act', kinds) : () => []);
      byType.set(type, act);
      chosen = [...chosen, ...act({ ...now, chosen, inFlight: ofType(now.inFlight, type) })];
    }
    return chosen;
  };
}

/** Mends the network and leaves at most f replicas faulty. The protocol must then answer all requests. */
export function closingActs(situation: AdversarySituation): Acts {
  const { harness, rng } = situation;
  const liars = liarsOf(situation);
  const spare = Math.max(0, harness.parts.plan.faults - liars.length);
  const isHarsh = rng.chance('harsh', 0.5);
  const down = rng.shuffled('stay-down', situation.question.replicas).slice(0, isHarsh ? spare : 0);
  const acts = allReplicas(situation).flatMap((replica): Acts => {
    if (!isUp(situation, replica)) return down.includes(replica) ? [] : [{ do: 'recover', replica }];
    if (down.includes(replica) || (isHarsh && liars.includes(replica))) return [{ do: 'crash', replica }];
    return [];
  });
  return [...heal(), ...acts, ...(rng.chance('slow', 0.5) ? slowDown(situation) : [])];
}

/** A good network may be slower than the first timeout. Timeouts must then grow. */
function slowDown(situation: AdversarySituation): Acts {
  if (reliesOnTime(situation)) return [];
  const ms = (1.25 * situation.harness.parts.plan.options.requestTimeout) / 1000;
  const delayMs = { min: ms, max: ms };
  const all = allReplicas(situation);
  return all.flatMap((from) => all.flatMap((to) => (to === from ? [] : { do: 'link', from, to, delayMs })));
}

function drop(situation: AdversarySituation): Acts {
  return aimedAt(situation).map((envelope) => ({ do: 'drop', message: envelopeId(envelope) }));
}

function delay(situation: AdversarySituation): Acts {
  const byMs = limits.delayMs * 2 ** situation.rng.whole('delay', -1, 6);
  return aimedAt(situation).map((envelope) => ({ do: 'delay', message: envelopeId(envelope), byMs }));
}

function duplicate(situation: AdversarySituation): Acts {
  return aimedAt(situation).map((envelope) => ({ do: 'duplicate', message: envelopeId(envelope) }));
}

function split({ rng, question: { replicas } }: AdversarySituation): Acts {
  const order = rng.shuffled('groups', replicas);
  const size = rng.whole('group', 1, replicas - 1);
  const groups = [order.slice(0, size), order.slice(size)].map((group) => group.sort((a, b) => a - b));
  return [{ do: 'partition', groups }];
}

/** A replica that has just spoken is cut off before anybody hears it. All others are connected again. */
export function isolateSpeaker(situation: AdversarySituation): Acts {
  const { rng, inFlight } = situation;
  const speakers = allReplicas(situation).filter((id) => inFlight.some(({ from }) => from === id));
  const alone = rng.pick('alone', speakers.length > 0 ? speakers : allReplicas(situation));
  const unheard = inFlight.filter(({ from, to }) => from === alone && !isClient(to));
  return [
    ...unheard.map((envelope) => ({ do: 'drop', message: envelopeId(envelope) }) as const),
    { do: 'partition', groups: [[alone], allReplicas(situation).filter((id) => id !== alone)] },
  ];
}

/** A client asks again, and now reaches one more replica. */
export function retryRequest(situation: AdversarySituation): Acts {
  const { harness, rng } = situation;
  const client = rng.whole('asker', 0, situation.question.requests - 1);
  if (!harness.engine.state.clients[client]?.outstanding) return [];
  return [
    { do: 'mend', from: `c${client}`, to: rng.pick('asked', allReplicas(situation)) },
    { do: 'retry', client },
  ];
}

function mute(situation: AdversarySituation): Acts {
  const [from = 0, ...others] = situation.rng.shuffled('mute', situation.question.replicas);
  return situation.rng.some('deaf', others).map((to) => ({ do: 'cut', from, to }));
}

/**
 * Saves the wait for a timeout, during which routine messages would repair what was dropped. Timers of any
 * name may fire, because the longest one may be the one that starts the repair.
 */
export function expireTimer(situation: AdversarySituation): Acts {
  const { harness, rng } = situation;
  if (reliesOnTime(situation)) return [];
  const replicas = rng.chance('all-expire', 0.5)
    ? allReplicas(situation)
    : rng.some('expire', allReplicas(situation));
  const acts = replicas.flatMap((replica) => {
    const timers = [...(harness.engine.state.replicas[replica]?.timers.keys() ?? [])];
    return timers.map((timer) => ({ do: 'expire', replica, timer }) as const);
  });
  // The timers of a twin have a prefix.
  const isIdle = (timer: string) => harness.parts.manifest.idleTimers.includes(timer.replace(/^.*\//, ''));
  const busy = [...new Set(acts.map(({ timer }) => timer))].filter((timer) => !isIdle(timer));
  if (busy.length === 0) return acts.length === 0 ? [] : [rng.pick('idle-timer', acts)];
  const name = rng.pick('timer', busy);
  return acts.filter(({ timer }) => timer === name);
}

function heal(): Acts {
  return [{ do: 'heal' }];
}

/** Brings a replica back if f are down already. */
function crash(situation: AdversarySituation): Acts {
  const down = allReplicas(situation).filter((id) => !isUp(situation, id));
  const isFull = down.length >= Math.max(1, situation.harness.parts.plan.faults);
  const replica = situation.rng.pick('crash', isFull ? down : allReplicas(situation));
  return [{ do: isUp(situation, replica) ? 'crash' : 'recover', replica }];
}

/** Over reliable links, only a replica that fails can leave a broadcast unfinished. */
function breakOff(situation: AdversarySituation): Acts {
  const { rng, inFlight } = situation;
  const speakers = allReplicas(situation).filter((id) => inFlight.some(({ from }) => from === id));
  if (speakers.length === 0) return [];
  const [replica, deaf] = [rng.pick('breaks-off', speakers), rng.some('unheard', allReplicas(situation))];
  const unheard = inFlight.filter(({ from, to }) => from === replica && deaf.some((id) => id === to));
  const lies = liarsOf(situation).length < situation.question.liars || liarsOf(situation).includes(replica);
  return [
    lies ? makeLiar(replica) : { do: 'crash', replica },
    ...unheard.map((envelope) => ({ do: 'drop', message: envelopeId(envelope) }) as const),
  ];
}

function restart(situation: AdversarySituation): Acts {
  const replica = situation.rng.pick('restart', allReplicas(situation));
  return [
    ...(isUp(situation, replica) ? [{ do: 'crash', replica } as const] : []),
    { do: 'recover', replica },
  ];
}

/** Such a protocol promises nothing in a bad network. */
function isTimely({ harness }: AdversarySituation): boolean {
  return !adversaryPowers(harness.parts.manifest).delays;
}

function reliesOnTime(situation: AdversarySituation): boolean {
  return !adversaryPowers(situation.harness.parts.manifest).timesOut;
}
