/**
 * The line below the stage: the focus slot, the messages in flight by type, and what the picture simplifies.
 */
import { ChevronLeft, ChevronRight, type LucideIcon, Pin, Table2, X } from 'lucide-react';
import { faultyCount, tooManyFaulty } from '../../core/text/faults.ts';
import { pluralOf } from '../../core/text/names.ts';
import { commonView, focusSlot, lastSlot, viewWordOf } from '../../session/frames/focus.ts';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { grouped } from '../format/names.ts';
import { Told } from '../parts/term.tsx';
import { useFewControls } from '../store/hooks/use-first-screen.ts';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { showsTable } from '../store/state/state.ts';
import { MessageMark } from '../widgets/marks.tsx';
import { BranchChip } from './branch-chip.tsx';
import { groupWords } from './links/partition-band.tsx';
import { LocalViewSwitch } from './local-view-switch.tsx';
import './stage-foot.css';
import './phone.css';

export function StageFoot() {
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const few = useFewControls();
  if (frame === null || info === null) return null;
  return (
    <div className="stage-foot">
      <SlotChip frame={frame} pin={!few} />
      <InFlight frame={frame} info={info} />
      <Faulty frame={frame} />
      {(info.cluster.members ?? info.operators) && <MembersLink />}
      <BranchChip />
      <ChangeChip frame={frame} info={info} />
      {!few && <LocalViewSwitch frame={frame} />}
      <Groups frame={frame} />
      <Simplified info={info} />
      {!few && <TableSwitch />}
    </div>
  );
}

/** @param pin true if the visitor can choose another slot and keep it */
function SlotChip({ frame, pin }: { readonly frame: Frame; readonly pin: boolean }) {
  const pinned = useUi((state) => state.pinnedSlot);
  const { pinSlot } = useActions();
  const slot = focusSlot(frame, pinned);
  const Icon = pinned === null ? Pin : X;
  const act = pinned === null ? `Stay at slot ${slot}` : 'Follow the run again';
  return (
    <span className="chip">
      <span>
        <Told text={`${viewWordOf(frame)} ${commonView(frame)}, slot`} />
      </span>{' '}
      {pin && (
        <SlotButton
          act="The slot before"
          icon={ChevronLeft}
          off={slot <= 1}
          onPress={() => pinSlot(slot - 1)}
        />
      )}
      {pin ? <output>{slot}</output> : slot}
      {pin && (
        <SlotButton
          act="The next slot"
          icon={ChevronRight}
          off={slot > lastSlot(frame)}
          onPress={() => pinSlot(slot + 1)}
        />
      )}
      {pin && (
        <span className={pinned === null ? 'pin-slot' : ''}>
          <SlotButton act={act} icon={Icon} onPress={() => pinSlot(pinned === null ? slot : null)} />
        </span>
      )}
    </span>
  );
}

interface SlotButtonProps {
  readonly act: string;
  readonly icon: LucideIcon;
  readonly off?: boolean;
  readonly onPress: () => void;
}

function SlotButton({ act, icon: Icon, off = false, onPress }: SlotButtonProps) {
  return (
    <button
      type="button"
      className="button quiet icon"
      aria-label={act}
      title={act}
      disabled={off}
      onClick={onPress}
    >
      <Icon size={14} aria-hidden="true" />
    </button>
  );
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
  // On a narrow stage, several types show only their marks.
  const word = counts.size > 1 ? 'short-hidden' : 'type-word';
  return [...counts].map(([type, count]) => {
    const style = info.protocol.messages.find((one) => one.type === type);
    const name = count === 1 ? type : pluralOf(type);
    return (
      <span key={type} className="chip" title={`${name}: ${style?.says ?? ''}`}>
        <MessageMark style={style} />
        <span>
          {grouped(count)}
          <span className={word}> {name}</span>
        </span>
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
    <button type="button" className="link" title="(g)" onClick={() => coverStage(open ? null : 'change')}>
      {open ? 'Back to the stage' : <DescribedChange />}
    </button>
  );
}

/** "The view change, told", or "view change" on a narrow stage. */
function DescribedChange() {
  return (
    <span className="change-told">
      <span className="short-hidden">The </span>view change<span className="short-hidden">, told</span>
    </span>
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
          faulty<span className="short-hidden"> now</span>: {faultyCount(frame.faulty)}
          {work === undefined && (
            <>
              , <Told text={`f = ${grouped(limit)}`} />
            </>
          )}
          {work !== undefined && work > 0 && `, ${work} % of the work`}
        </span>
      )}
    </span>
  );
}

function MembersLink() {
  const open = useUi((state) => state.drawer === 'members');
  const { toggleDrawer } = useActions();
  return (
    <button type="button" className="link" aria-expanded={open} onClick={() => toggleDrawer('members')}>
      Members
    </button>
  );
}

function TableSwitch() {
  const open = useUi(showsTable);
  const { setPanel } = useActions();
  return (
    <button
      type="button"
      className="button quiet stage-table"
      aria-label="Table"
      title="The stage as tables (t)"
      aria-pressed={open}
      onClick={() => setPanel('table', !open)}
    >
      <Table2 size={16} aria-hidden="true" /> <span className="stage-table-word">Table</span>
    </button>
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
      'the Inspector shows the votes',
  ],
  [
    17,
    'a broadcast is one line with one mark; a replica is its number and its count: select it for the rest',
  ],
  [11, 'a broadcast is one line with one mark: point at it, or select a replica, to see its messages'],
  [8, 'only the messages of one replica are large: the selected one, else the one nearest to its quorum'],
];

function Simplified({ info }: { readonly info: RunInfo }) {
  const notes = [
    'the clock is simulated',
    info.authenticator === 'simulated' ? 'signatures are simulated' : null,
    crowdNote(info.replicas),
    ...info.protocol.simplified,
  ].filter((note) => note !== null);
  return (
    <details className="chip simplified">
      <summary>{info.replicas >= 8 ? `simplified: n = ${info.replicas}` : 'simplified'}</summary>
      <ul>
        {[...new Set(notes)].map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </details>
  );
}
