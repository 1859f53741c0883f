/** The questions that the runs of PBFT answer, in the words of Castro and Liskov. */
import type { Questions } from '../../../core/scenario/questions.ts';

const NEW_VIEW = { on: 'pbft/send-new-view' };

const faults: Questions = {
  'first-light': {
    questions: ['How does the normal case work?', 'What happens in pre-prepare, prepare and commit?'],
    answer:
      'The leader proposes a slot for the request in a PRE-PREPARE. With PREPAREs, the replicas check that ' +
      'a quorum heard the same. With COMMITs, they make sure that a later leader will learn of it. Then ' +
      'they execute the request and reply.',
    moment: { on: 'decided' },
  },
  'fault-free': {
    questions: [
      'When may a replica discard its log?',
      'How do checkpoints and garbage collection work in the normal case?',
    ],
    answer:
      'After every fourth slot here, each replica signs its state in a CHECKPOINT. Once a quorum has ' +
      'signed the same state, the checkpoint is stable, and a replica may delete all messages up to it.',
    moment: { on: 'pbft/stable' },
  },
  'primary-crash': {
    questions: ['What happens when the primary crashes?', 'How does a view change work?'],
    moment: NEW_VIEW,
  },
  'two-primaries-crash': {
    questions: ['What if the primary of the new view is faulty too?'],
    moment: { on: 'pbft/new-view-timeout' },
  },
  'silent-backup': {
    questions: [
      'What if a backup fails or does not respond?',
      'Why does a quorum not wait for all replicas?',
    ],
    moment: { on: 'pbft/prepared' },
  },
  'corrupted-state': {
    questions: ['How does a replica find out that its state is corrupt?'],
    moment: { on: 'pbft/diverged' },
  },
  'partition-2-2': {
    questions: [
      'What if a network partition leaves no side with a quorum?',
      'Do the replicas recover after a temporary failure of the network?',
    ],
    moment: { on: 'pbft/request-timeout' },
    secondMoment: { on: 'pbft/status' },
  },
  'partition-3-1': {
    questions: [
      'What if one replica is cut off from the others?',
      'What if only one backup times out and starts a view change?',
    ],
    moment: { on: 'pbft/request-timeout' },
  },
  'lossy-network': {
    questions: [
      'What if messages are lost or duplicated?',
      'Is a request executed twice if the client retransmits it?',
    ],
  },
  'long-crash': {
    questions: [
      'How does a replica that has fallen behind and missed a checkpoint catch up?',
      'How does state transfer work?',
    ],
    moment: { on: 'pbft/restored' },
  },
  'pbft-gap': {
    questions: [
      'What if one of three concurrent requests is lost, a later one commits, and the primary dies?',
    ],
    moment: NEW_VIEW,
  },
  'lost-disk': {
    questions: ['What if a replica restarts without its log?'],
    moment: { on: 'recover' },
  },
};

const lies: Questions = {
  'equivocating-primary': {
    questions: [
      'What if the primary sends different requests to different backups?',
      'Can equivocation make two requests commit with the same sequence number?',
    ],
    moment: { on: 'pbft/prepared' },
  },
  'paid-twice': {
    questions: ['Can two faulty replicas out of four cause a double spend?'],
  },
  'proving-ground': {
    questions: ['How does agreement on an order prevent a double spend?'],
    moment: { on: 'decided', nth: 2 },
  },
  'hidden-liar': {
    questions: ['Can the correct replicas find out which replica is faulty?'],
  },
  'lie-silent-primary': {
    questions: ['What if the primary never sends a pre-prepare?', 'How do backups detect a faulty primary?'],
    moment: NEW_VIEW,
    secondMoment: { on: 'pbft/request' },
  },
  'lie-drop-client': {
    questions: ['What if the primary ignores the request of a client?', 'Can the primary censor a client?'],
    moment: NEW_VIEW,
  },
  'lie-equivocate-1-2': {
    questions: ['What becomes of the one backup that got a different pre-prepare?'],
    moment: { on: 'decided' },
  },
  'lie-pp-to-some': {
    questions: ['What if a backup gets prepares and commits, but no pre-prepare?'],
    answer:
      'R0 sends its proposals only to R1 and R2, which is enough for a quorum. R3 cannot execute a request ' +
      'that it never saw, so it falls behind. It catches up with a signed checkpoint and quorums of COMMITs.',
    moment: { on: 'pbft/restored' },
  },
  'lie-sequence-jump': {
    questions: [
      'What if the primary picks a very large sequence number?',
      'What are the low and high water marks for?',
    ],
    answer:
      'The water marks limit the slots to a window after the last stable checkpoint. Every follower ' +
      'refuses a proposal beyond it, or a liar could fill its memory. Nothing is ordered, so the timers ' +
      'run out and R1 takes over.',
    moment: { on: 'refused' },
  },
  'lie-sequence-gap': {
    questions: ['What if the primary skips a sequence number?'],
    moment: NEW_VIEW,
  },
  'lie-hidden-certificate': {
    questions: [
      'What if a faulty replica hides a prepared request in a view change?',
      'Why does a committed request survive a view change?',
    ],
    moment: NEW_VIEW,
  },
  'lie-forged-certificate': {
    questions: ['Can a faulty replica forge a prepared certificate in its view-change message?'],
    moment: NEW_VIEW,
  },
  'lie-wrong-o': {
    questions: ['What if the new primary puts a wrong set O into its new-view message?'],
    moment: { on: 'refused' },
  },
  'lie-small-v': {
    questions: ['Why must a new-view message contain 2f + 1 view-change messages?'],
    moment: { on: 'refused' },
  },
  'lie-spam': {
    questions: ['Can faulty replicas force a view change?'],
    moment: { on: 'decided' },
  },
  'lie-garbage-replies': {
    questions: ['What if faulty replicas send the client a wrong result?'],
  },
  'lie-slow-primary': {
    questions: ['Can a faulty primary slow the system down without being replaced?'],
    moment: { on: 'answered' },
  },
  'lie-twin': {
    questions: ['Does a faulty replica get more votes by running twice with one key?'],
    moment: { on: 'decided' },
  },
  'fork-two-colluders': {
    questions: ['What if more than f replicas are faulty?', 'Can four replicas tolerate two that collude?'],
  },
};

