/** What PBFT needs of its thresholds. The first two conditions are the assumptions of its model. */
import {
  type Amount,
  type Argument,
  backing,
  type Condition,
  type ConditionSetting,
  createAmount,
  explainCrashes,
  requireHonestMember,
  requireOverlap,
  requireProgress,
  type Wait,
} from '../../core/proof/conditions.ts';
import { arrangeAbsent, type Seat } from '../../core/proof/groups.ts';
import { byzantineCluster } from '../kit/index.ts';
import { tentativeNeeded } from './client.ts';
import { configuredQuorum } from './options.ts';

const units = {
  prepareQuorum: ['vote'],
  commitQuorum: ['COMMIT'],
  viewChangeQuorum: ['VIEW-CHANGE'],
  joinThreshold: ['call to join', 'calls to join'],
  replyThreshold: ['reply', 'replies'],
  checkpointQuorum: ['CHECKPOINT'],
} as const;

export const argument: Argument<keyof typeof units> = {
  units,
  listConditions(amounts, setting) {
    const { prepareQuorum, commitQuorum, viewChangeQuorum } = amounts;
    const { joinThreshold, replyThreshold, checkpointQuorum } = amounts;
    const { replicas, options, liars = setting.faults } = setting;
    // A larger quorum lowers the run's f, which would hide its cost. So progress counts the paper's crashes.
    // A smaller one promises to survive more, and the verdicts hold the run to that.
    const paperQuorum = byzantineCluster.quorum(replicas, byzantineCluster.faultsOf(replicas));
    const crashes = replicas - Math.min(paperQuorum, configuredQuorum(setting));
    const silent = Math.max(liars, crashes);
    const waits: readonly Wait[] = [
      [prepareQuorum, 'To become prepared, a replica'],
      [commitQuorum, 'A decision'],
      [replyThreshold, 'The client'],
      [viewChangeQuorum, 'To replace a crashed leader, the next one'],
      [checkpointQuorum, 'To make room in its log, a replica'],
    ];
    const survives = requireOverlap(replicas, liars, {
      id: 'decision-survives',
      sentence: 'A decided value reaches every later leader.',
      because: 'A decision survives if an honest replica that sent COMMIT also reports to the next leader.',
      first: backing(commitQuorum, 'A'),
      second: viewChangeQuorum,
      risk: 'fork',
      basis: 'proved',
    });
    const hasOwnCheckpoints = Boolean(options.own?.checkpointQuorum || options.own?.quorum);
    return [
      requireOneValue(prepareQuorum, commitQuorum, setting, survives.holds),
      survives,
      ...(hasOwnCheckpoints ? [requireHonestCheckpoint(checkpointQuorum, replicas, liars)] : []),
      requireHonestMember(replicas, liars, {
        id: 'honest-reply',
        sentence: 'The client hears from an honest replica.',
        because: 'Whoever sends enough equal replies convinces the client.',
        group: { ...replyThreshold, label: `the client believes ${replyThreshold.label}` },
        risk: 'deceived-client',
        basis: 'unproved',
      }),
      ...(options.tentative ? [requireTentativeKept(viewChangeQuorum, setting, liars)] : []),
      requireProgress(setting, silent, waits),
      // If only liars fall silent, the honest signer of a checkpoint remains.
      ...(hasOwnCheckpoints && silent > liars ? [requireStateKept(checkpointQuorum, setting, silent)] : []),
      requireHonestMember(replicas, liars, {
        id: 'honest-join',
        sentence: 'Liars cannot force a view change.',
        because: 'Whoever sends enough VIEW-CHANGEs makes the others join in, and leave even a good leader.',
        group: joinThreshold,
        risk: 'forced-view-change',
        basis: 'unproved',
      }),
      requireJoining(joinThreshold, setting, silent),
    ];
  },
};

/**
 * Either a view prepares only one value, or else the COMMITs for one leave too few votes for another.
 * @param survives whether the rest of the argument holds, without which the second way would not help
 */
