/** The faults of the open run as sentences. If there are many, the list scrolls to the newest. */
import { ChevronDown, ChevronRight, MoveHorizontal } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import {
  type FaultGroup,
  type FaultSentences,
  NO_SENTENCES,
} from '../../../session/frames/fault-sentence.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectShowsEnd } from '../../store/state/state.ts';
import { Button, LinkButton } from '../../widgets/button.tsx';
import { FaultsOutcome } from '../outcome/outcome.tsx';
import { Substitutes } from '../rules/substitutes.tsx';
import { FaultRow } from './fault-row.tsx';
import '../../widgets/controls.css';
import './sentences.css';

interface FaultListProps {
  /** True if the prepared faults begin unfolded. */
  readonly unfoldsPrepared?: boolean;
  /** Closes the popover that holds the list. */
  readonly onLeave?: (() => void) | undefined;
}

/** If the user has added no fault, the tab was opened for the prepared ones. */
export function FaultsTab(): ReactNode {
  const hasOwn = useUi(({ info }) => info?.hasFaults.own === true);
  return <FaultList unfoldsPrepared={!hasOwn} />;
}

/** Nothing if the run has no fault. */
export function FaultList(props: FaultListProps): ReactNode {
  const hidesFuture = useUi((state) => state.hidesFuture);
  const { setHidesFuture } = useActions();
  if (!hidesFuture) return <ShownFaults {...props} />;
  return (
    <p className="fault-list hint" data-not-in-figure>
      The faults are hidden while the class predicts.{' '}
      <LinkButton onClick={() => setHidesFuture(false)}>Reveal them</LinkButton>
    </p>
  );
}

function ShownFaults({ unfoldsPrepared = false, onLeave }: FaultListProps): ReactNode {
  const [showsPrepared, setShowsPrepared] = useState(unfoldsPrepared);
  const showsEnd = useUi(selectShowsEnd);
  const hasOwn = useUi(({ info }) => info?.hasFaults.own === true);
  const hasPrepared = useUi(({ info }) => info?.hasFaults.prepared === true);
  // Until somebody unfolds its script, a prepared run need not load the code that reads sentences.
  const faults = useFaultSentences(hasOwn || (hasPrepared && showsPrepared), showsPrepared);
  const { own, prepared } = faults ?? NO_SENTENCES;
  const body = useRef<HTMLDivElement>(null);
  const count = own.sentences.length;
  useEffect(() => {
    if (count > 0) body.current?.scrollTo({ top: body.current.scrollHeight });
  }, [count]);
  if (!hasOwn && !hasPrepared) return null;
  return (
    <section className="fault-list" aria-label="Faults of this run" tabIndex={-1} data-not-in-figure>
      <div className="fault-list-body" ref={body}>
        <div className="fault-list-head flex-wrap">
          {hasOwn && <h2>Your faults</h2>}
          {hasPrepared && (
            <Fold isOpen={showsPrepared} onToggle={setShowsPrepared}>
              Prepared faults
            </Fold>
          )}
          {hasOwn && !showsEnd && <DiagramButton onLeave={onLeave} />}
        </div>
        <ul>
          {showsPrepared && <Rows group={prepared} onLeave={onLeave} />}
          <Rows group={own} onLeave={onLeave} />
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
