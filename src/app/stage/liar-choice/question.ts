/** The words of a choice: its question, and the name of the message that it is about. */
import { PRETENCE_RULE } from '../../../core/kernel/lie.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import type { Fact, FactKind } from '../../../session/frames/narration.ts';
import type { Choosing } from '../../store/state/choosing.ts';

interface Question {
  readonly headline: string;
  readonly rest: string;
}

/** It fits votes, and also acknowledgements, decisions, orders and relayed values. */
const GENERAL_QUESTION: Question = {
  headline: 'What do you tell each replica?',
  rest: 'Each replica can act only on what reaches it.',
};

const QUESTIONS: Readonly<Record<LiarChoice['kind'], Question>> = {
  proposal: {
    headline: 'What do you propose to each replica?',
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

/** What the user should know before choosing. */
const NEWS: readonly FactKind[] = ['decision', 'takeover', 'timeout', 'refusal', 'quorum', 'proposal'];

/** The question takes the caption's place, so its second line tells what the others have just done. */
export function askQuestion(
  { liar, kind, situation }: LiarChoice,
  frame: Frame,
  { play }: Choosing,
): Question {
  const question = frame.task !== undefined && kind !== 'report' ? GENERAL_QUESTION : QUESTIONS[kind];
  const headline = `You are R${liar}. ${question.headline}`;
  if (play === 'pressed')
    return { headline, rest: 'Nothing is sent until you have chosen. Press Deliver, and the run plays on.' };
  return { headline, rest: situation ?? findNews(frame) ?? question.rest };
}

/** The narrator speaks of the liar's messages as sent, so its sentences about those are left out. */
function findNews({ narration, replicas }: Frame): string | undefined {
  const { facts = [], sentences = [] } = narration ?? {};
  const isByHonest = ({ who }: Fact): boolean =>
    who.some((id) => typeof id === 'number' && replicas[id]?.behaviour === 'honest');
  const [first] = facts;
  // A false leader should know why the others will listen to it. The first two sentences say that.
  if (first?.code === PRETENCE_RULE) return sentences.slice(0, 2).join(' ');
  if (first === undefined || !NEWS.includes(first.kind) || !isByHonest(first)) return undefined;
  return facts.every(isByHonest) ? sentences.join(' ') : sentences[0];
}

/** "PREPARE, slot 3" */
export function describeStatement(choice: LiarChoice, frame: Frame): string {
  return [choice.about.type, describePlace(choice, frame)].filter((part) => part !== '').join(', ');
}

/** "view 1, slot 3". The first view goes without saying if there is a slot. */
export function describePlace({ liar, about, kind }: LiarChoice, frame: Frame): string {
  const viewWord = frame.replicas[liar]?.glyph?.viewWord ?? 'view';
  // A block's height is its slot.
  const hasSlot = about.slot !== undefined && frame.task === undefined && kind !== 'block';
  const hasView = about.view !== undefined && viewWord !== '' && (about.view > 0 || !hasSlot);
  const parts = [hasView && `${viewWord} ${about.view}`, hasSlot && `slot ${about.slot}`];
  return parts.filter((part) => part !== false).join(', ');
}
