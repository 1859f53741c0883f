/** The label of a replica in `ring and accounts`: what has happened to it, its votes, and its balances. */
import type { ReactNode } from 'react';
import { valueColour } from '../../../../../app/format/value-colours.ts';
import type { RingDrawing } from '../../../../../app/stage/glyphs/additions.ts';
import { Label } from '../../../../../app/stage/glyphs/label.tsx';
import { estimateWidth, type LabelLine } from '../../../../../app/stage/glyphs/lines.ts';
import { type LabelContext, lockLine, statusLine } from '../../../../../app/stage/glyphs/replica-lines.ts';
import { actsAsLeader, describeRole, isLiar } from '../../../../../app/stage/glyphs/roles.ts';
import { Quorum, quorumWidth } from '../../../../../app/stage/glyphs/seats.tsx';
import { hasTimedOut, runningTimer } from '../../../../../app/stage/glyphs/timers.ts';
import { type ShownVotes, seatedVoters, shownVotes } from '../../../../../app/stage/glyphs/votes.ts';
import { type Box, boxWithin, LEADING, SEATS_HEIGHT } from '../../../../../app/widgets/geometry/boxes.ts';
import { endpointPosition, TEXT } from '../../../../../app/widgets/geometry/geometry.ts';
import { asDisplayed } from '../../../../../app/widgets/measured-names.ts';
import type { Reports } from '../../../../../core/kernel/shown/reason.ts';
import { endpointNames, formatCount } from '../../../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../../../../../session/frames/frame.ts';
import { speaksOf } from '../../../../../session/frames/step-focus.ts';
import type { RingAccounts } from '../../model/accounts.ts';
import { splitLabel } from './ring-layout.ts';

export interface LabelSubject {
  readonly replica: ReplicaFrame;
  readonly telling: LabelContext;
  readonly accounts: RingAccounts;
  /** True if the learner plays the liars. */
  readonly playsLiars: boolean;
  /** While a point shows reports, they take the place of the votes. */
  readonly reports?: Reports | undefined;
}

const ROW_HEIGHT = 15;
const PADDING = 6;
/** A narrower card leaves out the currency. */
const CURRENCY_FROM = 108;

export function AccountLabel({ layout, ...subject }: LabelSubject & RingDrawing): ReactNode {
  const { replica, telling, accounts } = subject;
  const box = layout.labels[replica.id];
  // A phone hides the ring while a card is open, and then the ring has no width.
  if (box === undefined || layout.width === 0) return null;
  const at = endpointPosition(layout, replica.id);
  const { card, rest } = splitLabel(box, at, layout);
  const lines = listLines(subject);
  if (!accounts.balances[replica.id]?.length)
    return (
      <g className="account-label">
        <Label lines={lines} box={{ ...rest, bottom: box.bottom }} near={at} />
      </g>
    );
  const votes = rest.bottom - rest.top < SEATS_HEIGHT ? null : seatedVotes(subject);
  const width = votes ? quorumWidth(votes, rest.right - rest.left) : 0;
  const foot = { x: (rest.left + rest.right) / 2, y: rest.bottom - (votes ? SEATS_HEIGHT : 0) };
  const rows = Math.floor((foot.y - rest.top + 1) / LEADING);
  const near = card.left === rest.left ? foot : at;
  const seatsLeft = boxWithin(rest, near, width, 0).left;
  const edge = boxWithin(card, at, 0, 0);
  const share = layout.level.glyph / 2 / Math.hypot(edge.left - at.x, edge.top - at.y);
  const rim = { x: at.x + share * (edge.left - at.x), y: at.y + share * (edge.top - at.y) };
  return (
    <g className="account-label" fontSize={TEXT}>
      <path className="account-tie" d={`M${rim.x} ${rim.y}L${edge.left} ${edge.top}`} />
      <Label lines={lines} box={{ ...rest, top: foot.y - rows * LEADING, bottom: foot.y }} near={near} />
      {votes?.ring.hue === 'vote2' && (
        <rect
          className="second-round"
          x={seatsLeft - 1}
          y={foot.y}
          width={width + 2}
          height={SEATS_HEIGHT - 2}
          rx={3}
        />
      )}
      {votes && <Quorum votes={votes} x={seatsLeft} y={foot.y + SEATS_HEIGHT / 2 - 1} width={width} />}
      <BalanceCard id={replica.id} accounts={accounts} frame={telling.frame} box={card} />
    </g>
  );
}

