/** The rules of Simplex (Chan and Pass 2023, §2.1, in our own words), with the bugs that remove them. */
import { acceptFromSome, chainRules, defineRules } from '../kit/index.ts';

const paper = 'Chan and Pass 2023, §2.1';
const { executed, conflict } = chainRules('height');

export const rules = defineRules('simplex', {
  propose: {
    state: 'proposed',
    source: `${paper}, step 1`,
    line: {
      section: 'Voting in a height',
      when: 'I lead my height, and a request waits',
      action: 'I propose a block on top of my latest notarised chain.',
    },
    sentence:
      'R{self} leads height {height}. It proposes a block with {requests:request} after its last ' +
      'notarised block, that of height {parent}.',
    caption: {
      cases: {
        abandons: {
          kind: 'takeover',
          isKey: true,
          says:
            '{who} leads height {height} and proposes {digest}, ' +
            'which leaves {left} from height {leftView} behind.',
          why: 'A quorum has voted to skip that height, so the chain has a dummy block there.',
        },
      },
    },
  },
  proposal: {
    title: 'block seen',
    source: `${paper}, step 3`,
    line: {
      section: 'Voting in a height',
      when: 'the leader’s first proposal for a height arrives',
      action: 'I keep its block, and refuse any other proposal for that height.',
      waitsFor: ['PROPOSE'],
    },
    sentence: 'R{leader}, the leader of height {height}, proposed block {digest} with {requests:request}.',
    caption: {
      refusals: {
        'second-proposal': {
          isKey: true,
          says: '{who} {refuses|refuse} {value}, the second proposal of R{leader} at height {height}.',
          why: 'A replica considers only the first proposal that it sees at a height.',
        },
      },
    },
    refusals: {
      'not-the-leader': 'R{leader} leads height {height}, not R{found}',
      'too-far-ahead': 'height {height} is far above height {own}',
      'bad-payload': 'a block holds at most {most} requests, and one of each client',
      'second-proposal': 'R{leader} proposed another block in height {height}: both are evidence',
    },
  },
  vote: {
    source: `${paper}, step 3`,
    line: {
      section: 'Voting in a height',
      when:
        'the block of my height extends a notarised chain ' +
        '[with only skipped heights between](gap-unchecked)',
      action: 'I send everyone a VOTE for it, once.',
      waitsFor: ['notarised parent'],
    },
    sentence:
      'R{self} votes for block {digest}. It has not voted in height {height}, and every lower height has ' +
      'a certificate that fits the block.',
    caption: {
      kind: 'step',
      says: '{who} {votes|vote} for {digest} at height {height}.',
      why: 'A replica votes for only one block at each height.',
      cases: {
        abandons: {
          kind: 'step',
          isKey: true,
          says:
            '{who} {votes|vote} for {digest} at height {height}, ' +
            'which leaves {left} from height {leftView} behind.',
          why: 'A block may pass over a height that a quorum has voted to skip.',
        },
      },
    },
  },
  skip: {
    title: 'timer',
    source: `${paper}, step 2`,
    line: {
      section: 'Voting in a height',
      when: 'the timer of my height runs out, [even if I have voted](no-skip-after-vote)',
      action: 'I send everyone a SKIP, and stay in that height.',
    },
    sentence: 'The timer of height {height} has run out. R{self} sends a SKIP, and waits for a certificate.',
    caption: {
      kind: 'timeout',
      says: '{who} {times|time} out and {votes|vote} to skip height {height}.',
      why: 'No block was notarised in time.',
      whyAlone: '{who} cannot end the height alone, because that takes a quorum of SKIPs.',
    },
    bugs: {
      'no-skip-after-vote': {
        title: 'SX12: a replica that has voted sends no SKIP',
        drops: 'A replica that times out sends a SKIP even if it has voted.',
        instead: 'A replica that has voted sends no SKIP.',
        why: 'A leader can split the votes between two blocks. The height then never gets a certificate.',
      },
    },
  },
  notarised: {
    state: 'notarised',
    source: `${paper}, step 4`,
    line: {
      section: 'Leaving a height',
      when: 'I have VOTEs for a block from at least two thirds of the replicas',
      action: 'the block is notarised, and I pass these VOTEs on.',
      waitsFor: ['VOTE'],
    },
    sentence: 'Block {digest} of height {height} is notarised: {signers} voted for it (needed: {needed}).',
    caption: {
      kind: 'quorum',
      says: '{who} {has|have} a quorum for {digest}, so it is notarised.',
      why: 'It becomes final once a quorum sends FINALIZE.',
    },
    bugs: {
      'notarised-final': {
        title: 'SX8: a notarised block counts as final',
        drops: 'Finality needs a quorum of FINALIZEs.',
        instead: 'A block is final as soon as it is notarised.',
        why: 'Its height may get a skip certificate too. The next leader then passes over the block.',
      },
    },
  },
  skipped: {
    title: 'skip certificate',
    source: `${paper}, steps 2 and 4`,
    line: {
      section: 'Leaving a height',
      when: 'I have SKIPs for a height [from at least two thirds of the replicas](weak-skip-quorum)',
      action: 'the height is skipped, and I pass these SKIPs on.',
      waitsFor: ['SKIP'],
    },
    sentence: '{signers} sent a SKIP for height {height} (needed: {needed}). A later block may pass over it.',
    caption: {
      kind: 'quorum',
      isKey: true,
      says: '{who} {has|have} a quorum of SKIPs for height {height}.',
      why: 'They notarise a dummy block there, so the next block may pass over that height.',
    },
    bugs: {
      'weak-skip-quorum': {
        title: 'SX6: f + 1 SKIPs are a skip certificate',
        drops: 'A skip certificate needs a full quorum of SKIPs.',
        instead: 'It takes only f + 1 SKIPs to skip a height.',
        why: 'The f + 1 replicas that skip and the quorum that sends FINALIZEs may share only a liar.',
      },
    },
  },
  finalize: {
    title: 'next height, in time',
    source: `${paper}, step 4`,
    line: {
      section: 'Leaving a height',
      when: 'my height is skipped, or a chain of notarised blocks and skips reaches it',
      action:
        'I send FINALIZE for it [unless I have sent a SKIP](finalize-after-skip), and enter the next height.',
    },
    sentence:
      'Height {height} has a certificate, and R{self} has sent no SKIP for it. It sends a FINALIZE, and ' +
      'goes on.',
    caption: {
      kind: 'step',
      says: '{who} {sends|send} FINALIZE for height {height}.',
      why: 'That height got a certificate before {its timer|their timers} ran out.',
    },
  },
  'too-late': {
    title: 'next height, too late',
    source: `${paper}, step 4`,
    line: 'finalize',
    sentence: 'Height {height} has a certificate. R{self} has sent a SKIP, so it goes on without a FINALIZE.',
    caption: {
      kind: 'step',
      says: '{who} {leaves|leave} height {height} without sending FINALIZE.',
      why: '{It has|They have} already voted to skip that height.',
    },
    bugs: {
      'finalize-after-skip': {
        title: 'SX1: a replica sends a FINALIZE after its SKIP',
        drops: 'A replica that has sent a SKIP sends no FINALIZE for that height.',
        instead: 'A replica sends a FINALIZE even after its SKIP.',
        why: 'A height can get both certificates. Some make its block final, and others pass over it.',
      },
    },
  },
  final: {
    state: 'final',
    source: `${paper}, step 5`,
    line: {
      section: 'Deciding',
      when:
        'a notarised chain ends in a block, [and two thirds have sent ' +
        'FINALIZE for its height](notarised-final)',
      action: 'that chain is final. I execute its blocks in order, and reply.',
      waitsFor: ['FINALIZE'],
    },
    sentence: 'Block {digest} of height {height} is final, with all blocks before it. FINALIZEs: {count}.',
    caption: {
      kind: 'decision',
      says: '{who} {finalises|finalise} {value}.',
      why: 'A quorum has sent FINALIZE for height {height}.',
    },
  },
  executed: { ...executed, line: 'final' },
  'no-parent': {
    title: 'parent not notarised',
    source: `${paper}, step 3`,
    line: {
      when: 'a block lacks a certificate that my vote requires',
      action: 'I keep the block, and vote if the certificate arrives while I am in that height.',
    },
    sentence: 'Block {digest} of height {height} gets no vote yet: no notarised chain ends in its parent.',
    caption: {
      kind: 'step',
      says: '{who} cannot vote for {digest} yet.',
      why: '{It knows|They know} no notarised chain that ends in its parent.',
    },
  },
  gap: {
    title: 'no skip certificate',
    source: `${paper}, step 3`,
    line: 'no-parent',
    sentence: 'Block {digest} gets no vote yet: it passes over height {gap}, which has no skip certificate.',
    caption: {
      kind: 'step',
      isKey: true,
      says: '{who} {does|do} not vote for {digest}, because it passes over height {gap}.',
      why: '{It has|They have} seen no quorum of SKIPs for that height, so its block may be final.',
    },
    bugs: {
      'gap-unchecked': {
        title: 'SX5: a block may pass over heights without a skip certificate',
        drops: 'A block needs a skip certificate for each height that it passes over.',
        instead: 'A block may pass over any height.',
        why: 'A leader can leave out a block that is final, and honest replicas vote for that.',
      },
    },
  },
  counted: {
    title: 'vote counted',
    source: paper,
    line: {
      when: 'a VOTE, SKIP or FINALIZE arrives, alone or in a certificate',
      action: 'I count its signer once, even if I am in another height.',
    },
    sentence: 'The {type} of R{signer} counts in height {height}: {count} so far (needed: {needed}).',
    refusals: {
      'second-vote': 'R{signer} voted for another block in height {height}: both votes are evidence',
    },
  },
  certificates: {
    title: 'certificates',
    source: `${paper}, step 4`,
    line: 'counted',
    sentence: 'The votes and the block in a certificate count as if they had come by themselves.',
    refusals: { 'no-certificate': 'it holds votes that are no quorum for one thing, or lack their block' },
  },
  evidence: {
    source: 'Chan and Pass 2023, Lemma 3.3',
    line: {
      when: 'a replica signs both SKIP and FINALIZE for one height',
      action: 'I keep both as evidence.',
    },
    sentence: 'R{signer} signed both a SKIP and a FINALIZE for height {height}. They are evidence.',
  },
  again: {
    title: 'send again',
    source: 'state transfer',
    line: {
      when: 'requests wait, and I have executed nothing for a long time',
      action: 'I pass them on, and repeat my SKIP if I have sent one.',
    },
    sentence: 'R{self} has executed nothing for long. It passes on {requests:request}, and repeats any SKIP.',
  },
  status: {
    source: 'state transfer',
    line: {
      when: 'a replica’s STATUS shows that it is behind',
      action: 'I send it the certificates above its last final block.',
    },
    sentence: 'R{from} is in height {height}. It gets {answers:message} with certificates that it may lack.',
  },
  conflict,
  accept: acceptFromSome,
});

export const { cite, refuse, isPlanted } = rules;
