/** Checks a drawn wait: who has voted, who is missing, and what has become of each missing message. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { MissingMessage, Wait } from '../../../src/session/frames/reason.ts';
import type { Claims } from '../explanations/oracle.ts';
import { World } from '../explanations/world.ts';
import { fixtures } from '../fixtures.ts';
import type { Delivery } from './captions.ts';
import { type Fate, listFates } from './fates.ts';
import { hueOf, type Step } from './steps.ts';
import { hasVoted, readLabel, type Wanted, weigh } from './votes.ts';

export function judgeWait(wait: Wait, replica: ReplicaId, delivery: Delivery): Claims {
  const { run, frame, knowledge } = delivery;
  const { voters, missing, needed } = wait;
  const last = delivery.past.findLast((step) => step.replica === replica);
  const named = [...voters, ...missing.map(({ from }) => from)];
  const members = frame.replicas.filter(({ id }) => weigh(wait, [id]) > 0);
  const isOneMessage = needed === 1 && voters.length === 0;
  const world = new World(run.frame(0).cuts);
  for (const event of run.recording.slice(0, frame.cursor)) world.observe(event);
  if (!frame.replicas[replica].waiting) {
    const [entry] = missing;
    const fates = listFates(run, frame.cursor, entry.from, replica).filter(({ type }) => type === wait.label);
    const isMissing = isCause(
      entry.cause === 'unsent' ? { ...entry, cause: 'withheld' } : entry,
      replica,
      wait,
      fates,
      world,
    );
    return { 'an idle replica lacks only a proposal': hueOf(run, wait.label) === 'proposal' && isMissing };
  }
  const { subject } = frame.replicas[replica].waiting;
  const awaited = { ...wait, label: `${wait.label} of ${Object.entries(subject).flat().join(' ')}` };
  const causes = missing
    .filter(({ cause }) => cause !== undefined)
    .map((entry) => ({ ...entry, fates: listAwaited(readLabel(awaited, last), entry.from, last, delivery) }));
  const claims = {
    'a wait is below its threshold': weigh(wait, voters) < needed,
    'the voters of a wait have voted': voters.every((voter) => hasVoted(voter, awaited, last, knowledge)),
    'each member has voted or is missing':
      new Set(named).size === named.length && (isOneMessage || members.every(({ id }) => named.includes(id))),
  };
  for (const { fates, ...entry } of causes) {
    const claim = `a missing message is ${entry.cause}`;
    claims[claim] = (claims[claim] ?? true) && isCause(entry, replica, wait, fates, world);
  }
  return claims;
}

/** The messages that are for the awaited place, or that would count as the awaited vote. */
function listAwaited(wanted: Wanted, from: ReplicaId, step: Step, { run, frame }: Delivery): readonly Fate[] {
  const { id, viewWord = 'view' } = run.assembly.manifest;
  const { waiting, glyph } = frame.replicas[step.replica];
  const { slot, [viewWord]: view = glyph.view } = waiting.subject;
  const isInPlace = (fate: Fate) =>
    (fate.view ?? view) === view && (slot === undefined || (fate.slot ?? slot) === slot);
  const wouldCount = (fate: Fate) =>
    fixtures[id].narration.countsAs?.({ ...fate, message: fate.envelope.message }, wanted, step);
  return listFates(run, frame.cursor, from, step.replica).filter(
    (fate) => fate.type === wanted.type && (isInPlace(fate) || wouldCount(fate)),
  );
}

function isCause(
  { from, cause }: MissingMessage,
  to: ReplicaId,
  wait: Wait,
  fates: readonly Fate[],
  world: World,
) {
  const has = (...states: readonly Fate['state'][]) => fates.some(({ state }) => states.includes(state));
  switch (cause) {
    case 'crashed':
    case 'paused':
      return world.status.get(from) === cause;
    case 'cut':
      return world.isCut(from, to);
    case 'lost':
      return has('lost') || (has('cut') && !world.isCut(from, to));
    case 'withheld':
      return has('withheld') || (world.lies.get(from) ?? 'honest') !== 'honest';
    case 'delayed':
      return fates.some(({ state, isDelayed }) => state === 'in-flight' && isDelayed);
    case 'other':
      return fates.some(({ digest, hollow }) => hollow || (digest !== null && digest !== wait.value));
    case 'uncounted':
      return has('arrived', 'missed');
    case 'unsent':
      return fates.length === 0;
    default:
      return has(cause);
  }
}
