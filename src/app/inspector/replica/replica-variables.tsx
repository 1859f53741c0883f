/** The paper's variables under the paper's names, each with an explanation. */

import { Tooltip } from 'radix-ui';
import { useState } from 'react';
import type { ReplicaDetail } from '../../../core/kernel/present.ts';
import { fullStateName } from '../../../session/frames/charts.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import { useNamed } from '../../widgets/names.ts';
import type { Differences } from './differences.ts';
import { Was } from './replica-log.tsx';

interface ReplicaVariablesProps {
  readonly chart: ReplicaDetail;
  readonly changes: Differences;
  readonly versus: string;
}

export function ReplicaVariables({ chart, changes, versus }: ReplicaVariablesProps) {
  const named = useNamed();
  const [meanings, setMeanings] = useState(false);
  const graph = useUi(({ info }) => info?.protocol.charts?.find(({ of }) => of === 'replica'));
  const activeStates = chart.chart.split(' + ').map((path) => fullStateName(graph?.states ?? [], path));
  return (
    <section className="insp-section">
      <div className="insp-title flex-line">
        <h3>Variables</h3>
        <Checkbox label="Explain each variable" checked={meanings} onChange={setMeanings} />
      </div>

      <p className={changes.chart ? 'is-changed' : ''}>
        <span className="hint">State</span> {named(activeStates.join('; '))}
      </p>
      <Tooltip.Provider delayDuration={200}>
        <dl className="name-values divided">
          {chart.variables.map((variable) => {
            const change = changes.variables.get(variable.name);
            return (
              <div key={variable.name} className={change === undefined ? '' : 'is-changed'}>
                <dt>
                  <Meaning name={variable.name} meaning={variable.meaning} />
                </dt>
                <dd className="mono small-text">
                  {named(variable.value)}
                  <Was value={change} versus={versus} />
                </dd>
                {meanings && <dd className="hint insp-meaning">{named(variable.meaning)}</dd>}
              </div>
            );
          })}
        </dl>
      </Tooltip.Provider>
    </section>
  );
}

function Meaning({ name, meaning }: { readonly name: string; readonly meaning: string }) {
  const named = useNamed();
  return (
    <Tooltip.Root>
      <Tooltip.Trigger className="link is-short insp-name">{name}</Tooltip.Trigger>
      <Tooltip.Portal>
        <Tooltip.Content className="tip small-text" side="left" sideOffset={8} collisionPadding={8}>
          {named(meaning)}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}
