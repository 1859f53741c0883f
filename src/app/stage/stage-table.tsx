/**
 * The stage as text: tables of replicas, of clients, and of the messages in flight and those of the last
 * event. All can be reached with the keyboard.
 */

import type { Slot } from '../../core/kernel/ids.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import type { Cell } from '../../core/scenario/formats/csv.ts';
import { renumberAfter } from '../../core/text/display-names.ts';
import { joinWithAnd } from '../../core/text/names.ts';
import { waitingWords } from '../../core/text/waiting.ts';
import { viewWordOf, visibleRings } from '../../session/frames/focus.ts';
import type { Flight, FlightEnd, Frame, ReplicaFrame } from '../../session/frames/frame.ts';
import { describeTally, nameClient } from '../../session/frames/text/clients.ts';
import { countText, phaseWord } from '../../session/frames/text/glyphs.ts';
import { heardWords } from '../../session/local-view/text/heard.ts';
import { BoardTable } from '../board/board-table.tsx';
import { endpointName, inMs, shortDigest } from '../format/names.ts';
import { describeWaiting, nameValue } from '../format/value-names.ts';
import { carriedLetters } from '../format/values.ts';
import { CsvButton, type DataTable } from '../parts/export/csv-button.tsx';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { selectSubjectSlot } from '../store/state/subject.ts';
import { Button } from '../widgets/button.tsx';
import { Select } from '../widgets/fields/select.tsx';
import { useNamed } from '../widgets/names.ts';
import { TableHead } from '../widgets/table-head.tsx';
import {
  type AnnouncementLevel,
  SPEECH_LEVELS,
  setAnnouncementLevel,
  useAnnouncementLevel,
} from './announcement-level.ts';
import { describeRole, isLiar, listTroubles } from './glyphs/roles.ts';
import { type RootMark, rootMarks } from './glyphs/root-mark.ts';
import { countReplies } from './payments/reply-seats.ts';
import { RequestTable } from './request-table.tsx';
import './table-twin.css';

const MESSAGES_SHOWN = 200;

export function TableTwin() {
  const frame = useUi((state) => state.frame);
  if (frame === null) return null;
  return (
    <section className="table-twin flex-column" aria-label="The stage as tables">
      {frame.task === undefined && <ReplicaTable frame={frame} />}
      {frame.board && <BoardTable board={frame.board} />}
      {frame.requests && <RequestTable requests={frame.requests} now={frame.at} />}
      <MessageTable frame={frame} />
      {frame.clients.some(({ request }) => request) && <ClientTable frame={frame} />}
      <AnnouncementChoice />
    </section>
  );
}

function ReplicaTable({ frame }: { readonly frame: Frame }) {
  const named = useNamed();
  const slot = useUi(selectSubjectSlot);
  const marks = rootMarks(frame);
  const caption = `Replicas, slot ${slot}`;
  return (
    <table aria-label={named(caption)}>
      <caption>
        {named(caption)} <CsvButton name="Replicas" data={() => replicasTable(frame)} />
      </caption>
      <TableHead
        names={['replica', 'role', viewWordOf(frame), 'phase', 'votes', 'executed', 'state', 'waits for']}
      />
      <tbody>
        {frame.replicas.map((replica) => (
          <ReplicaRow key={replica.id} frame={frame} replica={replica} slot={slot} mark={marks[replica.id]} />
        ))}
      </tbody>
    </table>
  );
}

interface ReplicaRowProps {
  readonly frame: Frame;
  readonly replica: ReplicaFrame;
  readonly slot: Slot;
  readonly mark: RootMark | undefined;
}

