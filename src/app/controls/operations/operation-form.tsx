/** A form for one more operation, which joins the queue of its sender's client. */

import { useState } from 'react';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { OneOf } from '../../widgets/fields/choices.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { OperationControls } from './operation-controls.tsx';
import {
  askedFields,
  type FormValues,
  findProblems,
  firstValues,
  operationsToSend,
  toFormValues,
  toRow,
} from './operation-fields.ts';
import '../../widgets/controls.css';

interface OperationFormProps {
  /** What the form starts with; absent: the first operation with its first values. */
  readonly row?: OperationRow;
  /** Sends the row, and answers whether it was accepted. Absent: it joins the queue at the playhead. */
  readonly send?: (row: OperationRow) => Promise<boolean>;
  readonly onSent?: () => void;
}

export function OperationForm(props: OperationFormProps) {
  const info = useUi((state) => state.info);
  // The form in the Inspector stays open, so the preset follows the acts and not every move.
  const { store } = usePage();
  const asked =
    props.row === undefined && info !== null ? `${info.scenario.id} ${info.interventions.length}` : null;
  const preset = useAsk(asked, (engine) => engine.nextPayment(selectCursor(store.getState()))).value;
  return info === null ? null : <Form key={info.scenario.id} {...{ info, preset }} {...props} />;
}

interface FormProps extends OperationFormProps {
  readonly info: RunInfo;
  /** A payment that the ledger will accept; null until it is known. */
  readonly preset: OperationRow | null;
}

function Form({ info, preset, row, send, onSent }: FormProps) {
  const named = useNamed();
  const { intervene } = useActions();
  const offered = operationsToSend(info);
  const [operation, setOperation] = useState(offered.find(({ name }) => name === row?.kind) ?? offered[0]);
  const [changed, setChanged] = useState<FormValues>(
    row === undefined ? {} : toFormValues(row, operation?.fields ?? []),
  );
  const [problems, setProblems] = useState({});
  const fields = operation === undefined ? [] : askedFields(operation);
  const payable = preset !== null && preset.kind === operation?.name && toFormValues(preset, fields);
  const values = { ...firstValues(fields, info), ...payable, ...changed };
  const onSubmit = useSubmit(async () => {
    const found = findProblems(fields, values, info);
    setProblems(found);
    if (operation === undefined || Object.keys(found).length > 0) return;
    const asked = toRow(operation, values, info);
    const isSent = send === undefined ? intervene({ do: 'submit', row: asked }, 'transfer') : send(asked);
    if (await isSent) onSent?.();
  });
  if (operation === undefined || info.accounts.length === 0)
    return <p className="hint">This run has no accounts that could pay.</p>;
  return (
    <form className="ctl-form" onSubmit={onSubmit}>
      {offered.length > 1 && (
        <div className="ctl-wide ctl-row">
          <OneOf
            label="operation"
            choices={offered.map(({ name }) => ({ value: name, text: name }))}
            value={operation.name}
            onChange={(chosen) => setOperation(offered.find(({ name }) => name === chosen))}
          />
          <p className="hint">{named(operation.says)}</p>
        </div>
      )}
      <OperationControls {...{ fields, info, values, problems }} onChange={setChanged} />
      <div className="ctl-wide">
        <button type="submit" className="button primary">
          Send the {operation.name}
        </button>
      </div>
      <div className="ctl-wide">
        <NoticeFor control="transfer" />
      </div>
    </form>
  );
}