function requireOneValue(
  votes: Amount,
  commits: Amount,
  { replicas, faults, liars = faults }: ConditionSetting,
  survives: boolean,
): Condition {
  const onePrepared = requireOverlap(replicas, liars, {
    id: 'one-prepared',
    sentence: 'Only one value is prepared in a view.',
    because: 'An honest replica votes for only one value in a view, but a liar can vote for both.',
    first: backing(votes, 'A'),
    second: backing(votes, 'B'),
    risk: 'fork',
    basis: 'proved',
  });
  const oneDecided = requireOverlap(replicas, liars, {
    id: 'one-decided',
    sentence: 'A decided value has no rival in its view.',
    because:
      'Two values can now be prepared in one view, but the larger commit quorum still prevents a fork. ' +
      'An honest replica sends COMMIT only for the one value that it has voted for.',
    first: backing(commits, 'A'),
    second: backing(votes, 'B'),
    risk: 'fork',
    basis: 'proved',
  });
  const isSaved = !onePrepared.holds && oneDecided.holds && survives;
  return isSaved ? { ...oneDecided, waives: 'pbft/prepared-unique' } : onePrepared;
}

function requireHonestCheckpoint(checkpoints: Amount, replicas: number, liars: number): Condition {
  const condition = requireHonestMember(replicas, liars, {
    id: 'honest-checkpoint',
    sentence: 'An honest replica confirms each checkpoint.',
    because: 'Whoever signs enough CHECKPOINTs makes the others adopt a state, and delete their logs.',
    group: checkpoints,
    risk: 'fork',
    basis: 'unproved',
  });
  // The option `quorum` sets this number too.
  return { ...condition, thresholds: ['quorum', ...condition.thresholds] };
}

/** A replica that waits for the state of a checkpoint does not change views, so a signer must remain. */
function requireStateKept(checkpoints: Amount, setting: ConditionSetting, crashes: number): Condition {
  const { replicas } = setting;
  const left = Math.min(checkpoints.size, replicas) - crashes;
  const holds = left > 0;
  const seats = Array.from({ length: replicas }, (_, place): Seat => (place < crashes ? 'down' : 'honest'));
  const focus = holds
    ? { from: crashes, count: left, label: `${left} can send the state` }
    : { from: 0, count: checkpoints.size, label: 'nobody can send the state' };
  return {
    id: 'checkpoint-kept',
    sentence: 'The state of a checkpoint survives crashes.',
    holds,
    inequality: `${checkpoints.size} ${holds ? '>' : '≤'} ${crashes}`,
    reason:
      'A replica that is behind a checkpoint waits for its state, which perhaps only the signers have. ' +
      (holds ? 'One of them always remains.' : 'Now all of them may crash.') +
      explainCrashes(setting, crashes),
    thresholds: ['quorum', checkpoints.name],
    risk: 'stall',
    basis: 'unproved',
    groups: { seats, first: checkpoints, focus },
  };
}

function requireTentativeKept(viewChanges: Amount, setting: ConditionSetting, liars: number): Condition {
  const replies = createAmount(
    'commitQuorum',
    tentativeNeeded(setting),
    'tentative reply',
    'tentative replies',
  );
  return requireOverlap(setting.replicas, liars, {
    id: 'tentative-survives',
    sentence: 'An accepted tentative result is never undone.',
    because: 'A tentative result survives if an honest replica that sent it also reports to the next leader.',
    first: backing(replies, 'A'),
    second: viewChanges,
    risk: 'deceived-client',
    basis: 'unproved',
  });
}

/** A leader can serve f honest replicas, which are too few for the client, and whose timers then stop. */
function requireJoining(calls: Amount, setting: ConditionSetting, silent: number): Condition {
  const { replicas, liars = setting.faults } = setting;
  // Only the calls of others count, so even without liars the replica that should join is missing.
  const served = replicas > 1 ? Math.max(1, liars) : 0;
  // A liar could do no worse than keep quiet, so a crash is enough.
  const absent = [...Array<Seat>(served).fill('A'), ...Array<Seat>(silent).fill('down')];
  const calling = Math.max(0, replicas - absent.length);
  const holds = calls.size <= calling;
  const needed = { ...calls, label: `${calls.label} needed` };
  return {
    id: 'join-reached',
    sentence: 'The others can make a replica change views.',
    holds,
    inequality: `${calls.size} ${holds ? '≤' : '>'} ${replicas} − ${absent.length}`,
    reason:
      'A replica that has proposed or executed A may see no reason to leave' +
      `${silent > 0 ? ', and a crashed one keeps quiet' : ''}. ` +
      `The rest ${holds ? 'are enough' : 'may now be too few'} to make it join their view change.` +
      explainCrashes(setting, silent),
    thresholds: [calls.name],
    risk: 'stall',
    basis: 'unproved',
    groups: arrangeAbsent(replicas, absent, needed, `${holds ? '' : 'only '}${calling} will call`),
  };
}
