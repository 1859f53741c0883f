/** The form for a damaged state: which value, and by how much. The application declares the fields. */

import { useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointName } from '../../format/names.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { OperationControls } from '../operations/operation-controls.tsx';
import { type FormValues, firstValues, parseAmount } from '../operations/operation-fields.ts';

interface CorruptFormProps {
  readonly replica: ReplicaId;
  readonly info: RunInfo;
  readonly onDone: () => void;
  /** Damages the state on disk instead of the one in memory. */
  readonly disk?: true;
}

export function CorruptForm({ replica, info, disk, onDone }: CorruptFormProps) {
  const named = useNamed();
  const { intervene } = useActions();
  const { damage } = info.application;
  const [values, setValues] = useState<FormValues>({ ...firstValues(damage, info), delta: '1000.00' });
  const [problems, setProblems] = useState({});
  const onSubmit = useSubmit(async () => {
    const delta = parseDelta(values, info);
    setProblems(typeof delta === 'string' ? { delta } : {});
    if (typeof delta === 'string') return;
    const where = disk === true ? { disk } : {};
    if (await intervene({ do: 'corrupt', replica, ...values, delta, ...where }, 'faults')) onDone();
  });
  return (
    <form className="inset" onSubmit={onSubmit}>
      <div className="ctl-form">
        <OperationControls {...{ fields: damage, info, values, problems }} onChange={setValues} />
      </div>
      <button type="submit" className="button primary">
        Corrupt it
      </button>
      {disk === true && (
        <p className="hint">The change shows when {named(endpointName(replica))} crashes and recovers.</p>
      )}
    </form>
  );
}

/** In smallest units, as a command holds it, or a sentence about the problem. */
function parseDelta(values: FormValues, info: RunInfo): number | string {
  const field = info.application.damage.find(({ kind }) => kind === 'amount');
  const units = field?.kind === 'amount' ? parseAmount(field, values, info) : 0n;
  if (typeof units === 'string') return units;
  const delta = Number(units);
  return Number.isSafeInteger(delta) ? delta : 'Expected less than 2^53 smallest units; found more.';
}
