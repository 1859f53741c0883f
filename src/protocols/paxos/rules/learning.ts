/** The rules by which replicas and clients learn what is chosen. */
import type { RuleRow } from '../../kit/index.ts';

const paper = 'Lamport 2001';
const section = 'Learning the result';

/** The paper never deletes a slot. */
const source = 'Chandra, Griesemer and Redstone 2007, §5.5';

export const learningRules = {
  chosen: {
    title: 'chosen',
    source: `${paper}, §2.3`,
    state: 'learned',
    line: {
      section,
      when: 'I have {acceptances} ACCEPTEDs for a slot in my ballot, counting my own',
      action: 'I know that its value is chosen, and tell the others with DECIDE.',
      waitsFor: ['ACCEPTED'],
    },
    sentence: 'R{self} learns that slot {slot} is chosen: {voters} accepted, and it needs {needed}.',
    caption: {
      kind: 'decision',
      says: '{who} {learns|learn} that a quorum has chosen {value}.',
      why: '{voters} accepted the proposal.',
      cases: {
        short: { kind: 'decision', says: '{who} {decides|decide} {value} with one acceptance too few.' },
      },
    },
    bugs: {
      'short-accept-quorum': {
        title: 'PX14: one acceptance fewer',
        drops: 'A value is chosen only when a full quorum has accepted it.',
        instead: 'It takes one acceptance fewer to decide.',
        why: 'So few acceptors hold a decided value that the next leader’s quorum may include none of them.',
      },
    },
  },
  learn: {
    title: 'learn',
    source: `${paper}, §2.3`,
    state: 'learned',
    line: {
      section,
      when: 'I learn that a value is chosen',
      action: 'I execute it after all earlier slots. If I lead, I reply to the client.',
      waitsFor: ['DECIDE'],
    },
    sentence: 'R{self} learns from R{from} that {value:value} is chosen for slot {slot}.',
    caption: {
      kind: 'decision',
      says: '{who} {executes|execute} {value}.',
      why: 'R{from} has reported what was chosen.',
      whyMisled: 'The liar says that a quorum has chosen its value, and learners believe that without proof.',
    },
  },
  executed: {
    title: 'executed',
    source: `${paper}, §3`,
    state: 'executed',
    line: 'learn',
    sentence: 'R{self} executes slot {slot}.',
  },
  'first-reply': {
    title: 'client: accept',
    appliedBy: 'firstReply',
    source: `${paper}, §3`,
    line: { when: 'I am a client and the first reply arrives', action: 'I believe it.' },
    sentence: 'A client accepts the first reply: replicas crash, but they do not lie.',
  },
  'catch-up': {
    title: 'catch up',
    source: 'our own rule, because the paper has no heartbeats',
    line: {
      when: 'a replica sees from my heartbeat that it is behind, and sends FETCH',
      action: 'I send it the chosen values that it lacks.',
    },
    sentence: 'R{self} tells R{from} what is chosen from slot {slot} on.',
  },
  snapshot: {
    title: 'snapshot',
    source,
    line: {
      action:
        'I regularly replace old slots with a snapshot of my state. A replica that asks about a ' +
        'deleted slot gets the snapshot instead, and takes that state.',
    },
    sentence: 'R{self} keeps the state after slot {slot}, and deletes the slots before its last snapshot.',
    caption: {
      kind: 'checkpoint',
      says: '{who} {takes|take} a snapshot of the state after slot {slot}.',
      why: 'A snapshot replaces old slots, so the log does not grow for ever.',
    },
    refusals: {
      deleted: 'slot {slot} is chosen and deleted here, so this replica answers with its state',
      'too-far': 'slot {slot} lies too far ahead',
    },
  },
  install: {
    title: 'install snapshot',
    source,
    line: 'snapshot',
    sentence: 'R{self} lacks slots that R{from} has deleted, and takes the state after slot {slot}.',
    caption: {
      kind: 'restored',
      says: '{who} {catches|catch} up by installing the snapshot of slot {slot} from R{from}.',
      why: 'R{from} has deleted the missing slots, so it has sent its state instead.',
    },
    refusals: { 'bad-snapshot': 'it is not a state of the ledger' },
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
