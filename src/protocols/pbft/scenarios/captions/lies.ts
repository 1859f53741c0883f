/** Captions: the single lies against PBFT. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const lies: Commentaries = {
  'lie-silent-primary': {
    captions: [
      {
        on: 'start',
        say:
          'The leader R0 says nothing. Is it down, slow or a liar? ' +
          'The others cannot know, and do not need to.',
      },
      {
        on: 'pbft/request',
        replica: 1,
        say:
          'The clients have asked everybody. ' +
          'Now the followers know that requests wait, and their timers run.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say: 'The timers ran out, and R1 leads view 1. It orders the requests that have waited.',
      },
    ],
    conclusion:
      'Silence needs no proof: a timeout replaces the leader. ' +
      'Every payment is made, one view change later.',
  },
  'lie-drop-client': {
    captions: [
      {
        on: 'start',
        say: 'The leader R0 serves client c0 and ignores client c1. Every message that it sends is correct.',
      },
      {
        on: 'pbft/request',
        replica: 1,
        say:
          'Client c1 has asked everybody. ' +
          'The followers now know of a request that the leader has not ordered, and their timers run.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say: 'R1 leads view 1, and gives the request of c1 a slot at once.',
      },
    ],
    conclusion:
      'A leader cannot shut a client out for ever. ' + 'The followers watch every request that they know of.',
  },
  'lie-equivocate-1-2': {
    captions: [
      {
        on: 'start',
        say: 'The leader R0 will lie once. For slot 2 it tells R1 and R2 one payment, and R3 another.',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'With the liar, R1 and R2 were a quorum, and have decided slot 2. ' +
          'R3’s payment cannot get one, so R3 is stuck.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say: 'R3 has fetched the state that the others signed. It never executed the wrong payment.',
      },
    ],
    conclusion: 'The lie left R3 behind for a while. It could not make R3 decide differently.',
  },
  'lie-pp-to-some': {
    captions: [
      { on: 'start', say: 'The leader R0 sends its proposals only to R1 and R2. With them it is a quorum.' },
      {
        on: 'decided',
        slot: 1,
        say:
          'Three replicas have decided. ' +
          'R3 has heard their votes, but never the payments, so its log cannot go on.',
      },
      {
        on: 'pbft/restored',
        replica: 3,
        say: 'R3 has caught up, from a signed checkpoint and from quorums of COMMITs. It needed no proposal.',
      },
    ],
    conclusion:
      'A leader can keep one replica in the dark without anybody noticing. ' +
      'Proofs from the others bring it back.',
  },
  'lie-sequence-jump': {
    captions: [
      {
        on: 'start',
        say:
          'The leader R0 will propose slots far ahead of the log. ' +
          'If the followers kept them all, it could fill their memory.',
      },
      {
        on: 'refused',
        say:
          'Every follower refuses slots 10 and 11. ' +
          'They lie beyond the window that the last checkpoint allows.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say: 'Nothing was ordered, so the timers ran out. R1 leads, and begins with slot 1.',
      },
    ],
    conclusion: 'The window limits what a liar can make others store. The lie cost one view change.',
  },
  'lie-sequence-gap': {
    captions: [
      {
        on: 'start',
        say:
          'The leader R0 will skip slot 1. ' +
          'Payments are executed in order, so one gap blocks all that follow.',
      },
      {
        on: 'pbft/prepared',
        say: 'Slots 2 and 3 have a quorum. But nobody may execute them while slot 1 is empty.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say: 'R1 leads view 1. It keeps slots 2 and 3, and fills the gap with an empty request.',
      },
    ],
    conclusion: 'An empty request closed the gap. The payments behind it kept their slots, and are made.',
  },
  'lie-hidden-certificate': {
    captions: [
      {
        on: 'start',
        say:
          'The leader will crash, and R6 will hide what it has prepared. ' +
          'Can that make the next leader forget a decision?',
      },
      { on: 'crash', replica: 0, say: 'R0 is down. The COMMITs for slots 1 and 2 are already on their way.' },
      {
        on: 'pbft/request-timeout',
        say: 'The replicas ask for a new leader. R6’s VIEW-CHANGE says that it has prepared nothing.',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say: 'R1 leads, and proposes slots 1 and 2 again all the same. One honest report of them is enough.',
      },
    ],
    conclusion:
      'A liar cannot hide a decision. ' +
      'The quorum that decided and the quorum that reports always share an honest replica.',
  },
  'lie-forged-certificate': {
    captions: [
      {
        on: 'start',
        say:
          'The leader will crash, and R6 will invent a certificate for the next one. ' +
          'It can sign only with its own key.',
      },
      { on: 'crash', replica: 0, say: 'R0 is down. Soon the others will report what they have prepared.' },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say:
          'R6’s VIEW-CHANGE is refused: its signatures are forged. ' +
          'The five honest ones are a quorum, and R1 leads.',
      },
    ],
    conclusion: 'A liar can say anything, but only in its own name. The invented request never got a slot.',
  },
  'lie-wrong-o': {
    captions: [
      {
        on: 'start',
        say: 'The leader will crash, and its successor R1 lies. Must the followers believe a new leader?',
      },
      {
        on: 'pbft/send-new-view',
        replica: 1,
        say:
          'R1 opens view 1 with a value that nobody has prepared. ' +
          'It must attach the VIEW-CHANGEs that it used.',
      },
      {
        on: 'refused',
        say:
          'Every follower works out from those VIEW-CHANGEs what R1 had to propose. ' +
          'It differs, so they ask for view 2 at once.',
      },
    ],
    conclusion: 'A new leader must show its work. R1 was caught, R2 took over, and no decision changed.',
  },
  'lie-small-v': {
    captions: [
      {
        on: 'start',
        say: 'The leader will crash, and its successor R1 lies. It will open its view with too few reports.',
      },
      {
        on: 'refused',
        replica: 2,
        say:
          'R1 showed four VIEW-CHANGEs, and a quorum is five. ' +
          'The missing one might name a decision, so every follower refuses.',
      },
    ],
    conclusion:
      'Only a quorum of reports is sure to name every decision. ' + 'R2 took over, and nothing was lost.',
  },
  'lie-spam': {
    captions: [
      {
        on: 'start',
        say: 'R5 and R6 lie: they ask for a new leader all the time. Can they drive out an honest one?',
      },
      {
        on: 'decided',
        slot: 1,
        say:
          'Their VIEW-CHANGEs have arrived, and nobody joins. ' +
          'That takes f + 1 = 3 voices, so that one of them is honest.',
      },
    ],
    conclusion:
      'Two liars cannot force a view change among seven. ' + 'R0 led to the end, and no payment was late.',
  },
  'lie-garbage-replies': {
    captions: [
      { on: 'start', say: 'R5 and R6 vote honestly, but tell the clients the same wrong result.' },
      {
        on: 'decided',
        slot: 1,
        say:
          'All seven have executed the payments. ' +
          'Five true replies and two false ones are on their way to each client.',
      },
    ],
    conclusion:
      'A client waits for f + 1 = 3 equal replies. ' +
      'Two liars cannot supply them, so no wrong result was believed.',
  },
  'lie-slow-primary': {
    captions: [
      {
        on: 'start',
        say: 'The leader R0 holds back each proposal, but never long enough for a timer to run out.',
      },
      {
        on: 'answered',
        say:
          'The first answers took 400 ms instead of 100. ' +
          'Every message was correct, so nobody can accuse R0.',
      },
    ],
    conclusion:
      'PBFT promises an answer, not a fast one. ' +
      'A liar that stays within the timeout slows everything down and keeps its place.',
  },
  'lie-twin': {
    captions: [
      { on: 'start', say: 'R0 runs twice with one key. One copy talks to R1, the other to R2 and R3.' },
      {
        on: 'decided',
        slot: 1,
        say: 'The honest replicas have decided the same payments. Two copies of one key are still one vote.',
      },
    ],
    conclusion: 'Copying a replica gains no votes. Quorums count keys, so the honest logs agree.',
  },
};