const changedRules: Questions = {
  'bug-short-prepare-quorum': {
    questions: ['Why does a replica need 2f matching prepare messages?'],
  },
  'bug-short-commit-quorum': {
    questions: ['Why does a replica need 2f + 1 commit messages?', 'What if f + 1 commits were enough?'],
  },
  'bug-empty-prepared-set': {
    questions: ['Why does a view-change message carry the set P of prepared requests?'],
  },
  'bug-new-view-unchecked': {
    questions: ['Why must the backups verify the new-view message?'],
  },
  'bug-lowest-view-wins': {
    questions: ['Why does the new primary choose the request that prepared in the highest view?'],
  },
  'bug-certificates-forgotten': {
    questions: ['Why must a replica keep its prepared certificates through several view changes?'],
  },
  'bug-gaps-unfilled': {
    questions: ['Why does the new primary fill gaps with null requests?'],
    moment: NEW_VIEW,
  },
  'bug-checkpoint-unproved': {
    questions: ['Why must a view-change message prove its stable checkpoint?'],
  },
  'bug-first-reply-taken': {
    questions: ['Why does the client wait for f + 1 matching replies?'],
    answer:
      'Up to f replicas may lie, so only f + 1 matching replies are sure to include an honest one. Here a ' +
      'client believes the first reply, and that comes from the liar R0.',
  },
  'bug-weak-tentative-quorum': {
    questions: ['Why does the client need 2f + 1 replies with tentative execution?'],
  },
  'bug-primary-prepares': {
    questions: ['Why does the primary not send a prepare message?'],
    answer:
      'Its PRE-PREPARE already is its vote. If its PREPARE counts too, as it does here, a lying leader has ' +
      'two votes. It then needs only one honest replica for each quorum, so two requests are prepared in ' +
      'one slot.',
  },
  'bug-duplicates-counted': {
    questions: ['Why must the prepare messages come from different backups?'],
  },
  'bug-executed-again': {
    questions: ['Why must a replica not execute a request again after a view change?'],
  },
  'bug-nobody-joins': {
    questions: ['Why does a replica join a view change after f + 1 view-change messages?'],
  },
  'bug-timeout-fixed': {
    questions: ['Why does the timeout double with each view change?', 'What if the timeout is too short?'],
    moment: { on: 'pbft/request-timeout' },
  },
  'bug-stable-alone': {
    questions: ['Why does a stable checkpoint need 2f + 1 checkpoint messages?'],
    moment: { on: 'refused' },
  },
  'bug-classic-quorum': {
    questions: ['Is a quorum of 2f + 1 enough with more than 3f + 1 replicas?'],
  },
  'bug-no-commit-phase': {
    questions: [
      'Why is the commit phase needed?',
      'What if a replica executes a request once it is prepared?',
    ],
    answer:
      'A replica may be the only one that is prepared, and then the next leader need not hear of its ' +
      'request. Here R0 executes such a request and is cut off, so the new leader gives the slot to ' +
      'another one. COMMITs prove that a quorum is prepared.',
  },
  'bug-no-pre-prepare': {
    questions: [
      'Why is the pre-prepare phase needed?',
      'What if there is no primary to assign the sequence numbers?',
    ],
    moment: { on: 'pbft/prepare' },
  },
  'bug-commits-after-leaving': {
    questions: ['Why does a replica stop accepting messages once it has sent a view-change message?'],
  },
  'bug-certificate-unchecked': {
    questions: ['Why must a view-change message include the prepare messages as proof?'],
  },
  'anyone-proposes': {
    questions: ['Why does a backup accept a pre-prepare only from the primary?'],
  },
  'no-new-view-timer': {
    questions: ['Why does a replica start a timer while it waits for the new-view message?'],
  },
  'old-reports': {
    questions: ['Why must the view-change messages in a new-view message be for the same view?'],
  },
  'votes-twice': {
    questions: ['Why may a backup accept only one pre-prepare for each view and sequence number?'],
  },
};

export const questions: Questions = { ...faults, ...lies, ...changedRules };
