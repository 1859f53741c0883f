/** The lines of a payment's row. Each comes in several forms, from the longest to the shortest. */

import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { splitWords } from '../../../core/text/display-names.ts';
import { endpointNames, formatCount, sentenceCase } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RequestRow } from '../../../session/frames/requests.ts';
import { isFooled, isPerson } from '../../../session/frames/text/clients.ts';
import { fitLines, type LabelLine } from '../glyphs/lines.ts';
import { countReplies } from './reply-seats.ts';

const MAX_TITLE_ROWS = 4;
const BRIEF_TITLE_ROWS = 2;

/** Who pays whom. A brief title leaves out the amount before it takes a second row. */
export function listTitles(
  row: RequestRow,
  frame: Frame,
  width: number,
  isBrief: boolean,
): readonly string[] {
  const { kind, account, amount, words } = row;
  const payer = namePayer(row, frame);
  if (kind === 'read') return [`${payer}’s balance`, `${payer}\nreads the balance`, 'A read'];
  if (kind === 'other') {
    const asked = account === undefined ? sentenceCase(words) : `${payer}: ${words}`;
    return [wrapTitle(asked, width, isBrief ? BRIEF_TITLE_ROWS : MAX_TITLE_ROWS), payer, 'A request'];
  }
  const payee = `account ${row.payee}`;
  const pair = `${payer} to ${payee}`;
  const twoRows = [`${pair}\n${amount}`, `${payer}\n${amount} to ${payee}`, `${payer}\nto ${payee}`];
  return [`${pair}, ${amount}`, ...(isBrief ? [pair] : []), ...twoRows, payer, 'A payment'];
}

/** Breaks a title between its words. If it needs more rows than it gets, it ends with an ellipsis. */
function wrapTitle(title: string, width: number, maxRows: number): string {
  const fits = (text: string): boolean => fitLines([{ forms: [text], tone: 'plain' }], width, 1).length > 0;
  const rows: string[] = [];
  for (const word of splitWords(title)) {
    const longer = `${rows.at(-1)} ${word}`;
    if (rows.length > 0 && fits(longer)) rows[rows.length - 1] = longer;
    else rows.push(word);
  }
  return rows.slice(0, maxRows).join('\n') + (rows.length > maxRows ? '…' : '');
}

/** Where the captions call a client by its id, its row must show that id too. */
function namePayer({ client: id, account }: RequestRow, frame: Frame): string {
  const client = frame.clients.find((other) => other.id === id);
  // Account 0 is the gateway, which only signs for others.
  if (!account) return id;
  if (client !== undefined && isPerson(client, frame)) return `Account ${account}`;
  // The name of such a client already has its id: "Alice (c1)".
  if (frame.names?.clients?.[id] !== undefined) return frame.viewer === undefined ? id : `Account ${account}`;
  return `${id}: account ${account}`;
}

/** The state comes first. The other lines are left out, from the last one, if the list is full. */
export function listStateLines(row: RequestRow, frame: Frame): readonly LabelLine[] {
  const { state, answer, sentAt, resentAt, onlyReplica } = row;
  const isStuck = ['ignored', 'held-back', 'lost', 'down', 'discarded'].includes(state.kind);
  const lines: LabelLine[] = [{ forms: listStates(row, frame), tone: isStuck ? 'strong' : 'muted' }];
  const add = (tone: LabelLine['tone'], ...forms: string[]): void => void lines.push({ forms, tone });
  const client = frame.clients.find(({ id }) => id === row.client);
  const tally = client?.tallies?.find(({ timestamp }) => timestamp === row.timestamp);
  if (tally && isFooled(tally)) lines.push({ forms: ['wrong answer'], tone: 'broken', sign: 'broken' });
  if (answer === undefined && frame.viewer === undefined) {
    const ignoring = row.states.flatMap((other, id) => (other?.kind === 'ignored' ? id : []));
    if (state.kind === 'held' && ignoring.length > 0) add('strong', ...nameWith('ignored by', ignoring));
    const cut = listCutForms(row, frame);
    if (cut.length > 0) add('strong', ...cut);
    if (client && tally?.replies.length) add('plain', ...countReplies(client, tally));
  }
  if (onlyReplica !== undefined) add('muted', `sent only to R${onlyReplica}`, `only to R${onlyReplica}`);
  if (row.isExecutedOnce) add('plain', 'sent again, executed once', 'sent again,\nexecuted once');
  // Only a payment that has met some trouble tells its time, so that the others stay short.
  if (sentAt !== undefined && (isStuck || resentAt !== undefined)) {
    const time = formatWait((answer?.at ?? frame.at) - sentAt);
    if (answer === undefined) add('muted', `waiting for ${time}`, `waiting ${time}`);
    else add('muted', `answer took ${time}`, `took ${time}`);
  }
  return lines;
}