function ReplicaRow({ frame, replica, slot, mark }: ReplicaRowProps) {
  const named = useNamed();
  const { select } = useActions();
  const { glyph, heard } = replica;
  // From another replica's seat, only the replica's last message is known.
  const status = [describeRole(replica), heard !== undefined && heardWords(heard), isLiar(replica) && 'liar'];
  const none = heard === undefined ? 'none' : 'not known';
  return (
    <tr>
      <th scope="row">
        <Button look="quiet" onClick={() => select({ kind: 'replica', replica: replica.id })}>
          {named(`R${replica.id}`)}
        </Button>
      </th>
      <td>{named([...status, ...listTroubles(replica, frame)].filter(Boolean).join(', '))}</td>
      <td>{renumberAfter('view', glyph?.view ?? heard?.view ?? none, frame.names)}</td>
      <td>{named(glyph === null ? none : phaseWord(glyph, slot))}</td>
      <td>
        {named(
          visibleRings(glyph, slot)
            .map((ring) => `${ring.label} ${countText(ring)}`)
            .join(', '),
        )}
      </td>
      <td>{renumberAfter('slot', glyph?.executedSlot ?? none, frame.names)}</td>
      <td>
        {shortDigest(replica.root)}
        {mark?.kind === 'differs' && named(`, differs at slot ${mark.slot}`)}
        {mark?.kind === 'behind' && `, ${mark.slots} behind`}
      </td>
      <td>
        {heard !== undefined
          ? none
          : replica.waiting !== null && named(describeWaiting(replica.waiting, frame))}
      </td>
    </tr>
  );
}

function ClientTable({ frame }: { readonly frame: Frame }) {
  const named = useNamed();
  return (
    <table aria-label="Clients">
      <caption>Clients</caption>
      <TableHead names={['client', 'request', 'replies', 'count']} />
      <tbody>
        {frame.clients.flatMap((client) =>
          client.tallies?.map((tally, age) => (
            <tr key={`${client.id} ${tally.timestamp}`}>
              <th scope="row">{named(nameClient(client, frame) ?? client.id)}</th>
              <td>{age === 0 ? named(client.request?.text) : 'the previous request'}</td>
              <td>{named(describeTally(tally))}</td>
              <td>{named(countReplies(client, tally)[0])}</td>
            </tr>
          )),
        )}
      </tbody>
    </table>
  );
}

function MessageTable({ frame }: { readonly frame: Frame }) {
  const named = useNamed();
  const shown = frame.inFlight.slice(0, MESSAGES_SHOWN);
  const isCut = frame.inFlight.length > shown.length;
  const caption = `${captionText(frame)}${isCut ? `, the first ${MESSAGES_SHOWN} by due time` : ''}`;
  return (
    <table aria-label={named(caption)}>
      <caption>
        {named(caption)} <CsvButton name="Messages" data={() => messagesTable(frame)} />
      </caption>
      <TableHead
        names={[
          'sender',
          'receiver',
          'type',
          ...(frame.task === undefined ? ['slot'] : []),
          'value',
          'due',
          'fate',
        ]}
      />
      <tbody>
        {frame.fates.map((fate) => (
          <MessageRow
            key={`ended${fate.id}`}
            flight={fate}
            frame={frame}
            fate={fate.why === null || fate.why === fate.fate ? fate.fate : `${fate.fate}: ${fate.why}`}
          />
        ))}
        {shown.map((flight) => (
          <MessageRow key={flight.id} flight={flight} frame={frame} fate={describeFate(flight)} />
        ))}
      </tbody>
    </table>
  );
}

function captionText({ viewer, wayHidden, inFlight }: Frame): string {
  if (wayHidden === true) return 'Messages sent from here: not shown';
  return `${viewer === undefined ? 'Messages in flight' : 'Messages sent lately'}: ${inFlight.length}`;
}

/** "in flight", with anything unusual. From its sender's seat, the fate is unknown. */
function describeFate({ held, resend, duplicate, altered, atSender, unsure }: Flight): string {
  const notes = [
    held && 'held back',
    atSender && 'not let go by its sender yet',
    resend && 'sent again',
    duplicate && 'second copy',
    altered && 'altered',
  ].filter(Boolean);
  return [unsure === true ? 'not known' : 'in flight', ...notes].join(', ');
}

