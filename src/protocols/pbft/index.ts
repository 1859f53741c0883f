/** PBFT: everything that other modules know about it. */
import { convictedBy, defineProtocol, requestDigest } from '../kit/index.ts';
import { progressBound } from './bound.ts';
import { modeChart, slotChart } from './charts.ts';
import { pbftClient } from './client.ts';
import { behaviours } from './lies/behaviours.ts';
import { edits } from './lies/edits.ts';
import { messages, nullDigest } from './messages.ts';
import { cluster, ownOptions } from './options.ts';
import { statusTimer } from './recovery/status.ts';
import { rules } from './rules.ts';
import { steps } from './steps.ts';
import { commitsNeeded, othersToJoin, preparesNeeded, thresholds, viewChangesNeeded } from './turn.ts';
import { evidence } from './verdicts/evidence.ts';
import { lostDisk, pbftProperties } from './verdicts.ts';
import { board } from './view/board.ts';
import { changeTeller } from './view/change-story.ts';
import { describeReplica } from './view/describe.ts';
import { glyphOf } from './view/glyph.ts';
import { waitingFor } from './view/waiting.ts';

export const pbft = defineProtocol({
  id: 'pbft',
  title: 'PBFT',
  paper: 'Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999 (signature version)',
  overview: [
    'The leader gives each request a place in the log, but it might tell each replica something different.',
    'So the replicas vote once to check that two thirds heard the same, and again to make sure that two ' +
      'thirds know it.',
    'If a request waits too long, they change the leader, and the new one must keep whatever may have ' +
      'been decided.',
  ],
  idea: [
    'n replicas execute the same requests in the same order, even if up to f = ⌊(n − 1) / 3⌋ of them ' +
      'lie. A quorum is q replicas, which is 2f + 1 if n = 3f + 1.',
    'Views are numbered, and replica v mod n leads view v. The paper calls the leader the primary.',
    'Two quorums share an honest replica, so only one request can be prepared in a slot and view.',
    'When a slot is committed, at least q − f honest replicas are prepared.',
    'Every later quorum contains one of them, so each new leader must propose that request again.',
  ],
  // A replica that has only sent PREPARE reports nothing to a new leader.
  proofGroups: { leader: { type: 'COMMIT', label: 'Prepared {value} and sent COMMIT' } },
  simplified: [
    'Each slot holds one request, so there are no batches.',
    'Messages are signed; the MAC version of 2002 with its VIEW-CHANGE-ACKs is not modelled.',
    'State transfer sends a whole state instead of a tree of pages.',
    'Read-only requests are ordered like any other request.',
    'Lost messages are resent after a STATUS, which is sent on a slow timer without jitter.',
  ],
  options: ownOptions,
  sharedLabels: { checkpointInterval: 'Slots between checkpoints', tentative: 'Execute tentatively' },
  cluster,
  messages,
  idle: { types: ['STATUS'], timers: [statusTimer] },
  rules,
  charts: { slot: slotChart, replica: modeChart },
  chartNumbers: ({ bugs = new Set(), ...config }) => ({
    prepared: preparesNeeded({ ...config, bugs }) + 1,
    committed: commitsNeeded({ ...config, bugs }),
    viewChanges: viewChangesNeeded({ ...config, bugs }),
    toJoin: othersToJoin({ ...config, bugs }),
  }),
  thresholds,
  steps,
  client: {
    ...pbftClient,
    acceptRule: (tentative) => (tentative ? 'pbft/accept-tentative' : 'pbft/accept'),
  },
  view: {
    view: (state) => state.view,
    glyph: glyphOf,
    describe: describeReplica,
    board,
    waitingFor,
    convicted: convictedBy,
    changes: changeTeller,
  },
  lies: { edits, behaviours },
  offersEveryLie: true,
  verdicts: {
    properties: pbftProperties,
    certificate: {
      phase: 'COMMIT',
      across: 'it signed the earlier value and must have reported it to the later view',
    },
    notPromisedWith: {
      'no-commit-phase': {
        certificates: 'without the commit phase, no COMMITs prove a decision',
        'pbft/commit-backed': 'without the commit phase, a replica decides before others are prepared',
      },
    },
    checkpoint: { phase: 'CHECKPOINT', mismatchRule: 'pbft/diverged' },
    lostDisk,
    valueDigest: ([command]) => (command === undefined ? nullDigest : requestDigest(command)),
    evidence,
  },
  bound: progressBound,
});
