/** Which rule takes which input. README.md leads from each part of Figure 2 to its file. */
import {
  type Applied,
  type Done,
  runActions,
  type Stable,
  type Steps,
  type TimerName,
} from '../kit/index.ts';
import { advanceLastApplied, applyNextEntry } from './all-servers.ts';
import { onAppendEntries } from './append-entries.ts';
import { countVotes, onVote } from './candidate.ts';
import { fireRole, signalRole } from './charts.ts';
import { forwardWaiting, onRequest, respondToClient } from './clients.ts';
import { readDisk } from './disk.ts';
import { campaign } from './follower.ts';
import { advanceCommitIndex, appendCommands, heartbeat, onAppended } from './leader.ts';
import { resumeChanges } from './members.ts';
import type { RaftMessage } from './messages.ts';
import { onRequestVote } from './request-vote.ts';
import { onInstallSnapshot, resetStateMachine, takeSnapshotIfDue } from './snapshots.ts';
import { initialState, type RaftState, type Recheck, type Turn } from './state.ts';
import { stepsDownUnheard } from './thesis/check-quorum.ts';
import { countPreVotes, onPreVote, onRequestPreVote } from './thesis/pre-vote.ts';
import { answerReads, onConfirm, onConfirmed, runReads } from './thesis/reads.ts';
import { mayLead, retire, retireIfRemoved } from './thesis/removal.ts';

/** The rules that wait for a condition. Each runs after the handler that named it with `recheck`. */
const conditions: Readonly<Record<Recheck, (turn: Turn) => unknown>> = {
  'pre-votes': countPreVotes,
  votes: countVotes,
  append: appendCommands,
  commit: advanceCommitIndex,
  apply: applyNextEntry,
  reads: runReads,
  forward: forwardWaiting,
};

export const steps: Steps<RaftMessage, RaftState, Recheck> = {
  init: () => initialState,
  start,
  receive: {
    REQUEST: onRequest,
    'REQUEST-VOTE': (turn, message, from) =>
      message.trial ? onRequestPreVote(turn, message, from) : onRequestVote(turn, message, from),
    VOTE: (turn, message, from) =>
      message.trial ? onPreVote(turn, message, from) : onVote(turn, message, from),
    'APPEND-ENTRIES': onAppendEntries,
    HEARTBEAT: onAppendEntries,
    APPENDED: onAppended,
    'HEARTBEAT-REPLY': onAppended,
    'INSTALL-SNAPSHOT': onInstallSnapshot,
    CONFIRM: onConfirm,
    CONFIRMED: onConfirmed,
  },
  fire,
  applied: onApplied,
  recover,
  look: (turn, what) => void conditions[what](turn),
};

/** Figure 4: a server starts as a follower. The signal starts its election timer. */
function start(turn: Turn): Done {
  signalRole(turn, 'heard');
}

function recover(turn: Turn, stable: Stable): Done {
  turn.state = readDisk(stable);
  start(turn);
  if (turn.state.saved !== null) resetStateMachine(turn, turn.state.saved);
}

/** A timer has run out. The chart moves, and names what to do. A removed server does not campaign. */
function fire(turn: Turn, timer: TimerName): Done {
  if (!mayLead(turn)) return retire(turn);
  runActions(turn, fireRole(turn, timer), {
    campaign,
    heartbeat() {
      if (!stepsDownUnheard(turn)) heartbeat(turn);
    },
  });
}

/** The state machine has applied an entry, loaded a snapshot, or run reads. */
function onApplied(turn: Turn, answer: Applied): Done {
  if (answer.cause === 'execute') return answerReads(turn, answer);
  advanceLastApplied(turn, answer);
  if (answer.cause === 'restore') return;
  resumeChanges(turn);
  respondToClient(turn, answer);
  retireIfRemoved(turn);
  takeSnapshotIfDue(turn, answer);
}
