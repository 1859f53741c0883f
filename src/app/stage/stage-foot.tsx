/**
 * The line below the picture: the legend of the messages in flight, the faults, links that the run has made
 * useful, and what the picture simplifies.
 */

import { Eye, GitBranch } from 'lucide-react';
import { useRef, useState } from 'react';
import { weightOf } from '../../core/kernel/members.ts';
import { faultyCount } from '../../core/text/fault-budget.ts';
import { tooManyFaulty } from '../../core/text/faults.ts';
import { shareOfVotes } from '../../core/text/member-changes.ts';
import { pluralOf, wholeSentence } from '../../core/text/names.ts';
import { focusSlot } from '../../session/frames/focus.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { stopWords } from '../../session/playback/text/stops.ts';
import { groupDigits } from '../format/names.ts';
import { MessageMark } from '../parts/message-mark.tsx';
import { Told } from '../parts/term.tsx';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { LinkButton } from '../widgets/button.tsx';
import { useDismiss } from '../widgets/use-dismiss.ts';
import { groupWords } from './links/sides.ts';
import './stage-foot.css';

export function StageFoot() {
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  if (frame === null || info === null) return null;
  return (
    <div className="stage-foot flex-row">
      <PinnedSlot frame={frame} />
      <InFlight frame={frame} info={info} />
      <Faulty frame={frame} />
      <Groups frame={frame} />
      <Remark frame={frame} info={info} />
      <HeldBack frame={frame} />
      <BranchChip />
      <ChangeChip frame={frame} info={info} />
      <div className="stage-foot-end flex-wrap">
        <LocalViewSwitch frame={frame} />
        <Simplified info={info} />
      </div>
    </div>
  );
}

function PinnedSlot({ frame }: { readonly frame: Frame }) {
  const pinned = useUi((state) => state.pinnedSlot);
  const { pinSlot } = useActions();
  if (pinned === null) return null;
  return (
    <LinkButton onClick={() => pinSlot(null)}>
      Slot {focusSlot(frame, pinned)} stays: follow the run
    </LinkButton>
  );
}

/** Why the run stopped, or else how one acts. A broken promise is described above the picture instead. */
function Remark({ frame, info }: { readonly frame: Frame; readonly info: RunInfo }) {
  const stopped = useUi((state) => state.stopped);
  const isComposing = useUi((state) => state.composing !== null);
  if (frame.broken !== undefined || isComposing) return null;
  if (stopped !== null) return <p>{wholeSentence(stopWords(stopped))}</p>;
  const isUntouched = info.interventions.length + frame.faulty.now.length === 0 && frame.viewer === undefined;
  return isUntouched && <p>Click a replica to make it fail or lie.</p>;
}

function HeldBack({ frame }: { readonly frame: Frame }) {
  const { showSide } = useActions();
  const held = frame.inFlight.filter(({ atSender }) => atSender).length;
  if (held === 0) return null;
  return <LinkButton onClick={() => showSide('mailbox')}>Mailbox: {held} held back</LinkButton>;
}

/** The messages in flight by type, which also explains their marks. */
function InFlight({ frame, info }: { readonly frame: Frame; readonly info: RunInfo }) {
  const counts = new Map<string, number>();
  for (const { summary } of frame.inFlight) counts.set(summary.type, (counts.get(summary.type) ?? 0) + 1);
  if (frame.wayHidden === true) return null;
  if (counts.size === 0)
    return (
      <span className="chip">{frame.viewer === undefined ? 'nothing in flight' : 'nothing sent lately'}</span>
    );
  return [...counts].map(([type, count]) => {
    const style = info.protocol.messages.find((message) => message.type === type);
    const name = count === 1 ? type : pluralOf(type);
    return (
      <span key={type} className="chip" title={`${name}: ${style?.says ?? ''}`}>
        <MessageMark type={type} />
        {groupDigits(count)} {name}
      </span>
    );
  });
}

/** The link to the story of a view change. Protocols that change views by the clock have none. */
function ChangeChip({ frame, info }: { readonly frame: Frame; readonly info: RunInfo }) {
  const open = useUi((state) => state.cover === 'change');
  const { coverStage } = useActions();
  const changed = frame.replicas.some(({ glyph }) => glyph !== null && (glyph.change ?? glyph.view > 0));
  if (!(changed && info.protocol.tellsChanges) && !open) return null;
  return (
    <LinkButton title="(g)" onClick={() => coverStage(open ? null : 'change')}>
      {open ? 'Back to the stage' : 'The view change, told'}
    </LinkButton>
  );
}

const untolerated: Readonly<Record<string, string>> = {
  liar: 'liars',
  'lost-disk': 'lost disks',
  damage: 'damaged',
};

