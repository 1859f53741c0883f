/** Names a client, and puts the replies that it holds into words. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { clientName } from '../../../core/text/display-names.ts';
import { endpointNames, sentenceCase } from '../../../core/text/names.ts';
import type { ClientFrame, Frame, ReplyTally } from '../frame.ts';
import { payeeOf } from './client-names.ts';

/** "account 1" if that account has a name, which the page then puts in its place. Otherwise null. */
export function referToOwner(account: number | undefined, { names }: Frame): string | null {
  return clientName(account, names) === null ? null : `account ${account}`;
}

/**
 * Shown as "Alice", with an addition if that could mean another client. Null for a single nameless client.
 */
export function nameClient(client: ClientFrame, frame: Frame): string | null {
  const { clients } = frame;
  const account = client.request?.account;
  const name = referToOwner(account, frame);
  if (name === null) return clients.length > 1 ? `Client ${client.id}` : null;
  if (clients.length === 1) return sentenceCase(name);
  return frame.names?.clients?.[client.id] ? `Client ${client.id}` : sentenceCase(`${name} (${client.id})`);
}

/** The account for which all these clients act, if it has a name. Otherwise null. */
export function referToPayer(clients: readonly ClientFrame[], frame: Frame): string | null {
  const [account, ...others] = new Set(clients.flatMap(({ request }) => request?.account ?? []));
  return others.length === 0 ? referToOwner(account, frame) : null;
}

/** False if sentences use the client's id, which the picture must then show. */
export function isPerson({ id, request, unknown }: ClientFrame, { names }: Frame): boolean {
  if (names?.clients === undefined) return false;
  const isIdle = request === null && unknown !== true;
  return isIdle || names.clients[id]?.endsWith(`(${id})`) === false;
}

/** From the longest to the shortest: "Alice (paying Tom)", "Alice to Tom" and "to Tom". */
export function listNameForms(client: ClientFrame, frame: Frame): readonly string[] {
  if (client.request === null && !client.unknown && isPerson(client, frame)) return ['Client'];
  const name = nameClient(client, frame) ?? 'Client';
  const payer = referToOwner(client.request?.account, frame);
  const payee = referToOwner(payeeOf(client), frame);
  return isPerson(client, frame) && payer && payee
    ? [name, `${payer} to ${payee}`, `to ${payee}`]
    : [name, client.id];
}

export function isFooled({ isAccepted, replies }: ReplyTally): boolean {
  return isAccepted && replies.some(({ standing, isWrong }) => standing === 'counts' && isWrong);
}

/** "1,075 USD from R0 (not believed); 75 USD from R1 and R2 (accepted)" */
export function describeTally(tally: ReplyTally): string {
  const { withheld = [], lost = [] } = tally.missing ?? {};
  const accepted = isFooled(tally) ? 'accepted, but wrong' : 'accepted';
  const parts = [...groupBy(tally.replies, ({ says }) => says)].map(([says, equal]) => {
    const words = `${says} from ${endpointNames(equal.map(({ from }) => from))}`;
    if (!tally.isAccepted) return words;
    return `${words} (${equal[0].standing === 'differs' ? 'not believed' : accepted})`;
  });
  if (withheld.length > 0) parts.push(`withheld by ${endpointNames(withheld)}`);
  if (lost.length > 0) parts.push(`lost on the way from ${endpointNames(lost)}`);
  return parts.join('; ') || 'none';
}
