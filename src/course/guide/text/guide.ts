/** The sentences of the guide, and the labels of its button. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { counted, endpointNames, numberWord, plural } from '../../../core/text/names.ts';
import type { GuideAct, GuideSaid } from '../model/moment.ts';

export const CHAPTERS = ['One payment', 'Replicas crash', 'The leader lies', 'Too many liars'];

export interface Guided {
  /** A heading and the rest, at most 35 words together. */
  readonly caption: readonly [string, string];
  /** What the next press finds out. */
  readonly asks?: string | undefined;
}

type Of<K extends GuideSaid['kind']> = Extract<GuideSaid, { readonly kind: K }>;

export function guideWords(said: GuideSaid): Guided {
  // TypeScript does not see that the entry and the argument are of one kind.
  return (sentences[said.kind] as (said: GuideSaid) => Guided)(said);
}

/** The rounds of the first payment, by the type of the messages on their way. */
const rounds: Readonly<Record<string, (count: number) => Guided>> = {
  'PRE-PREPARE': () => ({
    caption: [
      'The leader proposes the payment.',
      'It gives the payment a slot in the order, and tells the others in a PRE-PREPARE.',
    ],
    asks: 'A leader may lie. How can the others check it?',
  }),
  PREPARE: (count) => ({
    caption: [
      'First round of votes: each tells all what it was given.',
      `${count} PREPAREs are on their way. Enough equal votes are a quorum: then no other ` +
        'payment can get this slot.',
    ],
    asks: 'Is one round of votes enough?',
  }),
  COMMIT: () => ({
    caption: [
      'Second round: each says that it saw a quorum.',
      'Without these COMMITs, one replica could pay and then fail. The next leader would not know of ' +
        'that payment, and could choose another.',
    ],
    asks: 'What happens when the COMMITs arrive?',
  }),
  REPLY: () => ({
    caption: [
      'Every replica has paid, in its own ledger.',
      'All ledgers are equal again. Each replica answers the client on its own.',
    ],
    asks: 'Whom should the client believe?',
  }),
};

const sentences: { readonly [K in GuideSaid['kind']]: (said: Of<K>) => Guided } = {
  request: ({ replicas, faults, asked }) => ({
    caption: [
      `${numberWord(replicas)} computers keep one ledger, and ${word(faults)} of them may lie.`,
      `They are called replicas. A client asks their leader: account 1 shall pay ${asked}.`,
    ],
    asks: 'Press Deliver, and the request arrives.',
  }),
  messages: ({ type, count, down }) =>
    (down.length === 0 ? rounds[type]?.(count) : undefined) ?? {
      caption: [`${areDown(down)}, and the client has asked again.`, `On the way: ${counted(count, type)}.`],
      asks: 'Does the client still get its answer?',
    },
  answered: ({ equal, replicas, down }) =>
    down.length === 0
      ? {
          caption: [
            `Paid: the client holds ${word(equal)} equal replies.`,
            'At least one of them is from an honest replica, so the client believes them.',
          ],
          asks: 'Does it still work when a replica fails?',
        }
      : {
          caption: [
            `Still paid: ${replicas - down.length} of ${replicas} replicas are enough.`,
            `${areDown(down)}, and nobody waited for ${plural(down.length, 'it', 'them')}.`,
          ],
          asks: 'And with one less?',
        },
  crashed: ({ down }) => ({
    caption: [`${areDown(down)}.`, 'The client asks for the same amount again.'],
    asks: 'Does the client still get its answer?',
  }),
  stuck: ({ up, needed }) => ({
    caption: [
      `The payment waits: it needs ${needed} votes, and ${up} replicas are up.`,
      'Nothing wrong was decided. The replicas would rather stop than guess.',
    ],
    asks: 'What if one replica comes back?',
  }),
  recovered: () => ({
    caption: ['One replica is back.', 'It has read its disk, but it has missed the waiting payment.'],
    asks: 'Does the payment go on?',
  }),
  'crashes-over': ({ down }) => ({
    caption: [
      `${numberWord(down)} silent replicas stopped the payments, but nothing wrong was paid.`,
      'With one of them back, the payment went on.',
    ],
    asks: 'A replica can do worse than be silent. It can lie.',
  }),
  'lie-begins': ({ liars, asked }) => ({
    caption: [
      liars.length === 1
        ? `From now on the leader ${endpointNames(liars)} lies.`
        : `From now on ${endpointNames(liars)} lie together.`,
      `The run is back after the first payment, with all replicas up. The client asks to pay ${asked}.`,
    ],
    asks: 'Can the honest replicas be made to disagree?',
  }),
  // A liar can only repeat a request that a client has signed.
  'two-proposals': ({ leader, values }) => ({
    caption: [
      `R${leader} proposes two payments for one slot.`,
      values
        .map(
          ({ letter, name, to, isOld }) =>
            `It says ${letter} to ${endpointNames(to)}: ${isOld ? 'the old payment again' : name}.`,
        )
        .join(' '),
    ],
    asks: 'Will anybody notice?',
  }),
  voting: () => ({
    caption: [
      'Each replica tells all others which payment it was given.',
      'An honest one votes only once for a slot.',
    ],
    asks: 'Which payment will get a quorum?',
  }),
  'too-few-votes': ({ votes, needed }) => ({
    caption: [
      `${tally(votes, 'got')} of the ${needed} votes that decide: nobody was fooled.`,
      `Any two groups of ${needed} share an honest replica, and an honest one votes once. ` +
        'So two payments can never both win.',
    ],
  }),
  'lie-failed': () => ({
    caption: [
      'One liar can delay a payment, but it cannot make honest replicas disagree.',
      'Nor can it invent a payment: each one is signed by its client.',
    ],
  }),
  'one-fewer': ({ replicas, silent, needed }) => ({
    caption: [
      `Why ${word(replicas + 1)} replicas, and not ${word(replicas)}?`,
      `Of ${word(replicas)}, ${word(silent)} may be silent, so ${needed} votes would have to be enough. ` +
        'A liar would vote for both payments, and both would win.',
    ],
  }),
  'liars-voted': ({ votes, needed }) => ({
    caption: [
      'The liars vote for both payments.',
      `${tally(votes, 'has')} of the ${needed} votes that decide.`,
    ],
  }),
  disagreement: ({ replicas, liars, faults, sides }) => ({
    caption: [
      'Honest replicas disagree, and they will for ever.',
      `${sides.map(({ letter, by }) => `${endpointNames(by)} decided ${letter}`).join(', ')}. ` +
        'Their quorums share only liars. ' +
        `${numberWord(replicas)} replicas tolerate ${counted(faults, 'liar')}, but not ${liars}.`,
    ],
  }),
};

function tally(votes: Of<'liars-voted'>['votes'], verb: string): string {
  return votes.map(({ letter, count }) => `${letter} ${verb} ${count}`).join(' and ');
}

function word(count: number): string {
  return numberWord(count).toLowerCase();
}

function areDown(down: readonly ReplicaId[]): string {
  return `${endpointNames(down)} ${plural(down.length, 'is', 'are')} down`;
}

export function guideLabel(act: GuideAct): string {
  switch (act.kind) {
    case 'round':
      return 'Deliver';
    case 'until-answer':
      return 'Run to the answer';
    case 'crash-and-send':
      return act.isFirst ? 'Crash one replica' : 'Crash one more';
    case 'recover':
      return `Recover R${act.replica}`;
    case 'lie':
      return act.liars === 1 ? 'Let the leader lie' : `Let ${word(act.liars)} lie`;
  }
}