function listStates(row: RequestRow, frame: Frame): readonly string[] {
  const { state, replicas, answer } = row;
  const place = 'place' in state && state.place && (row.blockName ?? `slot ${state.place.number}`);
  const inPlace = (word: string): string[] => (place ? [`${word} in ${place}`, word] : [word]);
  switch (state.kind) {
    case 'on-its-way':
      return nameWith('on its way to', replicas, 'on its way');
    case 'received':
    case 'ignored':
      return nameWith(`${state.kind} by`, replicas, state.kind);
    case 'held':
      return frame.viewer === undefined
        ? nameWith('held by', replicas, 'held')
        : [`held for ${formatWait(frame.at - state.since)}`, 'held'];
    case 'held-back':
      return nameWith('held back by', replicas, 'held back');
    case 'down':
      return nameWith('lost in the crash of', replicas, 'lost in a crash');
    case 'lost':
      return ['lost on its way', 'lost'];
    case 'unheard':
      return ['not received'];
    case 'proposed':
      return [`proposed in ${place}`, `in ${place}`, 'proposed'];
    case 'discarded':
      return [`discarded from ${place}`, 'discarded'];
    case 'executed':
      return inPlace('executed');
    case 'refused':
      return listRefusals(row);
    case 'answered':
      if (answer === undefined) return ['answered'];
      if (row.kind === 'read') return [`answer: ${answer.says}`, answer.says, 'answered'];
      return answer.isRefusal ? listRefusals(row) : [...inPlace(answer.says), 'answered'];
  }
}

function listRefusals({ states }: RequestRow): readonly string[] {
  const [reason] = states.flatMap((state) => (state?.kind === 'refused' && state.reason) || []);
  return reason ? [`refused: ${reason}`, `refused:\n${reason}`, 'refused'] : ['refused'];
}

/** Names the smaller group: the replicas that the client still reaches, or the others. */
function listCutForms({ client }: RequestRow, { cuts, replicas }: Frame): readonly string[] {
  const ids: readonly ReplicaId[] = replicas.map(({ id }) => id);
  const lost = ids.filter((id) => cuts.some((link) => link.includes(client) && link.includes(id)));
  const reached = ids.filter((id) => !lost.includes(id));
  if (lost.length === 0) return [];
  if (reached.length === 0) return ['cut off from all', 'cut off'];
  const [verb, group] = reached.length < lost.length ? ['reaches only', reached] : ['cut off from', lost];
  const names = endpointNames(group);
  return [`${verb} ${names}`, `${verb}\n${names}`, `${formatCount(lost.length, 'link')} cut`];
}

/** "held by R1 and R2", "held by 2 replicas", and then the shortest form. */
function nameWith(words: string, replicas: readonly ReplicaId[], shortest?: string): readonly string[] {
  const counted = `${words} ${formatCount(replicas.length, 'replica')}`;
  const named = `${words} ${endpointNames(replicas)}`;
  const listed = `${words} ${replicas.map((id) => `R${id}`).join(', ')}`;
  return [named, listed, counted, ...(shortest === undefined ? [] : [shortest])];
}

/** Fractions of a millisecond would only make the line longer. */
function formatWait(time: TimeUs): string {
  return inMs(Math.round(time / 1000) * 1000);
}
