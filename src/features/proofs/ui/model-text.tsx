/** The whole model as formulas. A guard that the dropped rule changes is shown before and after. */
import type { ReactNode } from 'react';
import { type Model, QUORUM_SIZE, sizeVariables } from '../../../core/proof/model.ts';

interface ModelProps {
  readonly model: Model;
  readonly dropped: readonly string[];
}

export function ModelText({ model, dropped }: ModelProps): ReactNode {
  return (
    <div className="safety-model stack">
      <h3>The facts of the model</h3>
      <p>At the start there are no facts, and each step adds some. Formulas speak only of honest replicas.</p>
      {Object.entries(model.relations).map(([name, says]) => (
        <p key={name}>
          {says} <Formula text={name} />
        </p>
      ))}
      <h3>Abbreviations</h3>
      {Object.entries(model.quorums).map(([option, kind]) => (
        <p key={kind}>
          F holds for every honest member m of a group whose size {sizeVariables[kind]} is set by{' '}
          <code>{option}</code>. <Formula text={`${kind} m: F`} />
        </p>
      ))}
      {Object.entries(model.definitions).map(([name, { says, formula }]) => (
        <p key={name}>
          {says} <Formula text={`${name} := ${formula}`} />
        </p>
      ))}
      <h3>The sizes of the quorums</h3>
      <Guard model={model} dropped={dropped} name={QUORUM_SIZE} />
      <h3>The steps, and the guards that must hold before each</h3>
      {model.steps.map(({ id, says, parameters, when, guards, adds }) => (
        <div key={id} className="inset">
          <h4>{says}</h4>
          <Formula text={`${id}(${parameters.join(', ')})${when ? ` when ${when}` : ''}`} />
          {guards.map((name) => (
            <Guard key={name} model={model} dropped={dropped} name={name} />
          ))}
          <p>
            The step adds:{' '}
            {adds.map((fact) => (
              <Formula key={fact} text={fact} />
            ))}
          </p>
        </div>
      ))}
    </div>
  );
}

function Guard({ model, dropped, name }: ModelProps & { readonly name: string }): ReactNode {
  const guard = model.guards[name];
  const [changed] = dropped.flatMap((bug) => model.bugs[bug]?.[name] ?? []);
  const original = guard && (
    <>
      {guard.says} <Formula text={guard.formula} />
    </>
  );
  if (!changed) return <p>{original}</p>;
  return (
    <p data-changed={name}>
      <del>{original}</del> <b>Without the rule, this becomes:</b> <Formula text={changed} />
    </p>
  );
}

export function Formula({ text }: { readonly text: string }): ReactNode {
  return (
    <code className="safety-formula small-text" translate="no">
      {text}
    </code>
  );
}
