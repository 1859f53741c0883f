/**
 * The top of the page: scenario, protocol, the run's parameters and a transfer. In most
 * windows the parameters fold into a panel behind one button.
 */

import { ArrowLeftRight, SlidersHorizontal } from 'lucide-react';
import { useState } from 'react';
import { shareOfVotes } from '../../../core/text/member-changes.ts';
import { coversOf } from '../../routes/labs.ts';
import { useFewControls } from '../../store/hooks/use-first-screen.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { DropDown } from '../../widgets/drop-down.tsx';
import { useMedia } from '../../widgets/use-media.ts';
import { OperationForm } from '../operations/operation-form.tsx';
import { FOLDED_FIELDS } from './notice.tsx';
import { ProtocolPicker } from './protocol-picker.tsx';
import { RunFields } from './run-fields.tsx';
import { ScenarioPicker } from './scenario.tsx';
import '../../widgets/shared.css';
import '../../widgets/controls.css';
import './header.css';

export function HeaderBar() {
  const narrow = useMedia(FOLDED_FIELDS);
  const few = useFewControls();
  return (
    <header className="area-header hdr">
      <ScenarioPicker />
      <ProtocolPicker />
      {!few && (narrow ? <FoldedFields /> : <RunFields />)}
      <div className="hdr-tools">
        <CoverButtons />
        <TransferButton />
      </div>
    </header>
  );
}

function FoldedFields() {
  const [open, setOpen] = useState(false);
  const info = useUi((state) => state.info);
  const faults = useUi((state) => state.frame?.faulty.limit);
  const isWeight = useUi((state) => state.frame?.faulty.weights?.some((weight) => weight > 1));
  const share = useUi(({ frame }) => frame && shareOfVotes(frame.faulty.limit, frame.faulty));
  const isCounted = info?.cluster.byWork !== true;
  const [n, seed] = [`n = ${info?.replicas}`, `seed ${info?.seed}`];
  const words = info === null ? 'Settings' : `${n}, ${seed}`;
  const face = (
    <>
      <SlidersHorizontal size={16} aria-hidden="true" />
      {info === null ? (
        <span>{words}</span>
      ) : (
        <span>
          {n}
          {isCounted && (
            <span className="hdr-fold-f">
              , f = {share ?? faults ?? info.faults}
              {isWeight && ' by weight'}
            </span>
          )}
          , {seed}
        </span>
      )}
    </>
  );
  return (
    <DropDown
      button={{ label: `Settings of the run: ${words}`, face }}
      look="hdr-fold"
      label="Settings"
      className="hdr-settings"
      align="start"
      open={open}
      onOpenChange={setOpen}
    >
      <RunFields folded onRestarted={() => setOpen(false)} />
    </DropDown>
  );
}

/** Each shows a lab's panel over the stage, or the stage again. A ledger with payments only has none. */
function CoverButtons() {
  const info = useUi((state) => state.info);
  const cover = useUi((state) => state.cover);
  const { coverStage } = useActions();
  return coversOf(info).map(({ id, title, icon: Icon }) => (
    <button
      key={id}
      type="button"
      className="button hdr-tool"
      aria-pressed={cover === id}
      onClick={() => coverStage(cover === id ? null : id)}
    >
      <Icon size={16} aria-hidden="true" /> <span className="hdr-word">{title}</span>
    </button>
  ));
}

function TransferButton() {
  const ready = useUi((state) => state.info !== null);
  const [open, setOpen] = useState(false);
  const face = (
    <>
      <ArrowLeftRight size={16} aria-hidden="true" /> <span className="hdr-word">Transfer</span>
    </>
  );
  return (
    <DropDown
      button={{ label: 'Transfer', face }}
      look="hdr-tool"
      label="Send one more transfer"
      disabled={!ready}
      open={open}
      onOpenChange={setOpen}
    >
      <h2 className="pop-title">Send one more transfer</h2>
      <OperationForm onSent={() => setOpen(false)} />
    </DropDown>
  );
}
