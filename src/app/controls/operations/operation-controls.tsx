/** One labelled control for each field of an operation, in two columns. An asset stands beside its amount. */

import { useId } from 'react';
import type { OperationField, RowValue } from '../../../core/kernel/operation.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { OneOf, SomeOf } from '../../widgets/fields/choices.tsx';
import { NumberInput } from '../../widgets/fields/number-field.tsx';
import { useNamed, useNames } from '../../widgets/names.ts';
import { type FormValues, findAssetField } from './operation-fields.ts';

interface OperationControlsProps {
  readonly fields: readonly OperationField[];
  readonly info: Pick<RunInfo, 'application' | 'accounts'>;
  readonly values: FormValues;
  /** By name of the field. */
  readonly problems: Readonly<Record<string, string | null>>;
  readonly onChange: (values: FormValues) => void;
}

export function OperationControls({ fields, info, values, problems, onChange }: OperationControlsProps) {
  const named = useNamed();
  const assets = new Set(fields.map((field) => findAssetField(field, fields)));
  const id = useId();
  const controlOf = (field: OperationField, labelling: LabelProps) => (
    <Control
      {...{ field, info, labelling }}
      value={values[field.name] ?? ''}
      onChange={(value) => onChange({ ...values, [field.name]: value })}
    />
  );
  return fields
    .filter((field) => !assets.has(field))
    .map((field) => {
      const own = `${id}${field.name}`;
      const asset = findAssetField(field, fields);
      const problem = problems[field.name] ?? null;
      return (
        <div key={field.name} className="ctl-cells">
          <label className="field" htmlFor={own} title={named(field.says)}>
            {field.label}
          </label>
          <div className="ctl-row">
            {controlOf(field, { id: own, problem: problem === null ? undefined : `${own}p` })}
            {asset !== undefined && controlOf(asset, { label: asset.label })}
          </div>
          {problem !== null && (
            <p id={`${own}p`} role="alert" className="problem ctl-wide">
              {problem}
            </p>
          )}
        </div>
      );
    });
}

/** The id for a visible label, or the label itself; and the id of the problem, if there is one. */
interface LabelProps {
  readonly id?: string;
  readonly label?: string;
  readonly problem?: string | undefined;
}

interface ControlProps {
  readonly field: OperationField;
  readonly info: OperationControlsProps['info'];
  readonly labelling: LabelProps;
  readonly value: RowValue;
  readonly onChange: (value: RowValue) => void;
}

function Control({ field, info, labelling: { problem, ...labelling }, value, onChange }: ControlProps) {
  const names = useNames();
  const choices = listChoices(field, info).map((choice) => {
    const owner = typeof choice === 'number' ? names?.accounts?.[choice] : undefined;
    return { value: choice, text: owner === undefined ? String(choice) : `account ${choice}` };
  });
  if (field.kind === 'accounts')
    return <SomeOf {...{ choices, value }} onChange={(some) => onChange(some.map(Number))} />;
  if (choices.length > 0)
    return <OneOf {...{ ...labelling, choices, value }} onChange={(choice) => onChange(choice ?? '')} />;
  const input = {
    id: labelling.id,
    value: String(value),
    'aria-invalid': problem !== undefined,
    'aria-describedby': problem,
  };
  if (field.kind === 'name' || field.kind === 'code' || field.kind === 'moment')
    return (
      <input
        {...input}
        className="input"
        autoComplete="off"
        onChange={({ target }) => onChange(target.value)}
      />
    );
  return <NumberInput {...input} className="input is-number ctl-amount" onChange={onChange} />;
}

function listChoices(
  field: OperationField,
  { application, accounts }: ControlProps['info'],
): readonly (string | number)[] {
  if (field.kind === 'account' || field.kind === 'accounts') return accounts;
  if (field.kind === 'asset') return application.assets.map(({ name }) => name);
  return field.kind === 'choice' ? Object.keys(field.choices) : [];
}
