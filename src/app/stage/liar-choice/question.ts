/** The words of a choice: its question, and the name of the message that it is about. */
import { PRETENCE_RULE } from '../../../core/kernel/lie.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { isHonestNews } from '../../../session/frames/honest-news.ts';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import { hasUntoleratedLiar, toleranceWords } from '../../format/tolerance.ts';
import type { Choosing } from '../../store/state/choosing.ts';

interface Question {
  readonly headline: string;
  readonly rest: string;
}

/** It fits votes, and also acknowledgements, decisions, orders and relayed values. */
const GENERAL_QUESTION: Question = {
  headline: 'What do you tell {whom}{about}?',
  rest: 'Each replica can act only on what reaches it.',
};

const QUESTIONS: Readonly<Record<LiarChoice['kind'], Question>> = {
  proposal: {
    headline: 'What do you propose to {whom}{for}?',
    rest: 'You can say anything, but only in your own name.',
  },
  vote: GENERAL_QUESTION,
  report: {
    headline: 'What do you report?',
    rest: 'You can hide what you have seen, but you cannot forge the messages of others.',
  },
  block: {
    headline: 'Do you publish your secret chain?',
    rest: 'The others can build only on the blocks that they have seen.',
  },
};

/** The question is the headline. What the others have just done follows it, unless that raises an alarm. */
export function askQuestion(choice: LiarChoice, frame: Frame, { play }: Choosing): Question {
  const { liar, kind, situation, receivers } = choice;
  const question = frame.task !== undefined && kind !== 'report' ? GENERAL_QUESTION : QUESTIONS[kind];
  const [receiver, ...others] = receivers;
  const whom = receiver !== undefined && others.length === 0 ? `R${receiver.replica}` : 'each replica';
  const slot = findSlot(choice, frame);
  const namesSlot = slot !== undefined && (slot > 1 || hasOtherSlot(slot, frame));
  const asked = question.headline
    .replace('{whom}', whom)
    .replace(/\{(about|for)\}/, namesSlot ? ` $1 slot ${slot}` : '');
  const headline = `You are R${liar}. ${asked}`;
  if (play === 'pressed')
    return { headline, rest: 'Nothing is sent until you have chosen. Press Deliver, and the run plays on.' };
  // This choice opens at once, so no caption of the act has given the warning.
  if (frame.task !== undefined && frame.at === 0 && hasUntoleratedLiar(frame.faulty))
    return { headline, rest: toleranceWords(frame) };
  const pretence = findPretence(frame, situation);
  const { facts = [], sentences = [] } = frame.narration ?? {};
  const [news, ...details] = facts.some((fact) => isHonestNews(fact, frame)) ? sentences : [];
  if (news === undefined || pretence !== undefined)
    return { headline, rest: pretence ?? situation ?? question.rest };
  const more = situation ? [situation] : details;
  const isAlarm = frame.broken !== undefined && facts[0]?.kind === 'violation';
  if (isAlarm) return { headline: news, rest: [...more, headline].join(' ') };
  return { headline, rest: [news, ...more].join(' ') };
}

/** Undefined where replicas decide once, or where the view is the slot, as a block's height is. */
function findSlot({ liar, about, kind }: LiarChoice, frame: Frame): number | undefined {
  const isViewSlot = kind === 'block' || frame.replicas[liar]?.glyph?.viewWord === 'slot';
  return frame.task !== undefined || isViewSlot ? undefined : about.slot;
}

/** True if a message of another slot is on its way, or waits for a choice. */
function hasOtherSlot(slot: number, { inFlight, choices = [] }: Frame): boolean {
  const subjects = [...inFlight.map(({ summary }) => summary), ...choices.map(({ about }) => about)];
  return subjects.some((subject) => (subject.slot ?? slot) !== slot);
}

/** A false leader is told that it pretends, and then what its message claims or why the others listen. */
function findPretence({ narration }: Frame, situation: string | undefined): string | undefined {
  if (narration?.facts[0]?.code !== PRETENCE_RULE) return undefined;
  const [pretence, whyBelieved] = narration.sentences;
  return [pretence, situation ?? whyBelieved].join(' ');
}

/** "PREPARE, slot 3" */
export function describeStatement(choice: LiarChoice, frame: Frame): string {
  return [choice.about.type, describePlace(choice, frame)].filter((part) => part !== '').join(', ');
}

/** "view 1, slot 3". The first view goes without saying if there is a slot. */
export function describePlace(choice: LiarChoice, frame: Frame): string {
  const { liar, about } = choice;
  const viewWord = frame.replicas[liar]?.glyph?.viewWord ?? 'view';
  const hasSlot = findSlot(choice, frame) !== undefined;
  // Where replicas decide once, a message without a round has view 0.
  const namesFirstView = !hasSlot && frame.task === undefined;
  const hasView = about.view !== undefined && viewWord !== '' && (about.view > 0 || namesFirstView);
  const parts = [hasView && `${viewWord} ${about.view}`, hasSlot && `slot ${about.slot}`];
  return parts.filter((part) => part !== false).join(', ');
}
