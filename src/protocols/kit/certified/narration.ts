/** What the caption says when a rule fires that all certified chains have. */
import type { RuleNarration } from '../../../core/kernel/shown/narration.ts';

const certified = {
  says: '{who} {has|have} a quorum certificate for {digest} from view {view}.',
  why: '{signers} voted for it.',
};

/** The words for the rules of `certifiedRules`, and for a vote. A protocol adds those for its commit. */
export const certifiedNarration = {
  propose: {
    cases: {
      'after-timeout': {
        kind: 'takeover',
        says: '{who} leads view {view} and proposes {digest}.',
        why: 'After a timeout, the leader builds on the highest certificate that it has seen.',
      },
      abandons: {
        kind: 'takeover',
        isKey: true,
        says:
          '{who} leads view {view} and proposes {digest}, ' +
          'which leaves {left} from view {leftView} behind.',
        why: 'It has no certificate for that block, and builds on the highest one that it has.',
      },
    },
  },
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} in view {view}.',
    why: 'Votes go only to R{to}, which leads the next view.',
    cases: {
      abandons: {
        kind: 'step',
        isKey: true,
        says:
          '{who} {votes|vote} for {digest} in view {view}, ' +
          'which leaves {left} from view {leftView} behind.',
        why: 'The leader shows no certificate for that block, and builds on an older one.',
      },
    },
  },
  // If the certificate moves a lock, the lock is the news.
  certified: { kind: 'quorum', ...certified, cases: { locks: { kind: 'step', ...certified } } },
  timeout: {
    kind: 'timeout',
    says: '{who} {times|time} out in view {view}.',
    why: 'No certificate came in time, so {it sends|they send} TIMEOUT.',
    cases: {
      voted: {
        kind: 'timeout',
        says:
          '{who} {times|time} out in view {view}, because {its vote|their votes} went to the next leader, ' +
          'R{to}, and no certificate came back.',
      },
    },
  },
  join: {
    kind: 'step',
    says: '{who} {gives|give} up on view {view} too.',
    why: '{signers} have timed out, which is more than the f that may lie.',
  },
  'timed-out': {
    kind: 'quorum',
    says: '{who} {has|have} a quorum of TIMEOUTs for view {view}.',
    why: 'They form a timeout certificate, so view {next} begins.',
  },
} as const satisfies Readonly<Record<string, Partial<RuleNarration>>>;
