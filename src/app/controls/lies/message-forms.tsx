/** Edits a liar's message: one that is in flight, or one that it is about to send at an open choice. */

import { type ReactNode, useId, useState } from 'react';
import type { LieEdits } from '../../../core/kernel/lie.ts';
import type {
  LieInput,
  LieSheet,
  LieTarget,
  ValueOption,
} from '../../../session/choices/editor/lie-sheet.ts';
import type { Flight } from '../../../session/frames/frame.ts';
import type { LiarChoice, OptionId } from '../../../session/frames/liar-choice.ts';
import { endpointName } from '../../format/names.ts';
import { ValueChip } from '../../parts/value-chip.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useCursor } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { SomeOf } from '../../widgets/fields/choices.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import { FieldEditor } from './field-editor.tsx';

interface FlightFormProps {
  readonly target: LieTarget;
  readonly flight: Flight;
}

export function FlightForm({ target, flight }: FlightFormProps): ReactNode {
  const { intervene } = useActions();
  const { id, from, to, summary } = flight;
  return (
    <EditForm
      title={`${endpointName(from)}’s ${summary.type} to ${endpointName(to)}`}
      target={target}
      onApply={(edits) => intervene({ do: 'alter', message: id, edits }, 'faults')}
    />
  );
}

export function ChoiceForm({ choice }: { readonly choice: LiarChoice }): ReactNode {
  const { choose } = useActions();
  const { liar, about, receivers, options } = choice;
  const earlier = receivers.filter(({ hears }) => hears === 'edited').map(({ replica }) => replica);
  const [hearers, setHearers] = useState<readonly (string | number)[]>(earlier);
  const apply = (edits: LieEdits, option?: OptionId): Promise<boolean> => {
    const isEdited = option === undefined || Object.keys(edits).length > 0;
    const plain = options.find(({ cannot }) => cannot === undefined)?.id ?? 'silence';
    // A choice has one edited version, so those who heard the earlier one return to the first option.
    const hears = Object.fromEntries([
      ...earlier.map((id) => [id, plain]),
      ...hearers.map((id) => [id, isEdited ? 'edited' : option]),
    ]);
    return choose({ liar, about, hears, ...(isEdited && { edits }), ...(option && { editOf: option }) });
  };
  return (
    <EditForm
      title={`${endpointName(liar)}’s ${about.type}`}
      target={{ liar, about }}
      missing={hearers.length === 0 ? 'Choose who hears it.' : null}
      onApply={apply}
      onWait={() => choose({ liar, about, hears: {}, waits: true })}
    >
      <fieldset className="lie-subset flex-wrap">
        <legend className="field">Who hears this version?</legend>
        <SomeOf
          choices={receivers.map(({ replica }) => ({ value: replica, text: endpointName(replica) }))}
          value={hearers}
          onChange={setHearers}
        />
      </fieldset>
    </EditForm>
  );
}

interface EditFormProps {
  readonly title: string;
  readonly target: LieTarget;
  /** What the user still has to fill in among the children. */
  readonly missing?: string | null;
  /** `option` is the option of the open choice that has the chosen value. */
  readonly onApply: (edits: LieEdits, option?: OptionId) => Promise<boolean>;
  readonly onWait?: () => Promise<boolean>;
  readonly children?: ReactNode;
}

function EditForm({ title, target, missing = null, onApply, onWait, children }: EditFormProps): ReactNode {
  const named = useNamed();
  const { showSide } = useActions();
  const cursor = useCursor();
  const runKey = useRunKey();
  const [input, setInput] = useState<LieInput>({ edits: {} });
  const key = `${runKey}@${cursor}|${JSON.stringify(input)}`;
  const { value: sheet, problem } = useAsk<LieSheet>(key, (engine) => engine.lieSheet(cursor, target, input));
  const chosenDigest = input.value === undefined ? sheet?.original : input.value;
  const chosen = sheet?.values.find(({ digest }) => digest === chosenDigest);
  const edits = { ...chosen?.edits, ...input.edits };
  const isUnchanged = Object.keys(edits).length === 0 && chosen?.option === undefined;
  const refused = sheet?.refused ? `The liar cannot send this (${sheet.refused}).` : null;
  const hint = refused ?? (isUnchanged ? 'Change something first.' : missing);
  const onSubmit = useSubmit(async () => {
    if (hint === null && (await onApply(edits, chosen?.option))) showSide(null);
  });
  if (problem !== null) return <p className="problem">{named(problem)}</p>;
  if (sheet === null) return <p className="hint">Loading …</p>;
  const hasValues = sheet.values.length > 0;
  return (
    <form className="stack" aria-label={named(title)} onSubmit={onSubmit}>
      <h3>{named(title)}</h3>
      {sheet.canWait && onWait && (
        <div>
          <Button onClick={() => void onWait().then((isDone) => isDone && showSide(null))}>
            Wait for a later request
          </Button>
          <p className="hint">The leader keeps this request back, and proposes the next one first.</p>
        </div>
      )}
      {hasValues && (
        <ValueList
          values={sheet.values}
          chosen={chosen}
          onChoose={({ digest }) => setInput({ ...input, value: digest })}
        />
      )}
      <details open={!hasValues}>
        <summary>{hasValues ? 'Other fields' : 'Fields'}</summary>
        <FieldEditor
          fields={sheet.fields}
          edits={input.edits}
          onEdit={(changed) => setInput({ ...input, edits: changed })}
        />
      </details>
      {children}
      <div className="ctl-row">
        <button type="submit" className="button primary" aria-disabled={hint !== null}>
          Change the message
        </button>
        <span className="hint" role="status">
          {named(hint)}
        </span>
      </div>
    </form>
  );
}

interface ValueListProps {
  readonly values: readonly ValueOption[];
  readonly chosen: ValueOption | undefined;
  readonly onChoose: (value: ValueOption) => void;
}

function ValueList({ values, chosen, onChoose }: ValueListProps): ReactNode {
  const named = useNamed();
  const name = useId();
  return (
    <fieldset className="flex-column">
      <legend className="field">Value</legend>
      {values.map((value) => (
        <label key={value.digest} className="check">
          <input type="radio" name={name} checked={value === chosen} onChange={() => onChoose(value)} />
          {value.letter !== null && <ValueChip name={value.letter} />} {named(value.words)}
        </label>
      ))}
    </fieldset>
  );
}
