/** The form by which a replica makes up one message with a value. An honest one becomes a silent liar. */

import { useId, useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointName, othersThan } from '../../format/names.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { NumberChoice, OneOf, SomeOf } from '../../widgets/fields/choices.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';

interface SayFormProps {
  readonly replica: ReplicaId;
  readonly task: NonNullable<RunInfo['task']>;
  readonly onDone: () => void;
}

export function SayForm({ replica, task: { sayable, values, inputs }, onDone }: SayFormProps) {
  const named = useNamed();
  const id = useId();
  const { interveneAll } = useActions();
  const isHonest = useUi((state) => state.frame?.replicas[replica]?.behaviour === 'honest');
  const [said, setSaid] = useState({ shape: sayable[0], value: 0, to: [] as readonly unknown[] });
  const [typed, setTyped] = useState<Readonly<Record<string, number>>>({});
  const { shape, value, to } = said;
  const { type, valueField = '', numbers = [] } = shape ?? {};
  const onSubmit = useSubmit(async () => {
    const fields = Object.fromEntries(numbers.map(({ name, least }) => [name, typed[name] ?? least]));
    const say = { do: 'say', replica, to, content: { ...fields, type, [valueField]: value } };
    const acts = isHonest ? [{ do: 'behave', replica, as: 'silent' }, say] : [say];
    if (to.length > 0 && (await interveneAll(acts, 'faults'))) onDone();
  });
  return (
    <form className="stack" onSubmit={onSubmit}>
      <div className="ctl-row">
        <OneOf
          label="Type"
          choices={sayable.map((option) => ({ value: option.type, text: option.type }))}
          value={type}
          onChange={(chosen) => setSaid({ ...said, shape: sayable.find((option) => option.type === chosen) })}
        />
        <OneOf
          label="Value"
          choices={values.map((text, index) => ({ value: index, text }))}
          value={value}
          onChange={(chosen) => setSaid({ ...said, value: Number(chosen) })}
        />
      </div>
      {numbers.map(({ name, least, most }) => (
        <label key={name} className="field" htmlFor={id + name}>
          {name}
          <NumberChoice
            {...{ id: id + name, noun: name, least, most, isWhole: true, value: typed[name] ?? least }}
            onChange={(number) => setTyped({ ...typed, [name]: number })}
          />
        </label>
      ))}
      <fieldset className="lie-subset flex-wrap">
        <legend className="field">To whom?</legend>
        <SomeOf
          choices={othersThan(replica, inputs.length).map((receiver) => ({
            value: receiver,
            text: endpointName(receiver),
          }))}
          value={to}
          onChange={(chosen) => setSaid({ ...said, to: chosen })}
        />
      </fieldset>
      {isHonest && (
        <p className="hint">From now on, {named(endpointName(replica))} says only what you make up.</p>
      )}
      <div className="ctl-row">
        <button type="submit" className="button primary" aria-disabled={to.length === 0}>
          Let {named(endpointName(replica))} say it
        </button>
      </div>
    </form>
  );
}
