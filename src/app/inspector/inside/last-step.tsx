/**
 * A replica's last step: its input, the paper's rule and the effect. Two arrows lead through earlier steps.
 */

import { Check, ChevronLeft, ChevronRight, CornerDownRight, X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { formatCount } from '../../../core/text/names.ts';
import type { Inside, ReplicaStep } from '../../../session/inspection/inside/inside.ts';
import { withChips } from '../../parts/value-chip.tsx';
import { IconButton, LinkButton } from '../../widgets/button.tsx';
import { withKeys } from '../../widgets/keyed.ts';
import { useNamed } from '../../widgets/names.ts';

export function LastStep({ inside }: { readonly inside: Inside }): ReactNode {
  const named = useNamed();
  const { replica, steps, mainStep, isCrashed } = inside;
  const [chosen, setChosen] = useState<ReplicaStep>();
  // A new answer has new steps, so the card returns to the main one.
  const back = chosen !== undefined && steps.includes(chosen) ? steps.indexOf(chosen) : mainStep;
  const title = back > 0 ? `${formatCount(back, 'step')} earlier` : 'Last step';
  const [later, step, earlier] = [steps[back - 1], steps[back], steps[back + 1]];
  if (step === undefined)
    return <p className="inside-step hint">{named(`R${replica} has no recent step to show.`)}</p>;
  return (
    <section className="inside-step" aria-label={named(`Steps of R${replica}`)}>
      <div className="inside-input flex-line">
        <strong>
          {isCrashed && back === mainStep ? 'Before the crash' : title}: {withChips(step.input)}
        </strong>
        <IconButton
          look="quiet"
          icon={ChevronLeft}
          label="Show the earlier step"
          aria-disabled={!earlier}
          onClick={() => setChosen(earlier ?? step)}
        />
        <IconButton
          look="quiet"
          icon={ChevronRight}
          label="Show the later step"
          aria-disabled={!later}
          onClick={() => setChosen(later ?? step)}
        />
      </div>
      <RulesAndEffect step={step} />
    </section>
  );
}

function RulesAndEffect({ step: { rules, mainRule, effect } }: { readonly step: ReplicaStep }): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? rules : rules.slice(mainRule, mainRule + 1);
  return (
    <ul>
      {withKeys(shown, ({ id }) => id).map(({ key, item: { isRefusal, isMismatch, text, source } }) => (
        <li key={key}>
          {isRefusal || isMismatch ? <X /> : <Check />}
          <span>
            {withChips(text)} {source !== '' && <cite>{source}</cite>}
          </span>
        </li>
      ))}
      <li>
        <CornerDownRight />
        <span>
          {withChips(effect ?? 'What it sends is hidden, because that could reveal the liar.')}{' '}
          {rules.length > 1 && (
            <LinkButton aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? 'Fewer rules' : formatCount(rules.length - 1, 'more rule')}
            </LinkButton>
          )}
        </span>
      </li>
    </ul>
  );
}
