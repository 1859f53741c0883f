/**
 * Liars use old messages again. They pass one on as it is, or move it to another view or slot and sign it
 * themselves. The requests and the signed messages inside it stay the old ones.
 */

import type { MessageContent } from '../../core/kernel/grammar.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { Message } from '../../core/kernel/message.ts';
import { signedAs } from '../../core/replica/say/sign.ts';
import { findLiars } from '../../core/run/liars.ts';
import { listHeard } from '../../core/sim/network/heard.ts';
import { placeFields } from '../attack/forge/knowledge.ts';
import { toSayContent } from '../attack/play.ts';
import { type Acts, isUp } from '../attack/situation.ts';
import type { Rng } from '../swarm/draw/rng.ts';
import { limits } from './limits.ts';
import {
  type DeepSituation,
  findCurrentView,
  listExecutedSlots,
  listHonest,
  listTypes,
  type Strategy,
} from './situation.ts';

/** Where a view or a slot is moved. `current` is the one on which the honest replicas work. */
const shifts = ['old', 'current', 'current', 'next', 'next', 'earlier', 'distant'] as const;

type Shift = (typeof shifts)[number];

interface Replay {
  readonly message: Message;
  readonly view: Shift;
  readonly slot: Shift;
}

/**
 * At a fixed interval, the liars try some replays on a copy of a replica. They send the first that makes it
 * act, and repeat that one for as long as it works. If none does, they send any.
 */
export function drawReplay(start: DeepSituation): Strategy {
  const { rng, harness, setting } = start;
  const { parts } = harness;
  const to = rng.chance('replays-to-all', 0.7) ? listHonest(start) : rng.some('replay-to', listHonest(start));
  const interval = parts.plan.options.requestTimeout * rng.pick('replay-interval', [0.2, 0.5]);
  let working: readonly Replay[] = [];
  let dueAt = 0;
  let left: number = limits.lies;
  return (situation) => {
    const { now, heard } = harness.engine.state;
    const replica = setting.liars.find((liar) => isUp(situation, liar));
    if (now < dueAt || left === 0 || replica === undefined) return [];
    dueAt = now + interval;
    const liars = findLiars(parts, setting.liars, (id) => parts.host.memory(id), listHeard(heard));
    let acts: Acts = [];
    for (const replay of [...working, ...drawCandidates(situation)]) {
      const content = createContent(situation, replay);
      const signed = signedAs(content, replica, liars);
      if (!('message' in signed)) continue;
      acts = [{ do: 'say', replica, to, content }];
      if (!makesAct(situation, rng.pick('listener', to), replica, signed.message)) continue;
      working = [replay];
      return acts;
    }
    left--;
    return acts;
  };
}

/** Every second candidate is a proposal or belongs to a change of leader. */
function drawCandidates(situation: DeepSituation): readonly Replay[] {
  const { rng, setting, trace } = situation;
  const sent = trace.flatMap((event) => event.sent);
  const seen = sent.filter(({ from, to }) => setting.liars.some((liar) => liar === from || liar === to));
  const byType = groupBy(seen, ({ message }) => message.type);
  const all = listTypes(situation, /./).filter((type) => byType.has(type));
  const leading = listTypes(situation, /proposal|change/).filter((type) => byType.has(type));
  if (all.length === 0) return [];
  return Array.from({ length: limits.replayTries }, (_, index) => {
    const type = rng.pick('replayed-type', index % 2 === 0 && leading.length > 0 ? leading : all);
    const { message } = rng.pick('replayed', byType.get(type) ?? seen);
    return { message, view: rng.pick('replayed-view', shifts), slot: rng.pick('replayed-slot', shifts) };
  });
}

function createContent(situation: DeepSituation, replay: Replay): MessageContent {
  const { rng, harness, setting } = situation;
  const { grammar } = harness.parts.manifest;
  const old = toSayContent(harness.parts, replay.message);
  const { fields = {}, signed = false } = grammar.types.find(({ type }) => type === old.type) ?? {};
  const names = placeFields(grammar, fields);
  const current = { view: findCurrentView(situation), slot: Math.max(...listExecutedSlots(situation)) + 1 };
  const moved: Record<string, number> = {};
  for (const place of ['view', 'slot'] as const) {
    const name = names[place] ?? '';
    const field = fields[name];
    if (field?.kind === 'number' && replay[place] !== 'old')
      moved[name] = drawNumber(rng, replay[place], current[place], field.most);
  }
  if (Object.keys(moved).length === 0) return old;
  return { ...old, ...moved, ...(signed && { replica: rng.pick('signer', setting.liars) }) };
}

function drawNumber(rng: Rng, shift: Shift, current: number, max: number): number {
  if (shift === 'distant') return drawDistant(rng, current, max);
  if (shift === 'earlier') return rng.whole('earlier', 0, current);
  return shift === 'next' ? current + rng.pick('ahead', [1, 1, 2, 3]) : current;
}

/** Windows are often a power of two long, so some numbers are just that far ahead. */
export function drawDistant(rng: Rng, near: number, max: number): number {
  const ahead = near + (1 << rng.whole('distant-power', 5, 12));
  const huge = Math.max(near, max - rng.whole('below-max', 0, 1_000));
  return Math.min(max, rng.pick('distant-number', [ahead, ahead, huge, max]));
}

/** A replica writes to its disk before it votes, decides or enters a view. */
function makesAct(
  { harness }: DeepSituation,
  replica: ReplicaId,
  from: ReplicaId,
  message: Message,
): boolean {
  const { host } = harness.parts;
  const input = { kind: 'message', from, message } as const;
  try {
    const { effects } = host.rehearse(replica, host.lastMemory(replica), harness.engine.state.now, input);
    return effects.some(({ kind }) => kind === 'persist' || kind === 'commit');
  } catch {
    // The message must really be sent, so that the saved run repeats the error.
    return true;
  }
}
