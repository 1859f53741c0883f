/** The choice of the protocols to compare. One too many takes the place of the one that was chosen first. */
import type { ReactNode } from 'react';
import type { Contender } from '../model/contenders.ts';
import { compareWords } from '../text/compare.ts';
import { maxProtocols } from './limits.ts';
import './protocol-choice.css';

interface ProtocolChoiceProps {
  readonly protocols: readonly string[];
  readonly offered: readonly Contender[];
  readonly onChange: (protocols: readonly string[]) => void;
}

export function ProtocolChoice({ protocols, offered, onChange }: ProtocolChoiceProps): ReactNode {
  const chosen = protocols.filter((id) => offered.some((contender) => contender.id === id));
  const toggle = (id: string): void => {
    const next = chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id];
    if (next.length > 0) onChange(next.slice(-maxProtocols));
  };
  return (
    <>
      <p className="muted">{compareWords.protocols(maxProtocols)}</p>
      <fieldset className="segmented compare-protocols" aria-label={compareWords.protocols(maxProtocols)}>
        {offered.map(({ id, title }) => (
          <label key={id}>
            <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
            {title}
          </label>
        ))}
      </fieldset>
    </>
  );
}
