/** The listing of a situation's protocol, in which rules can be struck out. */
import type { ReactNode } from 'react';
import { ListingView } from '../../../app/algorithm/listing-view.tsx';
import { abouts } from '../../../app/routes/protocols.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import type { Situation } from '../model/situation.ts';

interface AlgorithmMenuProps {
  readonly situation: Situation;
  readonly onChange: (bugs: readonly string[]) => void;
}

export function AlgorithmMenu({ situation, onChange }: AlgorithmMenuProps): ReactNode {
  const { protocol, rows, bugs } = situation;
  const { value } = useAsk(`${protocol} ${rows.length} ${bugs}`, (engine) =>
    engine.algorithmFor(protocol, rows.length, bugs),
  );
  if (value === null) return <Loading />;
  return (
    <>
      <p>Click an underlined phrase to strike it out. An argument that rests on it then no longer counts.</p>
      <ListingView
        listing={value.listing}
        thresholds={value.thresholds}
        dropped={bugs}
        paperUrl={abouts.get(protocol)?.url}
        onStrike={(bug, isStruck) => onChange(isStruck ? [...bugs, bug] : bugs.filter((id) => id !== bug))}
      />
      <Button aria-disabled={bugs.length === 0} onClick={() => onChange([])}>
        Restore the paper’s rules
      </Button>
    </>
  );
}
