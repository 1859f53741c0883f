/** Takes the place of the matrix during a choice: a button for each receiver, which shows what it hears. */

import { VolumeX } from 'lucide-react';
import type { ReactNode } from 'react';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import { initialOf } from '../../../session/frames/task.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useNextOption } from '../gestures/gestures.ts';
import type { NamedOption } from './options.ts';

interface ReceiverGridProps {
  readonly choice: LiarChoice;
  readonly options: readonly NamedOption[];
}

export function ReceiverGrid({ choice, options }: ReceiverGridProps): ReactNode {
  const named = useNamed();
  const colourOf = useValueColours();
  const selectNext = useNextOption();
  return (
    <fieldset className="choice-receivers" aria-label="Receivers">
      {choice.receivers.map(({ replica, hears }) => {
        const option = options.find(({ id }) => id === hears);
        if (option === undefined) return null;
        return (
          <Button
            key={replica}
            data-replica={replica}
            data-colour={colourOf(option.letter)}
            data-silent={option.isSilent}
            aria-label={named(`R${replica}, ${option.name}`)}
            onClick={() => selectNext(replica)}
          >
            {named(`R${replica}`)}
            <b>{option.isSilent ? <VolumeX size="1em" /> : initialOf(option.letter ?? option.name)}</b>
          </Button>
        );
      })}
    </fieldset>
  );
}
