/** The replicas and clients on the ring. They are buttons, and one at a time is a tab stop. */

import { useMemo } from 'react';
import type { Slot } from '../../core/kernel/ids.ts';
import type { MessageStyle } from '../../core/kernel/present.ts';
import { brokenHere } from '../../session/frames/broken-here.ts';
import { commonView, focusSlot, slotGlyph } from '../../session/frames/focus.ts';
import type { Frame, ReplicaFrame } from '../../session/frames/frame.ts';
import { type Letters, lettersOf, valueKey } from '../format/values.ts';
import { useUi } from '../store/hooks/use-store.ts';
import { ROUNDS } from '../theme/tokens.ts';
import { CLIENTS_SHOWN, type Layout } from '../widgets/geometry/geometry.ts';
import { useGestures } from './gestures.ts';
import { ClientView } from './glyphs/client.tsx';
import { ReplicaGlyphView } from './glyphs/replica.tsx';
import { rootMarks } from './glyphs/root-mark.ts';
import { cutDirection } from './links/partition-band.tsx';
import { answerOnStage } from './point-at.ts';

interface FiguresProps {
  readonly frame: Frame;
  readonly layout: Layout;
  /** True while the keyboard focus is on a message, which is then the tab stop. */
  readonly walking: boolean;
}

export function Figures({ frame, layout, walking }: FiguresProps) {
  const selection = useUi((state) => state.selection);
  const answer = useUi(answerOnStage);
  const pinned = useUi((state) => state.pinnedSlot);
  const { marked } = useGestures();
  const slot = focusSlot(frame, pinned);
  const marks = rootMarks(frame);
  const selected = selection?.kind === 'replica' ? selection.replica : null;
  const blocked = frame.blocked.length > 0;
  const ringCount = useUi(({ info }) => voteRounds(info?.protocol.messages ?? []));
  const letters = useMemo(() => lettersOf(frame), [frame]);
  const furthest = Math.max(0, ...frame.replicas.map(({ glyph }) => glyph?.executedSlot ?? 0));
  return (
    // biome-ignore lint/a11y/useSemanticElements: no HTML element is a picture whose parts are buttons.
    <svg
      className="stage-svg stage-figures"
      viewBox={`0 0 ${layout.width} ${layout.height}`}
      role="group"
      aria-label="Replicas and clients"
    >
      {frame.clients.slice(0, CLIENTS_SHOWN).map((client, index) => (
        <ClientView
          key={client.id}
          client={client}
          layout={layout}
          index={index}
          count={frame.clients.length}
          selected={selection?.kind === 'client' && selection.client === client.id}
          tabbable={false}
        />
      ))}
      {frame.replicas.map((replica) => (
        <ReplicaGlyphView
          key={replica.id}
          replica={replica}
          layout={layout}
          slot={slot}
          mark={marks[replica.id] ?? { kind: 'none' }}
          selected={marked?.includes(replica.id) ?? (replica.id === selected || replica.id === answer)}
          tabbable={!walking && replica.id === (selected ?? 0)}
          blocked={blocked}
          letter={letterAt(letters, replica, slot)}
          commonView={commonView(frame)}
          furthest={furthest}
          cut={replica.away === true ? cutDirection(frame, layout, replica.id) : null}
          ringCount={ringCount}
          contradicts={brokenHere(frame)?.replicas.includes(replica.id) ?? false}
        />
      ))}
    </svg>
  );
}

/** The number of vote rounds, which is the number of rings. It is known before a slot's first vote. */
function voteRounds(messages: readonly MessageStyle[]): number {
  const hues = new Set(messages.map(({ hue }) => hue));
  return Math.max(1, ROUNDS.filter((hue) => hues.has(hue)).length);
}

/** The letter of the replica's value at a slot, if the slot is contested. */
function letterAt(letters: Letters, { glyph }: ReplicaFrame, slot: Slot): string | null {
  const digest = slotGlyph(glyph, slot)?.digest ?? null;
  return letters.get(valueKey(slot, digest)) ?? null;
}
