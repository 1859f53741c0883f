/** The rules of view changes (OSDI'99 §4.4 and §4.5.2, in our own words). */
import type { RuleRow } from '../../kit/index.ts';

const change = "OSDI'99 §4.4";
const liveness = "OSDI'99 §4.5.2";

export const changeListings = {
  timer: 'when the request timer fires in view v: start-view-change(v + 1)',
  'VIEW-CHANGE': 'on VIEW-CHANGE(w, h, C, P) of i, if C proves h and every certificate in P is valid:',
  'NEW-VIEW': 'on NEW-VIEW(w, V, O) of primary(w), if V holds q valid VIEW-CHANGEs for w:',
} as const;

const valid = changeListings['VIEW-CHANGE'];
const follows = changeListings['NEW-VIEW'];
const wrongO = '  if O is not what V gives: start-view-change(w + 1)';

export const changeRules = {
  'request-timeout': {
    title: 'request timer',
    source: change,
    sentence:
      'R{self} has waited for request {timestamp} of {client}, and its timer of {timeoutMs} ms has run ' +
      'out: R{self} gives up on view {view}.',
    code: ['timer', changeListings.timer],
  },
  'new-view-timeout': {
    title: 'new-view timer',
    source: liveness,
    sentence:
      'No valid NEW-VIEW came within {timeoutMs} ms: R{self} gives up on view {view} and will wait twice ' +
      'as long for the next one.',
    code: [
      'timer',
      '  but FETCH the state instead if q CHECKPOINTs certify one that I lack',
      'when the new-view timer fires: start-view-change(v + 1), with 2T',
    ],
    bugs: {
      'timeout-fixed': [
        'PB14, second half: timeouts never grow',
        'If the timeout T is shorter than a view needs, every view ends before it decides.',
      ],
    },
  },
  'start-view-change': {
    title: 'view change',
    state: 'view change',
    source: change,
    sentence:
      'R{self} changes to view {view} and no longer votes in earlier ones. Its VIEW-CHANGE reports its ' +
      'checkpoint at slot {low} and the slots prepared above it: {slots}.',
    code: ['timer', 'start-view-change(w): view := w; active := no; broadcast VIEW-CHANGE(w, h, C, P)'],
    bugs: {
      'commits-after-leaving': [
        'PB19: a replica still votes in a view that it has left',
        'The old view can decide a request that no VIEW-CHANGE reports, so the next leader gives its slot ' +
          'to another request.',
      ],
      'empty-prepared-set': [
        'PB3: VIEW-CHANGEs do not report what was prepared',
        'The next leader learns of no decision that it has not seen itself, and gives the slot to ' +
          'another request.',
      ],
      'certificates-forgotten': [
        'PB6: a replica forgets a certificate once it has reported it',
        'If the next view fails as well, the second report no longer names what the first view decided.',
      ],
    },
  },
  'view-change': {
    title: 'VIEW-CHANGE counted',
    source: change,
    sentence:
      'R{signer} wants view {view}. VIEW-CHANGEs for it are here from {signers}, {count} in all (needed: ' +
      '{needed}).',
    code: ['VIEW-CHANGE', '  changes[i] := it'],
    refusals: {
      'VIEW-CHANGE duplicate': 'R{signer}’s VIEW-CHANGE for view {view} or a later one is here already',
      'checkpoint-unneeded': ['a checkpoint at slot 0 has no proof', valid],
      'prepared-too-small': ['P for slot {slot} needs {needed} PREPAREs, has {found}', valid],
      'prepared-repeats-signer': ['P for slot {slot} counts a follower twice', valid],
      'prepared-by-primary': ['P for slot {slot} counts a PREPARE of its leader R{primary}', valid],
      'prepared-mixed': ['a PREPARE in P for slot {slot} does not match the PRE-PREPARE', valid],
      'prepared-forged': ['a vote in P for slot {slot} is not its signer’s', valid],
      'prepared-wrong-primary': [
        'P for slot {slot}: R{primary} is the leader of view {view}, not R{found}',
        valid,
      ],
      'prepared-too-late': ['P for slot {slot} is from view {found}, not before view {target}', valid],
      'prepared-outside-window': ['P names slot {slot}, outside its own window {low} to {high}', valid],
      'prepared-slot-twice': ['P names slot {slot} twice', valid],
    },
    bugs: {
      'certificate-unchecked': [
        'PB20: a reported certificate needs no PREPAREs',
        'A liar can report a request that nobody has prepared, and the next view puts it in place of a ' +
          'decided one.',
      ],
      'checkpoint-unproved': [
        'PB8: nobody checks the proof of a VIEW-CHANGE’s checkpoint',
        'A liar claims a checkpoint that nobody has, and everything below it is forgotten.',
      ],
    },
  },
  join: {
    title: 'view change: join',
    source: liveness,
    sentence:
      '{signers} want later views. Of f + 1 = {needed} replicas at least one is honest, so R{self} joins ' +
      'the change to view {view}.',
    code: ['VIEW-CHANGE', '  if f + 1 replicas want later views: start-view-change(the smallest of these)'],
    bugs: {
      'nobody-joins': [
        'PB14: replicas ignore f + 1 VIEW-CHANGEs of others',
        'Replicas stay apart in different views, and no view ever has a quorum.',
      ],
    },
  },
  gathered: {
    title: 'view change: timer',
    source: liveness,
    sentence:
      '{count} replicas have left the earlier views (needed: {needed}): the leader of view {view} now ' +
      'has {timeoutMs} ms for its NEW-VIEW.',
    code: ['VIEW-CHANGE', '  if q replicas want w: start the new-view timer T'],
  },
  'send-new-view': {
    title: 'new view: lead',
    source: change,
    sentence:
      'R{self} is the leader of view {view} and holds VIEW-CHANGEs of {signers}. Its NEW-VIEW proposes ' +
      'again what they report as prepared, for each slot the latest. Slots: {slots}.',
    code: ['VIEW-CHANGE', '  if I am primary(w) and hold q for w: broadcast NEW-VIEW(w, V, O)'],
    bugs: {
      'lowest-view-wins': [
        'PB5: the certificate of the lowest view is proposed again',
        'A request that an earlier view gave up returns and replaces one that was decided in a later ' +
          'view.',
      ],
      'gaps-unfilled': [
        'PB7: a NEW-VIEW leaves gaps without a null request',
        'No leader ever proposes the missing slot, so the slots above it are never executed.',
      ],
    },
  },
  'new-view': {
    title: 'new view: install',
    state: 'new view',
    source: change,
    sentence:
      'R{primary}’s NEW-VIEW follows from its VIEW-CHANGEs: R{self} is in view {view}. Slots proposed ' +
      'again: {slots}.',
    code: ['NEW-VIEW', '  otherwise: install w; raise h to min-s; log O; broadcast PREPAREs for it'],
    refusals: {
      'new-view-not-primary': ['R{primary} is the leader of view {view}, not R{found}', follows],
      'new-view-too-small': ['V needs {needed} VIEW-CHANGEs, has {found}', follows],
      'new-view-repeats-signer': ['V counts a replica twice', follows],
      'new-view-mixed': ['V holds R{signer}’s VIEW-CHANGE for view {found}, not {view}', follows],
      'new-view-bad-change': ['R{signer}’s VIEW-CHANGE in V proves nothing ({fault})', follows],
      'new-view-wrong-proposals': ['its VIEW-CHANGEs demand {needed:slot}, not {found}', wrongO],
      'new-view-wrong-proposal': ['its VIEW-CHANGEs demand {expected} in slot {slot}', wrongO],
    },
    bugs: {
      'new-view-unchecked': [
        'PB4: followers do not compute O again',
        'A lying leader can propose anything in slots that were decided before.',
      ],
    },
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
