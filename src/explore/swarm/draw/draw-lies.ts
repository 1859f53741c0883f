/**
 * Draws random lies: any behaviour of the protocol with random parameters, composed lies included. A lie may
 * have no effect, not fit the message, or be refused by its receivers. Safety must hold anyway.
 */
import type { ComposedLie, LieEdits, LieParameter, LieVersion } from '../../../core/kernel/lie.ts';
import type { KnownProtocol, ScenarioCommand } from '../../../core/scenario/types.ts';
import type { Rng } from './rng.ts';

export interface LieSetting {
  readonly replica: number;
  readonly replicas: number;
  readonly clients: number;
  readonly known: KnownProtocol;
  /** Latest time at which the replica begins to lie, in ms. */
  readonly calmMs: number;
}

/**
 * Puppets and bribed replicas lie only by commands, and a race needs a payment that only the liar receives.
 * Random scenarios have no such commands.
 */
const notDrawn = new Set(['honest', 'puppet', 'bribed', 'race']);

/** Makes one replica lie. Null if the protocol has no lies. */
export function drawLie(rng: Rng, setting: LieSetting): ScenarioCommand | null {
  const { known, replica, calmMs } = setting;
  const lies = known.behaviours.filter((name) => !notDrawn.has(name));
  const as = lies[rng.whole('lie', 0, lies.length - 1)];
  if (as === undefined) return null;
  const atMs = rng.chance('lies-at-once', 0.5) ? 0 : rng.whole('lies-from', 0, calmMs);
  return { atMs, do: 'behave', replica, as, ...drawParameters(rng, known.lies?.[as] ?? {}, setting) };
}

/**
 * All members deceive the same two groups of honest replicas with the same behaviour. In half of the runs,
 * the links between the groups are also cut for a while.
 */
export function drawCollusion(
  rng: Rng,
  members: readonly number[],
  { replicas, known, calmMs }: Pick<LieSetting, 'replicas' | 'known' | 'calmMs'>,
): readonly ScenarioCommand[] {
  const means = ['collude', 'equivocate', 'twin'].filter((name) => known.behaviours.includes(name));
  const as = rng.pick('collusion', means);
  const others = rng.shuffled('sides', replicas).filter((other) => !members.includes(other));
  const cut = Math.ceil(others.length / 2);
  const sides = { a: others.slice(0, cut), b: others.slice(cut) };
  const lies = members.map((replica): ScenarioCommand => {
    const fellows = as === 'collude' ? { with: members.filter((other) => other !== replica) } : {};
    return { atMs: 0, do: 'behave', replica, as, ...fellows, ...sides };
  });
  if (!rng.chance('sides-apart', 0.5)) return lies;
  const mendMs = rng.whole('sides-meet', 500, calmMs);
  return [...lies, ...sides.a.flatMap((a) => sides.b.flatMap((b) => apart(a, b, mendMs)))];
}

function apart(a: number, b: number, mendMs: number): readonly ScenarioCommand[] {
  const ways = [
    { from: a, to: b },
    { from: b, to: a },
  ] as const;
  return ways.flatMap((way): readonly ScenarioCommand[] => [
    { atMs: 0, do: 'cut', ...way },
    { atMs: mendMs, do: 'mend', ...way },
  ]);
}

type Parameters = Readonly<Record<string, unknown>>;

function drawParameters(
  rng: Rng,
  declared: Readonly<Record<string, LieParameter>>,
  setting: LieSetting,
): Parameters {
  const sides = drawSides(rng, declared, setting);
  const drawn = Object.entries(declared)
    .filter(([, { inFilesOnly }]) => !inFilesOnly)
    .filter(([, { kind, optional }]) => kind !== 'side' && !(optional && rng.chance('lie-leaves-out', 0.5)))
    .map(([name, parameter]) => [name, drawValue(rng, parameter, setting)] as const);
  return { ...Object.fromEntries(drawn), ...sides };
}

