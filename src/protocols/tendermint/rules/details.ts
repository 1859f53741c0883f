/** The rules by which a replica of Tendermint keeps messages, passes them on, and changes the members. */
import { acceptFromSome, changeRules, type RuleRow } from '../../kit/index.ts';

const paper = 'Buchman, Kwon and Milosevic 2018';
const beyondThePaper = 'Quorumscope’s rules for rounds';

const memberRules = changeRules('CometBFT specification, ABCI, Updating the Validator Set');

export const detailRules = {
  proposal: {
    title: 'proposal seen',
    source: `${paper}, lines 22–33 of Algorithm 1`,
    line: {
      when: 'a proposal comes [from the leader of its round](any-proposer)',
      action: 'I keep it. If its request has already been executed, I prevote nil.',
    },
    sentence: 'R{proposer} proposed {digest} for slot {slot} in round {round}.',
    refusals: {
      'not-the-proposer': 'R{proposer} proposes in round {round} of slot {slot}, not R{found}',
      'no-earlier-round': 'its valid round {validRound} is not before round {round}',
    },
    bugs: {
      'any-proposer': {
        title: 'TM17: anybody may propose',
        drops: 'Only the leader of a round may propose in it.',
        instead: 'A replica prevotes on the first proposal of a round, whoever has made it.',
        why: 'A liar can get in before every honest leader, and split the PREVOTEs in each round.',
      },
    },
  },
  'prevote-invalid': {
    title: 'prevote nil',
    source: `${paper}, lines 22–33 of Algorithm 1`,
    line: 'proposal',
    sentence: 'R{self} prevotes nil in round {round}: {digest} was executed before, so it is not valid.',
    caption: {
      kind: 'quorum',
      says: '{who} {refuses|refuse} {digest} and {prevotes|prevote} nil.',
      why: 'That request has already been executed.',
    },
  },
  'vote-counted': {
    title: 'vote counted',
    source: `${paper}, lines 28–49 of Algorithm 1`,
    line: {
      action:
        'I count a replica’s first vote of each type in a round, [and also its votes for other ' +
        'values](first-vote-only). I keep two messages that conflict as evidence.',
    },
    sentence: 'R{signer} sent its {type} for {digest} in round {round}: {count:vote}, {needed} needed.',
    caption: {
      timers: {
        timeoutPrevote: 'A quorum starts a timer even if its votes differ. A missing vote would not.',
      },
    },
    bugs: {
      'first-vote-only': {
        title: 'TM9: one vote each',
        drops: 'If a replica votes for two values, each vote counts for its own value.',
        instead: 'Only the vote that arrives first counts.',
        why: 'A liar’s first vote can hide a polka.',
      },
    },
  },
  evidence: {
    title: 'evidence',
    source: beyondThePaper,
    line: 'vote-counted',
    sentence: 'R{signer} signed two different {type}s in round {round} of slot {slot}: evidence.',
    refusals: {
      'too-many-values': 'R{signer} has signed {most} values in round {round} of slot {slot} already',
    },
  },
  later: {
    title: 'kept for later',
    source: beyondThePaper,
    line: { when: 'a message belongs to a later round or slot', action: 'I keep it until I get there.' },
    sentence: 'R{signer} is in round {round} of slot {slot}. Its {type} counts once R{self} is there too.',
  },
  status: {
    title: 'status',
    source: beyondThePaper,
    line: {
      action:
        'In place of gossip, replicas that wait for long send STATUS. I pass on the decisions, votes ' +
        'and requests that others seem to lack.',
    },
    sentence: 'R{from} is in round {round} of slot {slot}. It gets {answers:message} that it may lack.',
    refusals: { 'relay-mixed': 'it carries a message of another slot or round' },
  },
  'passed-on': {
    title: 'request passed on',
    source: beyondThePaper,
    line: 'status',
    sentence: 'Request {timestamp} of {client} has waited {slots:slot}. R{self} passes it on to the others.',
  },
  ...memberRules,
  members: {
    ...memberRules.members,
    line: {
      when: 'I execute a change of the voting weights',
      action: 'it counts from the slot after the next.',
    },
    refusals: { 'not-a-member': 'R{signer} has no vote in slot {slot}' },
  },
  accept: acceptFromSome,
} as const satisfies Readonly<Record<string, RuleRow>>;
