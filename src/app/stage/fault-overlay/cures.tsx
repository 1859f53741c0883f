/**
 * The buttons that end a fault or take it over. They stand in the dock, except for "Recover", which takes the
 * place of its replica's votes.
 */
import { type CSSProperties, Fragment, type ReactNode, useContext, useRef } from 'react';
import { createPortal } from 'react-dom';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import {
  type Cure,
  listCures,
  listRecoveries,
  listTakeovers,
  nameCure,
  namePatients,
} from '../../../session/frames/cures.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCanChoose } from '../../store/state/choosing.ts';
import { Button } from '../../widgets/button.tsx';
import { CURE_ICONS } from '../../widgets/fault-icons.ts';
import { boxWithin, SEATS_HEIGHT } from '../../widgets/geometry/boxes.ts';
import { endpointPosition, type Layout, TEXT } from '../../widgets/geometry/geometry.ts';
import { useNamed } from '../../widgets/names.ts';
import { DockContext } from '../dock/places.ts';

/** That of the narrowest label. */
const RECOVER_WIDTH = 64;
/** A button is a little higher than a row of seats, and reaches into the margin above the label. */
const RECOVER_HEIGHT = 24;
/** If the dock has more buttons than this, those with the same verb share it. */
const MAX_WHOLE_LABELS = 3;

export function Cures({ frame, layout }: { readonly frame: Frame; readonly layout: Layout }): ReactNode {
  const named = useNamed();
  const { applyFault } = useActions();
  const canChoose = useUi(selectCanChoose);
  const selected = useUi(({ selection }) => (selection?.kind === 'replica' ? selection.replica : undefined));
  const place = useContext(DockContext)?.cures;
  const ring = useRef<HTMLDivElement>(null);
  const onRing = layout.labels.length > 0 ? listRecoveries(frame) : [];
  const all = [...listCures(frame, selected), ...(canChoose ? listTakeovers(frame) : [])];
  const inDock = all.filter((cure) => !onRing.map(nameCure).includes(nameCure(cure)));
  const apply = ({ commands, replicas: [replica = 0] }: Cure): void => {
    // The button goes away with its fault.
    const glyph = ring.current?.closest('.stage')?.querySelector<SVGElement>(`[data-replica="${replica}"]`);
    (glyph ?? document.getElementById(STAGE_ID))?.focus({ preventScroll: true });
    void applyFault({ commands });
  };
  const drawButton = (cure: Cure, face: ReactNode, style?: CSSProperties): ReactNode => {
    const name = named(nameCure(cure));
    return (
      <Button key={name} look="cure" style={style} aria-label={name} title={name} onClick={() => apply(cure)}>
        {face}
      </Button>
    );
  };
  const sharesVerbs = inDock.length > MAX_WHOLE_LABELS;
  const docked = [...groupBy(inDock, ({ label }) => label)].map(([label, cures]) => (
    <Fragment key={label}>
      {sharesVerbs && (
        <span className="cure-verb" aria-hidden="true">
          {label}
        </span>
      )}
      {cures.map((cure) => drawButton(cure, <Face cure={cure} hasVerb={!sharesVerbs} />))}
    </Fragment>
  ));
  return (
    <div ref={ring} className="ring-cures">
      {onRing.map((cure) => drawButton(cure, cure.label, placeOnSeats(cure, layout)))}
      {place && createPortal(docked, place)}
    </div>
  );
}

function Face({ cure, hasVerb }: { readonly cure: Cure; readonly hasVerb: boolean }): ReactNode {
  const named = useNamed();
  const Icon = CURE_ICONS[cure.label];
  const who = hasVerb ? nameCure(cure).replace(`${cure.label} `, '') : namePatients(cure);
  return (
    <>
      {hasVerb ? <span>{cure.label}</span> : <Icon size={14} />} <span>{named(who)}</span>
    </>
  );
}

function placeOnSeats({ replicas: [replica = 0] }: Cure, layout: Layout): CSSProperties {
  const { zoom, labels, foot } = layout;
  const label = labels[replica] ?? foot;
  const { left } = boxWithin(label, endpointPosition(layout, replica), RECOVER_WIDTH, SEATS_HEIGHT);
  return {
    left: left * zoom,
    top: (label.top + SEATS_HEIGHT - RECOVER_HEIGHT) * zoom,
    minWidth: RECOVER_WIDTH * zoom,
    height: RECOVER_HEIGHT * zoom,
    fontSize: TEXT * zoom,
  };
}
