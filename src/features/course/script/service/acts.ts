/** The acts that a file can name. Each becomes commands of a session, like those of the sandbox. */

import type { CommandName } from '../../../../core/kernel/commands/types.ts';
import type { Endpoint, ReplicaId } from '../../../../core/kernel/ids.ts';
import { normaliseId } from '../../../../core/scenario/ids.ts';
import { commandsInFlight, dropsInFlight } from '../../../../session/branches/drops-in-flight.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import { NotNow } from '../model/mistake.ts';
import { isAmong } from './events.ts';
import { inputActs } from './inputs.ts';
import { labActs } from './labs.ts';
import { EVERY, toPattern } from './network.ts';
import { deliverPayment } from './payments.ts';
import { matchPhrase, type PhraseArguments, unknownPhraseError } from './phrase.ts';
import { type ActPhrase, type EventRange, frameAt, replicaIds } from './reading.ts';
import { requestActs, timeOut } from './requests.ts';

/** The phrases for each command, in the order of the manual. A command without any is written as JSON. */
const phrasesByCommand: Readonly<Record<CommandName, readonly ActPhrase[]>> = {
  crash: [outage('crash', 'crash', 'it keeps only its disk')],
  recover: [outage('recover', 'recover', 'after a crash')],
  pause: [outage('pause', 'pause', 'it keeps everything, and does nothing')],
  resume: [outage('resume', 'resume', 'after a pause')],
  'lose-disk': [outage('wipe', 'lose-disk', 'it loses its disk')],
  cut: [
    ...linkPhrases('cut'),
    {
      form: 'isolate <replicas>',
      example: 'isolate R3',
      means: 'cuts it from all other replicas',
      commands: ({ replicas }, at) =>
        linksAround(replicas, at).flatMap(({ from, to }) => links('cut', from, to)),
    },
    {
      form: 'cut off <replicas>',
      example: 'cut off R3',
      means: 'the same, and the messages that are on these links are lost too',
      commands: ({ replicas }, at) =>
        linksAround(replicas, at).flatMap(({ from, to }) => cutAndDrop(from, to, at)),
    },
    {
      form: 'cut off <from> from <to>',
      example: 'cut off R0 from R1',
      means: 'the same, but only between these',
      commands: ({ from, to }, at) => [...cutAndDrop(from, to, at), ...cutAndDrop(to, from, at)],
    },
  ],
  mend: linkPhrases('mend'),
  partition: [
    {
      form: 'split <groups>',
      example: 'split R0, R1 | R2, R3',
      means: 'no message passes between the groups',
      commands: ({ groups }) => [{ do: 'partition', groups }],
    },
  ],
  heal: [
    { form: 'heal', example: 'heal', means: 'ends all cuts and splits', commands: () => [{ do: 'heal' }] },
  ],
  link: [
    {
      form: 'slow <from> to <to> by <number> ms',
      example: 'slow R0 to R1, R2 by 500 ms',
      means: 'new messages on these links take this long',
      commands: ({ from, to, number }) =>
        links('link', from, to).map((link) => ({ ...link, delayMs: number })),
    },
  ],
  'drop-all': [
    {
      form: `lose ${EVERY}`,
      example: 'lose every COMMIT of view 0 from R1 to R2',
      means:
        'a [standing rule](network.md#standing-rules); each part is optional, as in `every message to R2`',
      commands: (slots, at) => [
        { do: 'drop-all', ...toPattern(slots) },
        ...dropsInFlight(toPattern(slots), frameAt(at)),
      ],
    },
  ],
  'delay-all': [
    {
      form: `delay ${EVERY} by <number> ms`,
      example: 'delay every COMMIT by 500 ms',
      means: 'a standing rule for the messages that are sent from now on',
      commands: (slots) => [{ do: 'delay-all', ...toPattern(slots), byMs: slots.number }],
    },
    {
      form: `hold back ${EVERY} by <number> ms`,
      example: 'hold back every COMMIT by 500 ms',
      means: 'the same, and those on their way are delayed too',
      commands: (slots, at) => {
        const rule = { do: 'delay-all', ...toPattern(slots), byMs: slots.number } as const;
        return [rule, ...commandsInFlight([{ ...rule, atMs: 0 }], frameAt(at))];
      },
    },
  ],
  lift: [
    {
      form: `lift (?:all rules|the rule for ${EVERY})`,
      example: 'lift the rule for every COMMIT',
      means: 'also `lift all rules`',
      commands: (slots) => [{ do: 'lift', ...toPattern(slots) }],
    },
  ],
  drop: [messagePhrase('drop')],
  deliver: [messagePhrase('deliver'), deliverPayment],
  duplicate: [messagePhrase('duplicate')],
  delay: [
    {
      form: 'delay <type>[ from <from>][ to <to>] by <number> ms',
      example: 'delay PREPARE to R2 by 500 ms',
      means: 'the same, and they arrive so much later',
      commands: (slots, at) =>
        onTheirWay(slots, at).map((message) => ({ do: 'delay', message, byMs: slots.number })),
    },
  ],
  alter: [
    {
      form: 'alter <type> from <replica>[ to <to>] <json>',
      example: 'alter PREPARE from R1 to R2 {"view": "+1"}',
      means: 'it becomes a liar, and [changes](lies.md#messages-on-their-way) these messages',
      commands: (slots, at) => {
        const { replica, json: edits } = slots;
        const isHonest = frameAt(at).replicas[replica]?.behaviour === 'honest';
        return [
          ...(isHonest ? [{ do: 'behave', replica, as: 'bribed' }] : []),
          ...onTheirWay({ ...slots, from: [replica] }, at).map((message) => ({
            do: 'alter',
            message,
            edits,
          })),
        ];
      },
    },
  ],
  expire: [
    {
      form: 'time out <replicas>',
      example: 'time out R1',
      means: 'its next timer that is no routine runs out now',
      commands: ({ replicas }, at) => replicas.map((replica) => timeOut(at, replica)),
    },
  ],
  submit: requestActs,
  read: [
    {
      form: 'read account <account> by <client>',
      example: 'read account 1 by c0',
      means: 'a client asks for its balance',
      commands: ({ account, client }) => [{ do: 'read', account, client: Number(client.slice(1)) }],
    },
  ],
  behave: [
    {
      form: 'make <replicas> <word>[ <json>]',
      example: 'make R0 equivocate {"a": [1], "b": [2, 3]}',
      means: 'it tells this [lie](lies.md) from now on, or is `honest`; the parameters are optional',
      commands: ({ replicas, word, json }) =>
        replicas.map((replica) => ({ ...json, do: 'behave', replica, as: normaliseId(word) })),
    },
    {
      form: 'make <replicas> also <word>[ <json>]',
      example: 'make R0 also delay {"byMs": 100}',
      means: 'the same, and it [keeps its other lies](lies.md#several-lies-at-once)',
      commands: ({ replicas, word, json }) =>
        replicas.map((replica) => ({ ...json, do: 'behave', replica, as: normaliseId(word), also: true })),
    },
  ],
  corrupt: [],
  say: [],
  control: [],
  choose: [],
  retry: [],
  members: [],
  operator: [],
};

