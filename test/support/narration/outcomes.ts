/** Checks what a caption says has come of a fault: a failed lie, a split vote, a gap, a replica left out. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Delivery } from './captions.ts';
import { glyphOf, membersOf, readHeadlineGroup } from './consequences.ts';
import { areValues, GROUP, readGroup, VALUES } from './reading.ts';
import { weigh } from './votes.ts';

type Judge = (
  words: Readonly<Record<string, string>>,
  delivery: Delivery,
  subject: readonly ReplicaId[],
) => boolean;

const CLAIMS: Readonly<Record<string, readonly [pattern: string, isTrue: Judge]>> = {
  'failed lie': [
    '^(?:Your|The) lie has failed',
    (_, { past }) => {
      const commits = past.filter(({ isHonest }) => isHonest).flatMap((step) => step.commits);
      const decided = new Map(commits.map(({ slot, digest }) => [slot, digest]));
      const areEqual = commits.every(({ slot, digest }) => decided.get(slot) === digest);
      return areEqual && past.some(({ isHonest }) => !isHonest);
    },
  ],
  'only quorum': [
    `^Only (?<value>${VALUES}) has a quorum`,
    ({ value }, delivery) =>
      weigh(membersOf(delivery), listBackers(value, delivery)) >= membersOf(delivery).quorum,
  ],
  'spent votes': [
    `would take (?<needed>\\d+) votes, but (?<group>${GROUP}) ha\\w+ given .* to (?<value>${VALUES})`,
    ({ needed, group, value }, delivery) =>
      Number(needed) === membersOf(delivery).quorum &&
      readGroup(group, delivery.run).every((id) => listBackers(value, delivery).includes(id)),
  ],
  'split vote': [
    'have split the vote, so nobody wins \\w+ (?<view>\\d+)',
    ({ view }, delivery, subject) =>
      hasNoLeader(view, delivery) &&
      subject.every((id) => glyphOf(id, delivery).change?.target === Number(view)),
  ],
  'failed election': [
    '^Nobody has won \\w+ (?<view>\\d+)',
    ({ view }, delivery) => hasNoLeader(view, delivery),
  ],
  'held-up slot': [
    `committed (?<value>${VALUES}) in slot (?<slot>\\d+), but cannot execute`,
    ({ value, slot }, delivery, subject) =>
      subject.every((id) => {
        const held = glyphOf(id, delivery).slots.find((open) => open.slot === Number(slot));
        return held?.level === 3 && areValues(value, [held.digest], delivery.frame, delivery.run);
      }),
  ],
  'open slot': [
    'still waiting for slot (?<slot>\\d+)',
    ({ slot }, delivery, subject) =>
      subject.every((id) => glyphOf(id, delivery).executedSlot === Number(slot) - 1),
  ],
  'left behind': [
    `^(?:Meanwhile, )?(?<group>${GROUP}) (?:is|are) left behind`,
    ({ group }, delivery) =>
      readGroup(group, delivery.run).every(
        (id) =>
          glyphOf(id, delivery).executedSlot < glyphOf(readHeadlineGroup(delivery)[0], delivery).executedSlot,
      ),
  ],
};

export function judgeOutcomes(sentence: string, subject: readonly ReplicaId[], delivery: Delivery) {
  return Object.entries(CLAIMS).flatMap(([name, [pattern, isTrue]]) => {
    const found = new RegExp(pattern).exec(sentence);
    return found === null ? [] : { name, isTrue: isTrue(found.groups, delivery, subject) };
  });
}

function hasNoLeader(view: string, { past }: Delivery): boolean {
  return past.every(({ glyphs: [, glyph] }) => glyph.view !== Number(view) || glyph.leaders.length === 0);
}

/** Who has sent a message for the value. A vote that goes only to the voter itself is never sent. */
function listBackers(value: string, { past, frame, run }: Delivery): readonly ReplicaId[] {
  const backing = past.filter(({ sent, cites, replica }) =>
    [...sent, ...cites.map(({ because }) => because).filter(({ to }) => to === replica)].some(({ digest }) =>
      areValues(value, [digest], frame, run),
    ),
  );
  return [...new Set(backing.map(({ replica }) => replica))];
}
