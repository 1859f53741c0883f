/** Checks what a caption says about the life of a log: passed slots, checkpoints, gaps and catching up. */
import type { Delivery } from './captions.ts';
import { glyphOf } from './consequences.ts';
import { areValues, GROUP, MARK, nameOnStage, readGroup, VALUES } from './reading.ts';

type Judge = (words: Readonly<Record<string, string>>, delivery: Delivery) => boolean;

const SLOTS = String.raw`slots? \d+(?: to \d+|(?:, \d+)* and \d+)?`;
const VALUE = `(?:${MARK}[^${MARK}]*${MARK}|a no-op)`;
const SHARED = new RegExp(
  String.raw`(?<values>${VALUE}(?:, ${VALUE})* and (?:${VALUE}|(?<more>\d+) more values)) ` +
    `(?<word>in|for) (?=slots)(?<slots>${SLOTS})`,
);

const CLAIMS: Readonly<Record<string, readonly [pattern: string, isTrue: Judge]>> = {
  'passed slots': [
    `^Before that, (?<slots>${SLOTS}) (?:was|were) committed`,
    ({ slots }, { past }) => readSlots(slots).every((slot) => listCommits(past).some((c) => c.slot === slot)),
  ],
  'passed blocks': [
    `^Before that, everything up to (?<value>${VALUES}) was committed`,
    ({ value }, { past, frame, run }) =>
      listCommits(past).some(({ digest }) => areValues(value, [digest], frame, run)),
  ],
  'filled gap': [
    String.raw`^A no-op has filled the gap in slot (?<slot>\d+)`,
    ({ slot }, { steps, frame, run }) =>
      listCommits(steps).some((c) => c.slot === Number(slot) && nameOnStage(c.digest, frame, run) === null),
  ],
  'missed checkpoint': [
    `^(?<group>${GROUP}) (?:is|are) behind, and miss(?:es)? this checkpoint`,
    ({ group }, { steps, frame, run }) => {
      const slot = Math.max(...steps.flatMap((step) => step.effects('stable')).map((stable) => stable.slot));
      return readGroup(group, run).every((id) => (frame.replicas[id].glyph?.executedSlot ?? 0) < slot);
    },
  ],
  'state transfer': [
    String.raw`^(?<group>${GROUP}) catch(?:es)? up by .* slot (?<slot>\d+)`,
    ({ group, slot }, { run, stepsOf }) =>
      readGroup(group, run).every((id) =>
        stepsOf(id).some((step) => step.effects('restore').some((restore) => restore.slot === Number(slot))),
      ),
  ],
  'caught up': [
    `^(?<group>${GROUP}) (?:has|have) now caught up`,
    ({ group }, delivery) =>
      readGroup(group, delivery.run).every(
        (id) =>
          delivery.stepsOf(id).some(({ commits }) => commits.length > 0) &&
          delivery.frame.replicas.every(
            ({ glyph }) => (glyph?.executedSlot ?? 0) <= glyphOf(id, delivery).executedSlot,
          ),
      ),
  ],
  'leader behind': [
    String.raw`^R(?<leader>\d+) will lead \w+ (?<view>\d+), .* only (?<group>${GROUP}) (?:has|have) reached it`,
    ({ leader, view, group }, delivery) =>
      // It may still lead an earlier view.
      (!glyphOf(Number(leader), delivery).leaders.includes(Number(leader)) ||
        glyphOf(Number(leader), delivery).view < Number(view)) &&
      !readGroup(group, delivery.run).includes(Number(leader)),
  ],
  'past loss': [
    `from (?<group>${GROUP}) (?:was|were) lost before the network healed`,
    ({ group }, { run, from, frame }) => {
      const events = run.recording.slice(from, frame.cursor);
      const lost = events.flatMap((event) => (event.kind === 'lost' ? event.envelope : event.sent));
      const isMended = (copy) => !frame.cuts.some(([a, b]) => a === copy.from && b === copy.to);
      return readGroup(group, run).every((id) => lost.some((copy) => copy.from === id && isMended(copy)));
    },
  ],
};

export function judgeLog(sentence: string, delivery: Delivery) {
  return Object.entries(CLAIMS).flatMap(([name, [pattern, isTrue]]) => {
    const found = new RegExp(pattern).exec(sentence);
    return found === null ? [] : { name, isTrue: isTrue(found.groups, delivery) };
  });
}

/** "R0 proposes A and B for slots 1 and 2" is read as one sentence for each slot. */
export function separateSlots(sentence: string): readonly string[] {
  const found = SHARED.exec(sentence);
  if (found === null) return [sentence];
  const { values, word, more = 0 } = found.groups;
  const names = values.match(new RegExp(VALUE, 'g'));
  const slots = readSlots(found.groups.slots);
  if (names.length + Number(more) !== slots.length) throw new Error(`Values and slots differ: ${sentence}`);
  return names.map((name, at) => sentence.replace(SHARED, `${name} ${word} slot ${slots[at]}`));
}

/** The slots that a caption sums up. */
export function listPassedSlots(caption: string): readonly number[] {
  return readSlots(new RegExp(`Before that, (${SLOTS}) (?:was|were) committed`).exec(caption)?.[1] ?? '');
}

function readSlots(words: string): readonly number[] {
  const numbers = (words.match(/\d+/g) ?? []).map(Number);
  const [first, last] = numbers;
  return words.includes(' to ') ? Array.from({ length: last - first + 1 }, (_, at) => first + at) : numbers;
}

function listCommits(steps: Delivery['steps']) {
  return steps.flatMap(({ commits }) => commits);
}
