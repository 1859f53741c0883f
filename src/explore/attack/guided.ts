/**
 * The guided search, for attacks that are too long for the exhaustive one. It lets the adversary act for a
 * while, and then lets the network be good. It uses the engine with its time and its clients, so it also
 * finds requests that wait for ever and clients that are deceived.
 */

import { getManifest } from '../../assembly/loaded.ts';
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import { splitInHalves } from '../../core/kernel/members.ts';
import { adversaryPowers } from '../../core/kernel/spec.ts';
import type { Envelope } from '../../core/kernel/trace.ts';
import { genericBehaviours } from '../../core/replica/behaviours/generic.ts';
import type { Reach } from '../covered/reach.ts';
import { createRng } from '../swarm/draw/rng.ts';
import { closingActs, drawLastingFaults, drawStyle, expireTimer, openingActs } from './adversary.ts';
import type { Searcher } from './driver/method.ts';
import { deposeLeader } from './leaders/deposed.ts';
import { isolateLeadersInTurn } from './leaders/in-turn.ts';
import { startLying } from './liars.ts';
import { limits } from './limits.ts';
import { harnessesFor } from './settings.ts';
import type { Acts, AdversarySituation } from './situation.ts';
import type { SearchQuestion } from './text/progress.ts';

export interface GuidedQuestion extends SearchQuestion {
  /** True: the runs cut off leaders, and do not act at random. */
  readonly isolatesLeaders?: boolean;
}

export async function createGuidedSearcher(
  question: GuidedQuestion,
  _maxBytes: number,
  reach?: Reach,
): Promise<Searcher> {
  const rng = createRng(question.seed);
  const harnesses = await harnessesFor(question, reach);
  return {
    async run() {
      const harness = rng.pick('setting', harnesses);
      const situation = { question, harness, rng, inFlight: [] };
      harness.restore(harness.beginning);
      if (question.isolatesLeaders) await isolateLeaders(situation);
      else if (canDivide(question) && rng.chance('divides', 1 / 3)) {
        await partitionNetwork(situation);
        await calm(situation, [{ do: 'heal' }]);
      } else {
        await harass(situation);
        if (rng.chance('calm', 0.5)) await calm(situation, closingActs(situation));
      }
      const finding = harness.finding();
      // Two rounds of broadcasts are usual.
      await harness.followFlood(2 * question.replicas ** 2);
      return finding;
    },
  };
}

/** Where replicas may lie, a leader is usually replaced only while a request waits. */
function isolateLeaders(situation: AdversarySituation): Promise<void> {
  const { question, rng } = situation;
  const deposes = question.liars === 0 && question.requests > 1 && rng.chance('deposes', 0.7);
  return deposes ? deposeLeader(situation) : isolateLeadersInTurn(situation);
}

/** Runs some rounds of messages. The adversary acts before the first one, and before some others. */
async function harass(situation: AdversarySituation): Promise<void> {
  const { harness, rng, question } = situation;
  const { idleTypes } = harness.parts.manifest;
  const isWork = ({ message }: Envelope) => !idleTypes.includes(message.type);
  const style = drawStyle(situation);
  const withLastingFaults = drawLastingFaults(situation);
  const max = limits.hostileEvents * question.replicas ** 2;
  let acts = openingActs(situation);
  for (let rounds = rng.whole('rounds', 2, 32); rounds > 0 && harness.engine.state.events < max;) {
    const events = await harness.instant(acts);
    if (harness.engine.ended !== null) return;
    const sent = events.flatMap((event) => (event.kind === 'command' ? [] : event.sent));
    const inFlight = sent.filter(({ lost }) => lost === null);
    if (sent.length > 0) rounds--;
    const chosen = sent.length > 0 && rng.chance('acts', 0.5) ? style.tactic({ ...situation, inFlight }) : [];
    acts = withLastingFaults({ ...situation, inFlight: inFlight.filter(isWork), chosen });
    if (harness.engine.isQuiet && !rng.chance('lingers', 0.5)) return;
    if (events.length > 0 && stands(situation) && rng.chance('hurries', style.haste))
      acts = [...acts, ...expireTimer(situation)];
  }
}

/** Only routine messages are on their way, or those that the adversary has delayed. */
function stands({ harness: { engine } }: AdversarySituation): boolean {
  const { busyInFlight, now } = engine.state;
  return busyInFlight === 0 || (engine.nextTime ?? now) > now + 1000 * limits.delayMs;
}

/** Makes the last acts, and then lets the network be good for as long as something is owed. */
export async function calm(
  { harness, question }: Pick<AdversarySituation, 'harness' | 'question'>,
  closing: Acts,
): Promise<void> {
  if (harness.engine.ended !== null) return;
  await harness.instant(closing);
  const { engine } = harness;
  const max = limits.calmEvents * question.replicas ** 2;
  while (engine.ended === null && engine.state.events < max && engine.state.monitor.isWaiting())
    await harness.instant();
  harness.reach?.waited();
}

/** A protocol that relies on a good network promises nothing in a divided one. */
function canDivide({ protocol, liars }: SearchQuestion): boolean {
  return liars > 0 && adversaryPowers(getManifest(protocol)).delays;
}

/**
 * Two classic attacks, which the guided search tries as a whole: liars deceive from the start, while the
 * network is divided. Further acts by chance would only disturb them. Runs for as long as the network is
 * divided.
 */
export async function partitionNetwork(situation: AdversarySituation): Promise<void> {
  const { harness, rng, question } = situation;
  const areMany = question.liars > harness.parts.plan.faults;
  await harness.instant(areMany ? splitBrain(situation) : lieInASplit(situation));
  const max = limits.hostileEvents * question.replicas ** 2;
  const until = areMany ? max : rng.whole('divided', 1, Math.ceil(max / 5));
  while (harness.engine.ended === null && harness.engine.state.events < until) await harness.instant();
}

/** More than f liars are twins for two sides, which hear neither each other nor the same clients. */
function splitBrain({ harness, rng, question: { replicas, liars } }: AdversarySituation): Acts {
  const order = rng.shuffled('split-brain', replicas);
  const [members, { a, b }] = [order.slice(0, liars), splitInHalves(order.slice(liars))];
  const others = (liar: ReplicaId) => members.filter((member) => member !== liar);
  return [
    ...members.map(
      (replica) => ({ do: 'behave', replica, as: 'collude', with: others(replica), a, b }) as const,
    ),
    ...a.flatMap((from) => cut(from, b)),
    ...b.flatMap((from) => cut(from, a)),
    ...harness.parts.plan.clients.flatMap(({ id }, index) => cut(id, index % 2 === 0 ? a : b)),
  ];
}

function cut(from: Endpoint, deaf: readonly ReplicaId[]): Acts {
  return deaf.map((to) => ({ do: 'cut', from, to }));
}

/** One liar takes up a lie that was written for this protocol. Without one, it has a twin. */
function lieInASplit(situation: AdversarySituation): Acts {
  const { a, b } = splitInHalves(situation.rng.shuffled('halves', situation.question.replicas));
  const { manifest } = situation.harness.parts;
  const shared = genericBehaviours(manifest);
  const own = Object.keys(manifest.behaviours).filter((name) => !(name in shared));
  return [...startLying(situation, own.length > 0 ? own : ['twin']), { do: 'partition', groups: [a, b] }];
}
