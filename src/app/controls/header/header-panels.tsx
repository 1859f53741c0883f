/** The panels below the header's buttons. They load with their forms when the first one is opened. */
import type { ComponentProps, ReactNode } from 'react';
import { useCatalogue } from '../../store/hooks/use-catalogue.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { DropDownPanel } from '../../widgets/drop-down-panel.tsx';
import { OperationForm } from '../operations/operation-form.tsx';
import { ReadForm } from '../operations/read-form.tsx';
import { SettingsForm } from '../settings/settings-form.tsx';
import { ScenarioList } from './scenario-list.tsx';

type PanelProps = ComponentProps<typeof DropDownPanel>;

export function ScenarioPanel(props: PanelProps): ReactNode {
  const entries = useCatalogue(true);
  if (entries === null) return null;
  return (
    <DropDownPanel {...props}>
      <ScenarioList catalogue={entries} onChosen={props.onClose} />
    </DropDownPanel>
  );
}

export function PayPanel(props: PanelProps): ReactNode {
  return (
    <DropDownPanel {...props}>
      <h2 className="pop-title">{props['aria-label']}</h2>
      <OperationForm onSent={props.onClose} />
      <ReadForm onSent={props.onClose} />
    </DropDownPanel>
  );
}

export function SettingsPanel(props: PanelProps): ReactNode {
  const info = useUi((state) => state.info);
  return (
    <DropDownPanel {...props}>
      {info && <SettingsForm info={info} onRestarted={props.onClose} />}
    </DropDownPanel>
  );
}
