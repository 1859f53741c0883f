/** The moves against replicas that are recovering. They know no protocol, and watch only who sends what. */

import type { Effect } from '../../../core/kernel/effect.ts';
import { isClient, type ReplicaId, type TimeUs } from '../../../core/kernel/ids.ts';
import { memoize } from '../../../core/kernel/maps/remembered.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import { dropAll } from '../../attack/leaders/network.ts';
import { type Acts, allReplicas } from '../../attack/situation.ts';
import { listOthers, listTypes, type Strategy } from '../situation.ts';
import { type Attack, timeoutOf } from './drift.ts';

/** What one replica forgets, the others can tell it. So several often restart at once. */
export function drawRestarts(attack: Attack): readonly ReplicaId[] {
  const { rng, victim } = attack;
  const all = allReplicas(attack);
  return rng.pick('restarted', [
    [],
    [],
    [victim],
    listOthers(attack, victim),
    all,
    all,
    rng.some('restarted-some', all),
  ]);
}

export function restartAll(replicas: readonly ReplicaId[]): Acts {
  return replicas.flatMap(
    (replica): Acts => [
      { do: 'crash', replica },
      { do: 'recover', replica },
    ],
  );
}

export function drawHindrances(attack: Attack, down: readonly ReplicaId[]): readonly Strategy[] {
  const { rng } = attack;
  return [
    ...(rng.chance('loses-first', 0.65) ? [loseFirstMessages(attack)] : []),
    ...(down.length === 0 && rng.chance('crashes-asked', 0.8) ? [crashAsked(attack)] : []),
    ...(rng.chance('restarts-again', 0.2) ? [restartAgain(attack)] : []),
  ];
}

/** The first messages of a type are lost. Each step of an exchange then has to be repeated in its turn. */
function loseFirstMessages(attack: Attack): Strategy {
  const { rng, harness, victim, setting } = attack;
  const all = listTypes(attack, /./);
  const types = rng.pick('first-types', [all, listTypes(attack, /neutral/), rng.some('first-some', all)]);
  const hitsAll = rng.chance('hits-all', 0.3);
  const delay = 1000 * setting.scenario.network.delayMs.max;
  const duration = rng.pick('first-duration', [delay, delay, 2 * timeoutOf(attack)]);
  const lostUntil = memoize((_kind: string): TimeUs => harness.engine.state.now + duration);
  return ({ inFlight }) =>
    dropAll(
      inFlight
        .filter(({ from, to }) => !isClient(from) && (hitsAll || from === victim || to === victim))
        .filter(({ message }) => types.includes(message.type))
        .filter(({ from, message, sentAt }) => sentAt <= lostUntil(`${message.type} ${from === victim}`)),
    );
}

/** A replica to which the victim turns crashes before it can answer. */
function crashAsked({ rng, victim }: Attack): Strategy {
  let questionsLeft = rng.pick('fatal-question', [1, 1, 2, 2, 3]);
  return ({ events }) => {
    const effects = listEffects(events, victim);
    const [asked] = effects.flatMap((effect) =>
      effect.kind === 'send' && !isClient(effect.to) && effect.to !== victim ? effect.to : [],
    );
    if (asked === undefined) return [];
    questionsLeft--;
    return questionsLeft === 0 ? [{ do: 'crash', replica: asked }] : [];
  };
}

/** The victim restarts when it has just stored a part of what it lacked. */
function restartAgain({ rng, victim }: Attack): Strategy {
  let writesLeft = rng.whole('fatal-write', 1, 4);
  return ({ events }) => {
    const effects = listEffects(events, victim);
    if (!effects.some(({ kind }) => kind === 'persist' || kind === 'restore')) return [];
    writesLeft--;
    return writesLeft === 0 ? restartAll([victim]) : [];
  };
}

function listEffects(events: readonly TraceEvent[], replica: ReplicaId): readonly Effect[] {
  return events.flatMap((event) =>
    event.kind === 'replica' && event.replica === replica ? event.effects : [],
  );
}
