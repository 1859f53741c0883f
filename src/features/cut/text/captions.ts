/** The captions of a run under a cut. They follow from what its clients were told. */
import { payees } from '../model/cut.ts';
import type { Cited, CutSummary } from '../model/outcome.ts';
import { secondsText } from './cut.ts';

interface CutCaption {
  readonly cursor: number;
  readonly on: string;
  readonly replica?: number;
  readonly say: string;
}

const start =
  `The network is split. Account 1 pays a bitcoin to account ${payees[0]} on one side, and the same ` +
  `bitcoin to account ${payees[1]} on the other.`;

/** @param ruleAt the rule by which a payment is taken back, by the cursor after that event */
export function cutCaptions(story: CutSummary, ruleAt: (cursor: number) => string | undefined) {
  const { payments, mended } = story;
  const told = payments.flatMap(({ answer, undone, tentative, dropped }, client): readonly CutCaption[] => {
    const rule = undone && ruleAt(undone.cursor);
    const payee = `account ${payees[client]}`;
    const lost = `The payment is undone. It was confirmed, but ${payee} gets nothing.`;
    return [
      ...toldAt(
        tentative,
        `The payment to ${payee} is in a block. It is only tentative, so account 1 keeps waiting.`,
      ),
      ...toldAt(
        dropped,
        `R${dropped?.replica} switches to the other chain and drops the tentative payment to ${payee}.`,
      ),
      ...(answer ? [{ cursor: answer.cursor, on: 'answered', say: answerWords(story, client) }] : []),
      ...(rule ? [{ cursor: undone.cursor, on: rule, say: lost }] : []),
    ];
  });
  const say = `The network heals after ${secondsText(mended.at)}. Each side learns what the other did.`;
  const all = [...told, { cursor: mended.cursor + 1, on: 'heal', say }].sort((a, b) => a.cursor - b.cursor);
  return [{ on: 'start', say: start }, ...all.map(({ cursor: _, ...caption }) => caption)];
}

function toldAt(moment: Cited | undefined, say: string): readonly CutCaption[] {
  return moment ? [{ cursor: moment.cursor, on: moment.rule, replica: moment.replica, say }] : [];
}

function answerWords({ payments }: CutSummary, client: number): string {
  const [answer, other] = [payments[client]?.answer, payments[1 - client]?.answer];
  if (!answer?.paid)
    return `The payment to account ${payees[client]} is refused, because the bitcoin is already spent.`;
  const isSecond = other?.paid === true && other.cursor < answer.cursor;
  return isSecond
    ? `The second payment is confirmed too. The same bitcoin has now been spent twice.`
    : `The payment to account ${payees[client]} is confirmed. The other one is still waiting.`;
}
