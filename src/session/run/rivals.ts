/** Tells the story of two payments that the user has sent to spend the same money. */
import { hasTrait } from '../../core/kernel/commands/traits.ts';
import { type ScenarioCommand, toMicroseconds } from '../../core/scenario/types.ts';
import type { ClientFrame, Frame } from '../frames/frame.ts';
import type { PageRun } from './page-run.ts';

/** They are news when they have just been sent, and when the second answer has just arrived. */
export function rivalsAt(run: PageRun, frame: Frame): Pick<Frame, 'rivals'> {
  const acts = run.session.interventions.filter(({ atMs }) => toMicroseconds(atMs) <= frame.at);
  const act = acts.findLast((command) => isRivalPayment(command, acts));
  const second = act?.do === 'submit' ? frame.clients[Number(act.client)] : undefined;
  const first = second && frame.clients.find((client) => spendsSameMoney(client, second));
  if (act === undefined || first === undefined || second === undefined) return {};
  const pair = [first, second];
  const paid = pair.find(({ request }) => request?.state === 'accepted');
  const refused = pair.find(({ request }) => request?.state === 'rejected');
  if (paid !== undefined && refused !== undefined) {
    const text =
      `The payment of ${shortText(paid)} is made, and that of ${shortText(refused)} is refused. ` +
      'Both spend the same money, so the ledger accepts only the one that comes first in the log.';
    // What the user does next takes no time, but is the later news.
    const hasUserActed = frame.line?.where === 'session';
    const isNews = !hasUserActed && pair.some((client) => isJustAnswered(run, frame, client));
    return { rivals: { text, isNews } };
  }
  if (act !== acts.at(-1) || toMicroseconds(act.atMs) !== frame.at) return {};
  const text =
    `Account ${first.request?.account} tries to spend the same money twice. ` +
    `One client sends ${shortText(first)}, and another sends ${shortText(second)}.`;
  return { rivals: { text, isNews: true } };
}

export function hasRivalPayments({ session }: PageRun): boolean {
  return session.interventions.some((act) => isRivalPayment(act, session.interventions));
}

/**
 * A liar's second payment belongs to the story of its lie. A challenge tells its own story too, and its
 * script never asks for a new client.
 */
function isRivalPayment(act: ScenarioCommand, acts: readonly ScenarioCommand[]): boolean {
  if (act.do !== 'submit' || act.row.nonce === undefined || !act.newClient || act.to !== undefined)
    return false;
  return !acts.some((other) => other.atMs === act.atMs && hasTrait(other, 'isLie'));
}

/** A ledger executes only one operation of an account with each nonce. */
function spendsSameMoney(a: ClientFrame, b: ClientFrame): boolean {
  const one = a.request?.operation;
  const other = b.request?.operation;
  if (one?.row.kind !== 'transfer' || other?.row.kind !== 'transfer') return false;
  return one.account === other.account && one.nonce === other.nonce && one.row.to !== other.row.to;
}

function shortText({ request }: ClientFrame): string {
  return request?.operation?.short ?? '';
}

function isJustAnswered(run: PageRun, { at }: Frame, { tallies }: ClientFrame): boolean {
  const last = tallies?.[0]?.replies.findLast(({ standing }) => standing === 'counts');
  return last !== undefined && run.recording.log.index.timeOf(last.event) === at;
}