interface BalanceCardProps {
  readonly id: number;
  readonly accounts: RingAccounts;
  readonly frame: Frame;
  readonly box: Box;
}

/** A balance that has changed is bold. One that has grown lies on the colour of its payment. */
function BalanceCard({ id, accounts, frame, box }: BalanceCardProps): ReactNode {
  const width = box.right - box.left;
  const balances = accounts.balances[id] ?? [];
  const changed = balances.filter(({ before, now }) => now !== before).map(({ account }) => account);
  return (
    <g className="account-card" transform={`translate(${box.left} ${box.top})`}>
      <rect width={width} height={box.bottom - box.top} rx={PADDING} />
      {balances.map(({ account, before, now }, index) => {
        const isChanged = now !== before;
        const received = accounts.payments.filter(({ payee }) => payee === account);
        const payment = isChanged && (received.find(({ payer }) => changed.includes(payer)) ?? received[0]);
        const [number = ''] = now.split(/\s/);
        const amount = width < CURRENCY_FROM ? number : now;
        return (
          <g
            key={account}
            transform={`translate(0 ${1.5 + index * ROW_HEIGHT})`}
            data-changed={isChanged}
            data-colour={payment ? valueColour(frame, payment.letter) : undefined}
          >
            {payment && <rect x={1.5} width={width - 3} height={ROW_HEIGHT} rx={PADDING - 1.5} />}
            <text x={PADDING} y={TEXT}>
              {shorten(asDisplayed(`Account ${account}`), width - 2 * PADDING - estimateWidth(amount))}
            </text>
            <text x={width - PADDING} y={TEXT} textAnchor="end">
              {amount}
            </text>
          </g>
        );
      })}
    </g>
  );
}

function shorten(name: string, width: number): string {
  const share = width / estimateWidth(name);
  return share >= 1 ? name : `${name.slice(0, Math.max(1, share * name.length - 2))}…`;
}

export function describeAccounts(subject: LabelSubject): string {
  const { replica, accounts } = subject;
  const votes = seatedVotes(subject);
  const parts = [
    `R${replica.id}`,
    describeRole(replica),
    ...listLines(subject).flatMap(({ forms }) => forms[0]?.split(', ') ?? []),
    ...(votes ? [`counts ${endpointNames(seatedVoters(votes.ring))}`] : []),
    ...(accounts.balances[replica.id] ?? []).map(({ account, now }) => `account ${account} has ${now}`),
  ];
  return [...new Set(parts)].join(', ');
}

/** The votes stay after the payment. Null if the replica needs nobody's vote. */
export function countedVotes(replica: ReplicaFrame, telling: LabelContext): ShownVotes | null {
  const votes = shownVotes(replica, { ...telling, keepsVotes: true, replacesBoard: true });
  if (votes === null || votes.ring.threshold === 1) return null;
  // A replica that has learnt the decision from others does not wait for the missing votes.
  const hasDecided = replica.glyph?.change === null && replica.glyph.executedSlot >= telling.slot;
  return hasDecided && votes.ring.count < votes.ring.threshold ? null : votes;
}

/** The votes that the replica counts, or those that prove its report. */
function seatedVotes({ replica, telling, reports }: LabelSubject): ShownVotes | null {
  if (reports === undefined) return countedVotes(replica, telling);
  const { frame } = telling;
  const { value, signers } = reports.reports.find(({ from }) => from === replica.id) ?? {};
  if (!value || !signers?.length) return null;
  const name = frame.letters?.[value] ?? null;
  const segments = frame.replicas.map(({ id }) => (signers.includes(id) ? 'heard' : 'none'));
  const count = signers.length;
  const ring = { label: '', hue: 'vote1', segments, proposer: null, count, threshold: count } as const;
  return { ring, colour: valueColour(frame, name), name, view: null };
}