export const acts: readonly ActPhrase[] = [
  ...Object.values(phrasesByCommand).flat(),
  ...inputActs,
  {
    form: '<json>',
    example: '{"do": "retry", "client": 0}',
    means: 'any other [command](files.md), without its time',
    commands: ({ json }) => [{ do: '', ...json }],
  },
];

export function parseCommands(text: string, at: EventRange): readonly Intervention[] {
  const all = [...labActs(at.run), ...acts];
  const act = matchPhrase(all, text, at.run);
  if (act === null) throw unknownPhraseError('an action', all, text);
  return act.phrase.commands(act.slots, at);
}

function outage(word: string, done: CommandName, means: string): ActPhrase {
  return {
    form: `${word} <replicas>`,
    example: `${word} R2, R3`,
    means,
    commands: ({ replicas }) => replicas.map((replica) => ({ do: done, replica })),
  };
}

function linkPhrases(done: 'cut' | 'mend'): ActPhrase[] {
  return [
    {
      form: `${done} <from> from <to>`,
      example: `${done} R0 from R1, R2`,
      means: 'in both directions',
      commands: ({ from, to }) => [...links(done, from, to), ...links(done, to, from)],
    },
    {
      form: `${done} <from> to <to>`,
      example: `${done} R0 to R1, R2`,
      means: 'in one direction',
      commands: ({ from, to }) => links(done, from, to),
    },
  ];
}

function cutAndDrop(from: readonly Endpoint[], to: readonly Endpoint[], at: EventRange): Intervention[] {
  return [...links('cut', from, to), ...dropsInFlight({ from, to }, frameAt(at))];
}

function messagePhrase(done: CommandName): ActPhrase {
  return {
    form: `${done} <type>[ from <from>][ to <to>]`,
    example: `${done} PREPARE from R1 to R2`,
    means: 'all such messages on their way; `from` and `to` are optional',
    commands: (slots, at) => onTheirWay(slots, at).map((message) => ({ do: done, message })),
  };
}

function links(
  done: CommandName,
  senders: readonly Endpoint[],
  receivers: readonly Endpoint[],
): Intervention[] {
  // Clients have no links to each other, so a side of a cut can name its clients.
  const isLink = (from: Endpoint, to: Endpoint): boolean =>
    to !== from && (typeof from === 'number' || typeof to === 'number');
  return senders.flatMap((from) =>
    receivers.filter((to) => isLink(from, to)).map((to) => ({ do: done, from, to })),
  );
}

/** Both directions between these replicas and all others. */
function linksAround(replicas: readonly ReplicaId[], { run }: EventRange) {
  const others = replicaIds(run).filter((id) => !replicas.includes(id));
  return [
    { from: replicas, to: others },
    { from: others, to: replicas },
  ];
}

function onTheirWay({ type, from, to }: PhraseArguments, at: EventRange): readonly string[] {
  const found = frameAt(at).inFlight.filter(
    (flight) => flight.summary.type === type && isAmong(flight.from, from) && isAmong(flight.to, to),
  );
  if (found.length === 0) throw new NotNow(`expected such a ${type} on its way, found none`);
  return found.map(({ id }) => id);
}
