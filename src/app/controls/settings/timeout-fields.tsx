/** The timeouts in Settings. A random one has a range, and each replica can have its own. */
import type { ReactElement } from 'react';
import type { TimeoutSetting } from '../../../session/open/run-info.ts';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { type SettingInput, SettingRow } from './setting-row.tsx';
import { type RangeTexts, type TimeoutForm, timeoutField, timeoutRows } from './timeouts.ts';

interface TimeoutFieldsProps {
  readonly timeouts: readonly TimeoutSetting[];
  readonly form: TimeoutForm;
  readonly replicas: number;
  readonly problems: Readonly<Record<string, string>>;
  readonly onChange: (form: TimeoutForm) => void;
}

export function TimeoutFields({
  timeouts,
  form,
  replicas,
  problems,
  onChange,
}: TimeoutFieldsProps): ReactElement {
  const rowsOf = (timeout: TimeoutSetting): readonly ReactElement[] => {
    const rows = timeoutRows(timeout, form, replicas);
    return rows.map((texts, row) => {
      const label = rows.length > 1 ? `${timeout.label} of R${row}` : timeout.label;
      const input = (end: keyof RangeTexts, name: string): SettingInput => ({
        name,
        value: texts[end],
        problem: problems[timeoutField(timeout.name, row, end)],
        onChange(text: string): void {
          const changed = rows.with(row, { ...texts, [end]: text });
          onChange({ ...form, typed: { ...form.typed, [timeout.name]: changed } });
        },
      });
      const inputs = timeout.random
        ? [input('min', `${label}, shortest`), input('max', `${label}, longest`)]
        : [input('min', label)];
      return (
        <SettingRow
          key={label}
          label={label}
          {...(!timeout.random && { title: timeout.says })}
          unit="ms"
          inputs={inputs}
        />
      );
    });
  };
  return (
    <fieldset>
      <legend>Timeouts</legend>
      {timeouts.length === 0 && <p className="hint">This protocol has no timeouts.</p>}
      {timeouts.some(({ shared }) => !shared) && (
        <Checkbox
          label="Give each replica its own timeout"
          checked={form.perReplica}
          onChange={(perReplica) => onChange({ ...form, perReplica })}
        />
      )}
      {timeouts.flatMap(rowsOf)}
    </fieldset>
  );
}
