/**
 * The content of the fault menu: the faults that take one click. More shows
 * all others that are possible now, with their forms.
 */

import { X } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useEffect, useRef, useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { faultBudget } from '../../../core/text/fault-budget.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { CorruptForm } from './corrupt-form.tsx';
import { commonFaults, type FaultItem, replicaFaults } from './fault-list.ts';
import { LinkMatrix, type ReplicaLink } from './link-matrix.tsx';
import { ReplicaActions } from './replica-actions.tsx';
import { describeRole, listConditions } from './status.ts';

interface FaultBodyProps {
  readonly replica: ReplicaId;
  readonly onDone: () => void;
}

export function FaultBody({ replica, onDone }: FaultBodyProps) {
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const { applyFault, editLie, select, showSide } = useActions();
  /** The id of the item whose form is open. */
  const [open, setOpen] = useState<string | null>(null);
  const [more, setMore] = useState(false);
  if (frame === null || info === null) return null;
  const onItem = async (item: FaultItem) => {
    if (item.form === 'lie') return editLie({ liar: replica });
    if (item.form !== null) return setOpen(open === item.id ? null : item.id);
    if (await applyFault({ commands: item.runs })) onDone();
  };
  const inspect = () => {
    select({ kind: 'replica', replica });
    showSide('replica');
  };
  const itemOf = (item: FaultItem) => (
    <div key={item.id}>
      <FaultButton item={item} expanded={open === item.id} onPress={() => void onItem(item)} />
      {open === item.id && (
        <div ref={bringIntoView}>
          <CorruptForm
            replica={replica}
            info={info}
            onDone={onDone}
            {...(item.form === 'corrupt-disk' && { disk: true })}
          />
        </div>
      )}
    </div>
  );
  const { common, rest } = commonFaults(replicaFaults(frame, info, replica));
  const groups = more
    ? rest.filter(({ title, items }) => title === 'Its links' || items.some(isPossible))
    : [];
  return (
    <>
      <FaultHead frame={frame} replica={replica} more={more} />
      <NoticeFor control="faults" />
      <div
        className="ctl-scroll flex-fill"
        role="toolbar"
        aria-orientation="vertical"
        aria-label="Faults"
        onKeyDown={walk}
      >
        {common.map(itemOf)}
        <ReplicaActions {...{ frame, info, replica, onDone }} />
        {more && <Budget text={faultBudget(frame, replica)} />}
        {groups.map((group) => (
          <section key={group.title}>
            <h3>{group.title}</h3>
            {group.items.filter(isPossible).map(itemOf)}
            {group.title === 'Its links' && <ItsLinks frame={frame} replica={replica} />}
          </section>
        ))}
      </div>
      <div className="ctl-foot">
        <Button aria-expanded={more} onClick={() => setMore(!more)}>
          {more ? 'Less' : 'More'}
        </Button>
        <Button onClick={inspect}>Inspect</Button>
      </div>
    </>
  );
}

const isPossible = ({ refused }: FaultItem): boolean => refused === null;

/** The number of faults left before f. It takes the focus when More opens. */
function Budget({ text }: { readonly text: string }) {
  const named = useNamed();
  const line = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    line.current?.nextElementSibling?.querySelector('button')?.focus();
    line.current?.scrollIntoView({ block: 'start' });
  }, []);
  return (
    <p ref={line} className="hint ctl-condition">
      {named(text)}
    </p>
  );
}

/** The replica's name, and with More its condition. */
function FaultHead({ frame, replica, more }: Readonly<{ frame: Frame; replica: ReplicaId; more: boolean }>) {
  const named = useNamed();
  const info = useUi((state) => state.info);
  const seat = frame.replicas[replica];
  if (seat === undefined) return null;
  return (
    <>
      <div className="ctl-head">
        <h2>{named(endpointName(replica))}</h2>
        <span className="hint">{named(describeRole(seat))}</span>
        <Popover.Close className="button quiet icon" aria-label="Close">
          <X size={16} />
        </Popover.Close>
      </div>
      {more &&
        listConditions(frame, seat, info).map(({ kind, text }) => (
          <p key={kind} className="ctl-condition">
            {named(text)}
          </p>
        ))}
    </>
  );
}

/** With more replicas than this, the table is too wide for the menu. */
const maxMatrixSize = 16;

/** A press cuts or mends one link in one direction. */
function ItsLinks({ frame, replica }: { readonly frame: Frame; readonly replica: ReplicaId }) {
  const { applyFault } = useActions();
  if (frame.replicas.length > maxMatrixSize)
    return <p className="hint ctl-condition">To cut single links, open the Network tab.</p>;
  const toggle = ([from, to]: ReplicaLink, isCut: boolean) =>
    void applyFault({ commands: [{ do: isCut ? 'mend' : 'cut', from, to }] });
  return (
    <div className="ctl-condition">
      <LinkMatrix frame={frame} of={replica} onPress={toggle} />
      <p className="hint">Click a link to cut or heal it.</p>
    </div>
  );
}

/** A form may open below the edge of the menu. */
function bringIntoView(form: HTMLElement | null): void {
  form?.scrollIntoView({ block: 'nearest' });
}

interface FaultButtonProps {
  readonly item: FaultItem;
  readonly expanded: boolean;
  readonly onPress: () => void;
}

function FaultButton({ item, expanded, onPress }: FaultButtonProps) {
  const named = useNamed();
  const refused = item.refused !== null;
  return (
    <button
      type="button"
      className="ctl-item list-row bare"
      aria-disabled={refused}
      aria-expanded={item.form === null || item.form === 'lie' ? undefined : expanded}
      onClick={() => !refused && onPress()}
    >
      <span>{named(item.label)}</span>
      {refused && <span className="hint">{named(item.refused)}</span>}
    </button>
  );
}

/** The arrow keys also reach impossible items, so that their reasons can be read. */
const walk = onArrows<HTMLDivElement>({
  y: (by, { target, currentTarget }) => {
    const items = [...currentTarget.querySelectorAll<HTMLElement>('.ctl-item')];
    const at = items.indexOf(target as HTMLElement);
    if (at >= 0) items.at((at + by) % items.length)?.focus();
    return at >= 0;
  },
});
