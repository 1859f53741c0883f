/** Checks the sentences that tell a cause: what a liar has sent, what was lost, and who is down. */
import type { Delivery } from './captions.ts';
import { areValues, GROUP, readGroup, VALUES } from './reading.ts';

interface Remark {
  readonly name: string;
  readonly pattern: RegExp;
  isTrue(words: Readonly<Record<string, string>>, delivery: Delivery): boolean;
}

const TYPE = '(?<type>[A-Z][A-Z-]{2,})s?';

const REMARKS: readonly Remark[] = [
  {
    name: 'versions of a lie',
    pattern: new RegExp(
      `R(?<liar>\\d+)(?: lies: it)? (?:propose[sd]|sen[dt]s?(?: ${TYPE} for)?) (?<versions>${VALUES} (?:only )?to ${GROUP}, (?:but|which).*)`,
    ),
    isTrue({ liar, type, versions }, { past, frame, run }) {
      const sent = past.filter(({ replica }) => replica === Number(liar)).flatMap((step) => step.sent);
      const hasSent = (value: string, to: number) =>
        sent.some(
          (copy) =>
            copy.peer === to &&
            copy.type === (type ?? copy.type) &&
            areValues(value, [copy.digest], frame, run),
        );
      return [...versions.matchAll(new RegExp(`(${VALUES}) (?:only )?to (${GROUP})`, 'g'))].every(
        ([, value, group]) => readGroup(group, run).every((to) => hasSent(value, to)),
      );
    },
  },
  {
    name: 'lost message',
    pattern: new RegExp(`^The ${TYPE} from R(?<from>\\d+) is lost on its way to (?<to>${GROUP})`),
    isTrue({ type, from, to }, { run, steps, frame }) {
      const lostLater = run.recording
        .slice(0, frame.cursor)
        .flatMap((event) => (event.kind === 'lost' ? event.envelope : []));
      const lost = [
        ...steps.flatMap(({ event }) => event.sent).filter((copy) => copy.lost),
        ...lostLater,
      ].filter(
        (copy) => copy.from === Number(from) && run.assembly.manifest.summary(copy.message).type === type,
      );
      return readGroup(to, run).every((id) => lost.some((copy) => copy.to === id));
    },
  },
  {
    name: 'trigger',
    pattern: new RegExp(`^R(?<replica>\\d+) has just received the ${TYPE} from (?<from>\\w+)`),
    isTrue: ({ replica, type, from }, delivery) =>
      delivery
        .stepsOf(Number(replica))
        .some(({ received }) => received?.type === type && `${received.peer}` === from.replace('R', '')),
  },
  {
    name: 'down',
    pattern: new RegExp(`(?:^|leader, |because )(?<group>${GROUP}),? (?:is|are) down`),
    isTrue({ group }, { run, frame, from }) {
      const isDown = (id: number, cursor: number) => run.recording.stateAt(id, cursor) === null;
      const cursors = Array.from({ length: frame.cursor - from + 1 }, (_, offset) => from + offset);
      return readGroup(group, run).every((id) => cursors.some((cursor) => isDown(id, cursor)));
    },
  },
];

export function judgeRemarks(sentence: string, delivery: Delivery) {
  return REMARKS.flatMap(({ name, pattern, isTrue }) => {
    const found = pattern.exec(sentence);
    return found === null ? [] : { name, isTrue: isTrue(found.groups, delivery) };
  });
}
