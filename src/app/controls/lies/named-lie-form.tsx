/** The list of named lies, with one control for each parameter that the chosen one declares. */

import { type ReactNode, useId, useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { LieParameter } from '../../../core/kernel/lie.ts';
import { plural } from '../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { endpointName, endpointNames, othersThan } from '../../format/names.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { NumberChoice, OneOf, SomeOf } from '../../widgets/fields/choices.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { Sides } from '../../widgets/fields/sides.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { listConditions } from '../faults/status.ts';
import { listNamedLies, type NamedLie, planNamedLie } from './named-lies.ts';
import {
  assignSide,
  chosenValues,
  firstValues,
  isOn,
  listChoices,
  type Parameters,
  type ParameterValues,
  sideNames,
} from './parameters.ts';
import { SayForm } from './say-form.tsx';

interface NamedLieFormProps {
  readonly liar: ReplicaId;
  readonly frame: Frame;
  readonly info: RunInfo;
}

export function NamedLieForm({ liar, frame, info }: NamedLieFormProps): ReactNode {
  const named = useNamed();
  const { showSide } = useActions();
  const [chosen, setChosen] = useState<string | null>(null);
  const lies = listNamedLies(frame, info, liar);
  const lie = lies.find(({ id }) => id === chosen) ?? lies[0];
  const replica = frame.replicas[liar];
  const name = endpointName(liar);
  if (lie === undefined || replica === undefined) return null;
  if (replica.status === 'crashed') return <p className="hint">{named(name)} is down, so it cannot lie.</p>;
  const told = listConditions(frame, replica, info).find(({ kind }) => kind === 'liar');
  const close = (): void => showSide(null);
  return (
    <div className="stack">
      <label className="field lie-list">
        {named(name)}
        <Select
          aria-label={named(`The lie of ${name}`)}
          value={lie.id}
          options={lies.map(({ id, title }) => [id, title])}
          onChange={setChosen}
        />
      </label>
      {lie.id === 'say' && info.task ? (
        <SayForm replica={liar} task={info.task} onDone={close} />
      ) : (
        <ParameterForm key={lie.id} liar={replica} lie={lie} info={info} isLiar={!!told} onDone={close} />
      )}
      {told && <p className="hint">{named(told.text)}</p>}
    </div>
  );
}

interface ParameterFormProps {
  readonly liar: ReplicaFrame;
  readonly lie: NamedLie;
  readonly info: RunInfo;
  readonly isLiar: boolean;
  readonly onDone: () => void;
}

function ParameterForm({ liar, lie, info, isLiar, onDone }: ParameterFormProps): ReactNode {
  const named = useNamed();
  const { applyFault } = useActions();
  const { parameters } = lie;
  const replica = liar.id;
  const [values, setValues] = useState<ParameterValues>(() => firstValues(parameters, replica, info));
  const [also, setAlso] = useState(false);
  const sides = sideNames(parameters);
  const oneSided = sides.some(
    (side) => !othersThan(replica, info.replicas).some((id) => isOn(values, side, id)),
  );
  const onSubmit = useSubmit(async () => {
    if (oneSided) return;
    const chosen = { ...chosenValues(values, parameters, info), ...(also && { also }) };
    if (await applyFault(planNamedLie(lie, liar, chosen))) onDone();
  });
  return (
    <form className="stack" onSubmit={onSubmit}>
      {sides.length > 0 && (
        <SideQuestion
          replica={replica}
          parameters={parameters}
          info={info}
          values={values}
          sides={sides}
          onChange={setValues}
        />
      )}
      {Object.entries(parameters).map(([name, parameter]) => (
        <Question
          key={name}
          parameter={parameter}
          choices={listChoices(parameter, replica, info)}
          value={values[name]}
          onChange={(value) => setValues({ ...values, [name]: value })}
        />
      ))}
      {oneSided && <p className="hint">Choose at least one replica for each side.</p>}
      {isLiar && <Checkbox label="Keep its other lies" checked={also} onChange={setAlso} />}
      <div className="ctl-row">
        <button type="submit" className="button primary" aria-disabled={oneSided}>
          Let {named(endpointName(replica))} do so
        </button>
      </div>
    </form>
  );
}

interface SideQuestionProps {
  readonly replica: ReplicaId;
  readonly info: RunInfo;
  readonly parameters: Parameters;
  readonly values: ParameterValues;
  readonly sides: readonly string[];
  readonly onChange: (values: ParameterValues) => void;
}

const NEITHER = 'neither';

/** All sides in one control, because a replica cannot be on two of them. */
function SideQuestion({ replica, parameters, info, values, sides, onChange }: SideQuestionProps) {
  const named = useNamed();
  const leaders = useUi((state) => state.frame?.replicas[replica]?.glyph?.leaders) ?? [];
  return (
    <>
      <Sides
        replicas={othersThan(replica, info.replicas)}
        sides={[...sides.map((side) => side.toUpperCase()), NEITHER]}
        sideOf={(id) => sides.find((side) => isOn(values, side, id))?.toUpperCase() ?? NEITHER}
        onPut={(id, side) => onChange(assignSide(values, sides, id, side.toLowerCase()))}
      />
      {sides.map((side) => (
        <p key={side} className="hint">
          <strong>{side.toUpperCase()}</strong> {named(parameters[side]?.says)}
        </p>
      ))}
      {leaders.length > 0 && !leaders.includes(replica) && (
        <p className="hint">
          {named(endpointName(replica))} proposes only when it leads. At the moment,{' '}
          {named(endpointNames(leaders))} {plural(leaders.length, 'does', 'do')}.
        </p>
      )}
    </>
  );
}

interface QuestionProps {
  readonly parameter: LieParameter;
  readonly choices: ReturnType<typeof listChoices>;
  readonly value: unknown;
  readonly onChange: (value: unknown) => void;
}

function Question({ parameter, ...control }: QuestionProps) {
  const named = useNamed();
  const id = useId();
  switch (parameter.kind) {
    case 'replicas':
    case 'types':
      return (
        <fieldset className="lie-subset flex-wrap">
          <legend className="field">{named(parameter.says)}</legend>
          <SomeOf {...control} />
        </fieldset>
      );
    case 'count':
    case 'ms':
      return (
        <label className="field" htmlFor={id}>
          {named(parameter.says)}
          <NumberChoice id={id} {...parameter} {...control} isWhole={parameter.kind === 'count'} />
          {parameter.kind === 'ms' && 'ms'}
        </label>
      );
    case 'client':
    case 'choice':
      return (
        <label className="field" htmlFor={id}>
          {named(parameter.says)}
          <OneOf id={id} {...control} />
        </label>
      );
    default:
      return null;
  }
}
