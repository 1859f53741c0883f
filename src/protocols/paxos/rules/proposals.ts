/** The rules of phase 2, in which the leader proposes values and the acceptors accept them. */
import type { RuleRow } from '../../kit/index.ts';

const paper = 'Lamport 2001';
const section = 'Phase 2: proposing a value';

export const proposalRules = {
  adopt: {
    title: 'highest ballot',
    source: `${paper}, §2.2, phase 2a`,
    line: {
      section,
      when: 'I lead, and the PROMISEs report values for a slot',
      action:
        'I propose a [reported](reports-ignored) value there. Of several, I pick one [with the ' +
        'highest ballot](lowest-ballot).',
    },
    sentence: 'R{self} must propose {value:value} for slot {slot}: no report is newer than ballot {found}.',
    caption: {
      kind: 'proposal',
      says: '{who} must propose {value} again for slot {slot}.',
      why: 'It was accepted in ballot {found}, so for all the leader knows, it is chosen.',
    },
    bugs: {
      'reports-ignored': {
        title: 'PX1: a proposer ignores the reports',
        drops: 'A proposer adopts a reported value if there is one.',
        instead: 'A proposer always proposes its own value.',
        why: 'A proposer can propose a different value after one was chosen.',
      },
      'lowest-ballot': {
        title: 'PX2: the lowest ballot wins',
        drops: 'A proposer picks the reported value with the highest ballot.',
        instead: 'A proposer picks the reported value with the lowest ballot.',
        why: 'An old value replaces one that is chosen.',
      },
    },
  },
  'fill-gap': {
    title: 'no-op',
    source: `${paper}, §3`,
    line: {
      section,
      when: 'the PROMISEs report nothing for a slot, but something for a later one',
      action: 'I put no request there, [but propose a no-op to fill the gap](gaps-left).',
      waitsFor: ['value'],
    },
    sentence: 'Nobody reports a value for slot {slot}, but a later slot has one. R{self} proposes a no-op.',
    caption: {
      kind: 'proposal',
      says: '{who} fills slot {slot} with a no-op.',
      why: 'No promise reports a value for it, and later slots cannot be executed across a gap.',
    },
    bugs: {
      'gaps-left': {
        title: 'MP1: gaps are not filled',
        drops: 'A new leader fills gaps in the log with no-ops.',
        instead: 'A new leader leaves gaps in the log empty.',
        why: 'No slot after a gap is ever executed.',
      },
    },
  },
  propose: {
    title: 'propose',
    source: `${paper}, §2.2, phase 2a, and §3`,
    line: {
      section,
      when: 'the PROMISEs report nothing for a slot or any later one',
      action: 'I am free to propose the next request there.',
    },
    sentence: 'No promise reports a value for slot {slot}, so R{self} is free to propose {value:value}.',
  },
  accept: {
    title: 'accept',
    source: `${paper}, §2.2, phase 2b`,
    state: 'accepted',
    line: {
      section,
      when: 'an ACCEPT arrives, [and I have promised no higher ballot](promise-ignored)',
      action:
        'I accept its value, [save it to disk](accepted-forgotten), [promise its ' +
        'ballot](promise-not-raised), and send ACCEPTED.',
    },
    sentence: 'R{self} accepts {value:value} for slot {slot} in ballot {view}.',
    caption: {
      kind: 'step',
      says: '{who} {accepts|accept} {value} for slot {slot}.',
      why: 'A value is chosen once a quorum, normally a majority, has accepted it in one ballot.',
      refusals: {
        'below-promise': {
          says:
            '{who} {refuses|refuse} to follow {sender} in ballot {ballot}, ' +
            'because {it has|they have} promised ballot {promised}.',
          why: 'A NACK tells the old leader about the higher ballot.',
        },
      },
    },
    refusals: {
      'below-promise': 'ballot {ballot} is below ballot {promised}, which this replica has promised',
    },
    bugs: {
      'promise-ignored': {
        title: 'PX3: an acceptor ignores its promise',
        drops: 'An acceptor refuses to accept a ballot below its promise.',
        instead: 'An acceptor accepts any ballot.',
        why: 'An old ballot can still choose a value.',
      },
      'promise-not-raised': {
        title: 'PX10: accepting promises nothing',
        drops: 'Accepting a ballot also raises the acceptor’s promise to that ballot.',
        instead: 'Accepting a ballot leaves the promise unchanged.',
        why: 'A late ACCEPT of a lower ballot overwrites a chosen value.',
        source: 'Lamport’s TLA+ specification of Paxos, Phase2b; the paper of 2001 lacks this rule',
      },
      'accepted-forgotten': {
        title: 'PX12: a restart loses accepted values',
        drops: 'An acceptor keeps its accepted values on disk.',
        instead: 'An acceptor forgets what it has accepted when it restarts.',
        why: 'A restarted acceptor no longer reports a chosen value, so the next leader may replace it.',
        source: 'Lamport 2001, §2.5',
      },
    },
  },
} as const satisfies Readonly<Record<string, RuleRow>>;