interface MessageRowProps {
  readonly flight: Flight;
  readonly frame: Frame;
  readonly fate: string;
}

function MessageRow({ flight, frame, fate }: MessageRowProps) {
  const named = useNamed();
  const { select } = useActions();
  const { summary } = flight;
  return (
    <tr>
      <td>{named(endpointName(flight.from))}</td>
      <td>{named(endpointName(flight.to))}</td>
      <th scope="row">
        <Button look="quiet" onClick={() => select({ kind: 'message', id: flight.id })}>
          {summary.type}
        </Button>
      </th>
      {frame.task === undefined && <td>{renumberAfter('slot', summary.slot ?? 'none', frame.names)}</td>}
      <td>{named(flight.says ?? valueText(summary, frame))}</td>
      <td>{flight.unsure === true ? 'not known' : inMs(flight.dueAt)}</td>
      <td>{named(fate)}</td>
    </tr>
  );
}

/** The value that a message is about, and those inside it. */
function valueText(summary: MessageSummary, frame: Frame): string {
  const { type, digest, hollow, forNone } = summary;
  const letters = carriedLetters(frame, summary);
  const carried = letters.length === 0 ? null : `carries ${joinWithAnd(letters)}`;
  if (digest === null) return carried ?? 'none';
  // A request has no letter until a leader proposes it, and a checkpoint has the digest of a state.
  const unnamed = hollow || forNone || type === 'REQUEST' ? 'none' : `hash ${shortDigest(digest)}`;
  const own = nameValue(digest, frame) ?? unnamed;
  return carried === null ? own : `${own}, ${carried}`;
}

const LEVEL_LABELS: Readonly<Record<AnnouncementLevel, string>> = {
  off: 'only violations',
  summary: 'the captions',
  'every event': 'captions and details',
};

function AnnouncementChoice() {
  const level = useAnnouncementLevel();
  return (
    <label className="speech-choice flex-inline">
      A screen reader announces
      <Select
        value={level}
        options={SPEECH_LEVELS.map((name) => [name, LEVEL_LABELS[name]])}
        onChange={setAnnouncementLevel}
      />
    </label>
  );
}

/** The rows for CSV. Unknown values are empty: those of a crashed replica, or of others in a local view. */
export function replicasTable({ at, replicas }: Pick<Frame, 'at' | 'replicas'>): DataTable {
  const row = ({ id, status, behaviour, glyph, root, waiting, heard }: ReplicaFrame): readonly Cell[] => [
    at / 1000,
    endpointName(id),
    ...(heard === undefined ? [status, behaviour] : [null, null]),
    glyph?.view ?? heard?.view ?? null,
    glyph?.executedSlot ?? null,
    root,
    heard === undefined && waiting !== null ? waitingWords(waiting) : null,
  ];
  return {
    columns: [
      'time_ms',
      'replica',
      'status',
      'behaviour',
      'view',
      'executed_slot',
      'state_root',
      'waits_for',
    ],
    rows: replicas.map(row),
  };
}

/** The messages that the last event delivered, refused or lost, then those in flight. */
export function messagesTable({ fates, inFlight }: Pick<Frame, 'fates' | 'inFlight'>): DataTable {
  const row = (flight: Flight, fate: string | null): readonly Cell[] => {
    const { from, to, summary, sentAt, dueAt, atSender, unsure } = flight;
    const due = atSender || unsure ? null : dueAt / 1000;
    const { type, view, slot, digest } = summary;
    return [sentAt / 1000, due, endpointName(from), endpointName(to), type, view, slot, digest, fate];
  };
  return {
    columns: ['sent_ms', 'due_ms', 'from', 'to', 'type', 'view', 'slot', 'digest', 'fate'],
    rows: [
      ...fates.map((fate: FlightEnd) => row(fate, fate.fate)),
      ...inFlight.map((flight) => row(flight, flight.unsure === true ? null : 'on its way')),
    ],
  };
}
