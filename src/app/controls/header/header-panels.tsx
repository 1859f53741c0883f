/** The panels below the header's buttons. They load with their forms when the first one is opened. */

import type { ComponentProps, ReactNode } from 'react';
import { extensions } from '../../extensions/extensions.ts';
import { useRuns } from '../../store/hooks/use-catalogue.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { DropDownPanel } from '../../widgets/drop-down-panel.tsx';
import { SMALL_WINDOW } from '../../widgets/small-window.ts';
import { PayForms } from '../operations/pay-forms.tsx';
import { SettingsForm } from '../settings/settings-form.tsx';
import type { QuestionEntry } from './question-list.ts';
import { ScenarioList } from './scenario-list.tsx';

type PanelProps = ComponentProps<typeof DropDownPanel>;

export function ScenarioPanel(props: PanelProps): ReactNode {
  const entries = useRuns(true);
  const info = useUi((state) => state.info);
  const shown = useUi((state) => state.question);
  const { open, showQuestion } = useActions();
  if (entries === null) return null;
  const choose = async ({ run, index }: QuestionEntry): Promise<void> => {
    props.onClose();
    // A class may want to predict the answer. A small window has room for it only until the run moves.
    const hasAnswer = matchMedia(SMALL_WINDOW).matches;
    if (await open(run.source)) showQuestion({ index, hasAnswer });
  };
  return (
    <DropDownPanel {...props}>
      <ScenarioList
        catalogue={entries}
        protocol={info?.protocol.id}
        current={{ id: info?.scenario.id, index: shown?.index ?? 0 }}
        onChoose={choose}
      >
        {extensions.BelowScenarios && <extensions.BelowScenarios />}
      </ScenarioList>
    </DropDownPanel>
  );
}

export function PayPanel(props: PanelProps): ReactNode {
  return (
    <DropDownPanel {...props}>
      <PayForms onSent={props.onClose} />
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