/** Every other replica is on one of the two sides. */
function drawSides(
  rng: Rng,
  declared: Readonly<Record<string, LieParameter>>,
  { replica, replicas }: LieSetting,
): Parameters {
  const [a, b] = Object.keys(declared).filter((name) => declared[name]?.kind === 'side');
  if (a === undefined || b === undefined) return {};
  const others = rng.shuffled('sides', replicas).filter((other) => other !== replica);
  const cut = rng.whole('sides-cut', 1, others.length - 1);
  return { [a]: others.slice(0, cut), [b]: others.slice(cut) };
}

function drawValue(rng: Rng, parameter: LieParameter, setting: LieSetting): unknown {
  switch (parameter.kind) {
    case 'replicas':
    case 'side':
      return rng.some('lie-replicas', otherReplicas(setting));
    case 'types':
      return rng.some('lie-types', messageTypes(setting)).slice(0, 3);
    case 'client':
      return `c${rng.whole('lie-client', 0, setting.clients - 1)}`;
    case 'count': {
      const max = rng.chance('lie-small', 0.7) ? Math.min(parameter.most, 8) : parameter.most;
      return rng.whole('lie-count', parameter.least, max);
    }
    case 'ms':
      return rng.whole('lie-ms', Math.ceil(parameter.least), Math.min(parameter.most, 2_000));
    case 'choice':
      return rng.pick('lie-choice', parameter.choices);
    case 'lies':
      return Array.from({ length: rng.whole('lies', 1, 3) }, () => drawComposed(rng, setting));
  }
}

function otherReplicas({ replica, replicas }: LieSetting): readonly number[] {
  return Array.from({ length: replicas }, (_, id) => id).filter((id) => id !== replica);
}

/** Includes messages that clients sign. A liar cannot edit those, but it can withhold them. */
export function messageTypes({ known }: Pick<LieSetting, 'known'>): readonly string[] {
  const types = (known.types ?? []).filter((type) => !known.typesOfReads?.includes(type));
  return types.length === 0 ? ['REPLY'] : types;
}

function drawComposed(rng: Rng, setting: LieSetting): ComposedLie {
  const order = rng.shuffled('lie-to', setting.replicas).filter((id) => id !== setting.replica);
  const [first, second, third] = [0, 1, 2].map((k) => rng.whole(`lie-part-${k}`, 0, order.length));
  const cuts = [first ?? 0, second ?? 0, third ?? 0].sort((a, b) => a - b);
  const [low = 0, middle = 0, high = 0] = cuts;
  const versions: readonly LieVersion[] = [
    { to: order.slice(0, low), edits: rng.pick('lie-edits', edits) },
    { to: order.slice(low, middle), edits: rng.pick('lie-edits', edits) },
  ];
  return {
    type: rng.pick('lie-type', messageTypes(setting)),
    times: rng.whole('lie-times', 1, 40),
    versions,
    nothing: order.slice(middle, high),
  };
}

/** Each edit fits some type of message. If it does not fit, the honest message is sent. */
const edits: readonly LieEdits[] = [
  { digest: 'other' },
  { digest: 'other' },
  { digest: 'invented' },
  { digest: 'null' },
  { request: 'other' },
  { request: null },
  { view: '+1' },
  { view: '-1' },
  { view: '+3' },
  { slot: '+1' },
  { slot: '-1' },
  { slot: '+4' },
  { view: '+1', digest: 'other' },
  { prepared: [] },
  { checkpoints: [] },
  { stableSlot: '+4' },
  { stableSlot: '-2' },
  { stableSlot: 0, checkpoints: [] },
  { proposals: [] },
  { changes: [] },
  { commits: [] },
  { result: 'invented' },
  { tentative: true },
  { timestamp: '+1' },
  { active: false },
  { active: true, view: '+1' },
  { executedSlot: '+5' },
  { executedSlot: 0, stableSlot: 0 },
  { slots: [] },
  { replies: [] },
  { what: 'state' },
  { epoch: '+1' },
  { epoch: '-1' },
  { parent: 'other' },
  { parent: 'genesis' },
  { payload: [] },
  { votes: [] },
  { tip: 'invented', length: '+3' },
  {},
];