/** Shows f only where it applies: not to miners, and not to a kind of fault that is not tolerated at all. */
export function Faulty({ frame }: { readonly frame: Pick<Frame, 'faulty'> }) {
  const { now, limit, beyond: [first] = [], work } = frame.faulty;
  if (now.length === 0) return null;
  const over = tooManyFaulty(frame.faulty);
  return (
    <span className={over === null ? 'chip' : 'chip is-over'} title={over ?? undefined}>
      {first !== undefined && first.kind in untolerated ? (
        <span>
          {untolerated[first.kind]}: {first.replicas.length}, tolerated: 0
        </span>
      ) : (
        <span>
          faulty now: {shareOfVotes(weightOf(frame.faulty, now), frame.faulty) ?? faultyCount(frame.faulty)}
          {work === undefined && (
            <>
              , <Told text={`f = ${shareOfVotes(limit, frame.faulty) ?? groupDigits(limit)}`} />
            </>
          )}
          {work !== undefined && work > 0 && `, ${work} % of the work`}
        </span>
      )}
    </span>
  );
}

function Groups({ frame }: { readonly frame: Frame }) {
  if (frame.groups.length === 0) return null;
  const parts = frame.groups.map(groupWords);
  return <span className="chip">network in parts: {parts.join(' | ')}</span>;
}

/** What the picture leaves out with many replicas, and where to find it. */
function crowdNote(replicas: number): string | null {
  return CROWD_NOTES.find(([from]) => replicas >= from)?.[1] ?? null;
}

/** Each note with the number of replicas from which it applies. */
const CROWD_NOTES: readonly (readonly [number, string])[] = [
  [
    32,
    'a table instead of a ring: row sends to column, a cell is the newest message; ' +
      'Inspect shows the votes',
  ],
  [11, 'a broadcast is one line with one mark, and links and votes are left out: Inspect shows them'],
  [6, 'among many messages, a broadcast is one line with one mark: point at it to see its messages'],
];

function Simplified({ info }: { readonly info: RunInfo }) {
  const notes = [
    'the clock is simulated',
    info.authenticator === 'simulated' ? 'signatures are simulated' : null,
    crowdNote(info.replicas),
    ...info.protocol.simplified,
  ].filter((note) => note !== null);
  const whole = useRef<HTMLDetailsElement>(null);
  const [isOpen, setOpen] = useState(false);
  useDismiss(whole, isOpen, setOpen);
  return (
    <details
      ref={whole}
      className="simplified"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary className="link">What is simplified</summary>
      <ul>
        {[...new Set(notes)].map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </details>
  );
}

/**
 * The chip under the stage, shown once there are two branches: it names the open one and opens another beside
 * it.
 */
function BranchChip() {
  const branches = useUi((state) => state.info?.branches ?? null);
  const beside = useUi((state) => state.beside !== null);
  const { standBeside } = useActions();
  const open = branches?.find(({ current }) => current);
  if (branches === null || branches.length < 2 || open === undefined || beside) return null;
  const other = branches.find(({ id }) => id === open.from) ?? branches.findLast(({ current }) => !current);
  return (
    <span className="chip">
      <GitBranch size={14} /> branch {open.id} of {branches.at(-1)?.id}
      {other !== undefined && (
        <LinkButton onClick={() => void standBeside(other.id)}>
          Side by side with branch {other.id}
        </LinkButton>
      )}
    </span>
  );
}

/**
 * Switches between the true state and the knowledge of one replica, below the stage. In a replica's seat it
 * also names the replica.
 */
function LocalViewSwitch({ frame }: { readonly frame: Frame }) {
  const selection = useUi((state) => state.selection);
  const isPair = useUi((state) => state.beside !== null);
  const { setLocalView, setLocalViewBeside } = useActions();
  const { viewer } = frame;
  const chosen = selection?.kind === 'replica' ? selection.replica : 0;
  // Two stages have their own names and buttons.
  if (isPair) return null;
  if (viewer === undefined) {
    return (
      <LinkButton title="(k)" onClick={() => void setLocalView(chosen)}>
        <Eye size={14} /> What R{chosen} knows
      </LinkButton>
    );
  }
  return (
    <span className="chip is-seat">
      <strong>From R{viewer}’s seat</strong>
      {chosen !== viewer && (
        <LinkButton onClick={() => void setLocalView(chosen)}>R{chosen}’s seat</LinkButton>
      )}
      <LinkButton title="(k)" onClick={() => void setLocalView(null)}>
        What is true
      </LinkButton>

      <LinkButton
        aria-label={`What is true and what R${viewer} knows, side by side`}
        title="(Shift k)"
        onClick={() => void setLocalViewBeside(viewer)}
      >
        Side by side
      </LinkButton>
    </span>
  );
}