/** "reports A" and "prepared in view 0". The leader also says what follows from the reports. */
function reportLines(replica: ReplicaFrame, { reports, chosen }: Reports, { letters }: Frame): LabelLine[] {
  const report = reports.find(({ from }) => from === replica.id);
  const nameOf = (value: string): string => letters?.[value] ?? 'a value';
  const lines: LabelLine[] = [];
  if (report?.value) lines.push({ forms: [`reports ${nameOf(report.value)}`], tone: 'strong' });
  else if (report) lines.push({ forms: ['reports nothing', 'empty report'], tone: 'plain' });
  if (actsAsLeader(replica) && report) {
    const forms = chosen ? [`must keep ${nameOf(chosen)}`] : ['is free to choose', 'may choose'];
    lines.push({ forms, tone: 'strong' });
  }
  if (report?.value) lines.push({ forms: [report.note, report.note.replace(/^\S+ /, '')], tone: 'plain' });
  return lines;
}

function listLines({ replica, telling, playsLiars, reports }: LabelSubject): LabelLine[] {
  const yours = playsLiars && isLiar(replica) ? [replica.id] : [];
  const status = statusLine(replica, { ...telling, yours, replacesBoard: true });
  if (reports) return [...reportLines(replica, reports, telling.frame), ...(status ? [status] : [])];
  const votes = countedVotes(replica, telling);
  const count = votes && (meaningLine(replica, votes, telling) ?? countLine(votes));
  return [namedLock(replica, telling) ?? status, count].filter((line) => line !== null);
}

/** The lock of an honest replica that is up, in a beat that speaks of locks. */
function namedLock(replica: ReplicaFrame, telling: LabelContext): LabelLine | null {
  if (replica.glyph === null || isLiar(replica) || !speaksOf('locks', telling.unused)) return null;
  const line = lockLine(replica.glyph, telling);
  return line && { ...line, tone: 'strong' };
}

/** What the seats mean, where their number would not explain the picture: "prepared A", "no proposal". */
function meaningLine(
  replica: ReplicaFrame,
  { ring, name }: ShownVotes,
  { slot }: LabelContext,
): LabelLine | null {
  const isFull = ring.count >= ring.threshold;
  if (ring.hue === 'change' && isFull && runningTimer(replica) && !hasTimedOut(replica))
    return { forms: ['starts a new timer', 'new timer'], tone: 'muted' };
  const entry = replica.glyph?.slots.find((one) => one.slot === slot);
  if (ring.hue !== 'vote1' || entry === undefined) return null;
  if (name === null)
    return entry.level === 0 ? { forms: ['votes, no proposal', 'no proposal'], tone: 'muted' } : null;
  // Where there are locks, they say what a quorum means.
  return isFull && entry.level === 2 && replica.glyph?.lock === undefined
    ? { forms: [`${entry.phase} ${name}`, entry.phase], tone: 'strong' }
    : null;
}

/** "3 votes for A", "B: 1 vote short", "2 COMMITs short" */
function countLine(votes: ShownVotes): LabelLine {
  const { count, threshold, hue, label, answer } = votes.ring;
  const { name } = votes;
  if (hue === 'change') {
    const share = `${Math.min(count, threshold)} of ${threshold}`;
    return { forms: [`${share} for a change`, share], tone: 'muted' };
  }
  const noun = hue === 'vote1' ? 'vote' : label;
  // Votes for nil have no colour, so even the shortest form must name them.
  if (answer !== undefined)
    return { forms: [`${formatCount(count, noun)} for ${answer}`, `${count} for ${answer}`], tone: 'strong' };
  const held = formatCount(threshold, noun);
  if (count >= threshold) return { forms: name ? [`${held} for ${name}`, held] : [held], tone: 'muted' };
  const missing = `${formatCount(threshold - count, noun)} short`;
  const named = name ? [`${name}: ${missing}`] : [];
  return { forms: [...named, missing, `${threshold - count} short`], tone: 'strong' };
}
