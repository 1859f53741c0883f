/** The faults of the open run as sentences. The newest stay in sight, and the others fold. */
import { ChevronDown, ChevronRight, MoveHorizontal } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import {
  type FaultGroup,
  type FaultSentences,
  NO_SENTENCES,
} from '../../../session/frames/fault-sentence.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectShowsEnd } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { FaultsOutcome } from '../outcome/outcome.tsx';
import { Substitutes } from '../rules/substitutes.tsx';
import { FaultRow } from './fault-row.tsx';
import './sentences.css';

const IN_SIGHT = 2;

interface FaultListProps {
  /** Further classes. */
  readonly look?: string;
  /** Closes the popover that holds the list. */
  readonly onLeave?: (() => void) | undefined;
}

/** Nothing if the run has no fault. */
export function FaultList({ look = '', onLeave }: FaultListProps): ReactNode {
  const [showsEarlier, setShowsEarlier] = useState(false);
  const [showsPrepared, setShowsPrepared] = useState(false);
  const showsEnd = useUi(selectShowsEnd);
  const hasOwn = useUi(({ info }) => info?.hasFaults.own === true);
  const hasPrepared = useUi(({ info }) => info?.hasFaults.prepared === true);
  // Until somebody unfolds its script, a prepared run need not load the code that reads sentences.
  const faults = useFaultSentences(hasOwn || (hasPrepared && showsPrepared), showsPrepared);
  if (!hasOwn && !hasPrepared) return null;
  const { own, prepared } = faults ?? NO_SENTENCES;
  const earlier = own.sentences.slice(0, -IN_SIGHT);
  return (
    <section
      className={`fault-list ${look}`}
      aria-label="Faults of this run"
      tabIndex={-1}
      data-not-in-figure
    >
      <div className="fault-list-body">
        <div className="fault-list-head flex-wrap">
          {hasOwn && <h2>Your faults</h2>}
          {earlier.length > 0 && (
            <Fold isOpen={showsEarlier} onToggle={setShowsEarlier}>
              {earlier.length} earlier
            </Fold>
          )}
          {hasPrepared && (
            <Fold isOpen={showsPrepared} onToggle={setShowsPrepared}>
              Prepared faults
            </Fold>
          )}
          {hasOwn && !showsEnd && <DiagramButton onLeave={onLeave} />}
        </div>
        <ul>
          {showsPrepared && <Rows group={prepared} onLeave={onLeave} />}
          <Rows
            group={showsEarlier ? own : { ...own, sentences: own.sentences.slice(-IN_SIGHT) }}
            onLeave={onLeave}
          />
          <Substitutes />
        </ul>
      </div>
      <FaultsOutcome onLeave={onLeave} isShownElsewhere={showsEnd} />
    </section>
  );
}

function useFaultSentences(isWanted: boolean, withPrepared: boolean): FaultSentences | null {
  const runKey = useRunKey();
  // The run's key knows neither planned commands nor a restart with other rules.
  const version = useUi(({ info }) => `${info?.generation} ${info?.planned} ${info?.undoes} ${info?.redoes}`);
  return useAsk(isWanted ? `${runKey} ${version} ${withPrepared}` : null, (engine) =>
    engine.faultSentences(withPrepared),
  ).value;
}

/** Nothing in a local view, which must not reveal the future. */
function DiagramButton({ onLeave }: Pick<FaultListProps, 'onLeave'>): ReactNode {
  const isLocal = useUi(({ info }) => info?.viewer !== undefined);
  const { setShowsEnd, setSwapped } = useActions();
  if (isLocal) return null;
  const open = (): void => {
    onLeave?.();
    setShowsEnd(true);
    setSwapped(true);
  };
  return (
    <Button look="quiet fault-list-diagram" onClick={open}>
      <MoveHorizontal size={14} /> Edit them on the diagram
    </Button>
  );
}

interface FoldProps {
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
  readonly children: ReactNode;
}

function Fold({ isOpen, onToggle, children }: FoldProps): ReactNode {
  const Icon = isOpen ? ChevronDown : ChevronRight;
  return (
    <Button look="quiet" aria-expanded={isOpen} onClick={() => onToggle(!isOpen)}>
      <Icon size={14} /> {children}
    </Button>
  );
}

function Rows({
  group,
  onLeave,
}: { readonly group: FaultGroup } & Pick<FaultListProps, 'onLeave'>): ReactNode {
  return (
    <>
      {group.sentences.map((sentence) => (
        <FaultRow key={sentence.id} sentence={sentence} onLeave={onLeave} />
      ))}
      {group.summary !== null && <li className="hint">{group.summary}</li>}
    </>
  );
}
