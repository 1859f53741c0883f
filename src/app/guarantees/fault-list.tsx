/** The buttons that show the run without a fault beside the open run: one for each fault, or for the last. */

import { Columns2 } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ListedFault } from '../../session/frames/way.ts';
import { inMs, sentenceCase } from '../format/names.ts';
import { useAsk, useRunKey } from '../store/hooks/use-ask.ts';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';
import './fault-list.css';

function useFaults(): readonly ListedFault[] {
  const runKey = useRunKey();
  // The run's key knows neither planned commands nor a restart with other rules.
  const version = useUi(({ info }) => `${info?.generation} ${info?.planned} ${info?.undoes}`);
  return useAsk(`${runKey} ${version}`, (engine) => engine.listFaults()).value ?? [];
}

/** @param onLeave closes the popover that holds the list */
export function FaultList({ onLeave }: { readonly onLeave?: (() => void) | undefined }): ReactNode {
  const named = useNamed();
  const faults = useFaults();
  if (faults.length === 0) return null;
  return (
    <ul className="fault-list divided" aria-label="Faults of this run">
      {faults.map((fault) => (
        <li key={fault.id} className="flex-line">
          <span className="flex-fill">
            {named(sentenceCase(fault.name))}{' '}
            {fault.at !== null && <span className="hint">at {inMs(fault.at)}</span>}
          </span>
          <CompareButton fault={fault} onPress={onLeave} />
        </li>
      ))}
    </ul>
  );
}

/** Offers the last fault that has begun by the time of the playhead. */
export function WithoutFaultButton(): ReactNode {
  const faults = useFaults();
  const now = useUi(({ landed }) => landed?.at ?? 0);
  const isPair = useUi(({ beside }) => beside !== null);
  const fault = faults.findLast(({ at }) => at !== null && at <= now);
  return fault !== undefined && !isPair && <CompareButton fault={fault} />;
}

interface CompareButtonProps {
  readonly fault: ListedFault;
  readonly onPress?: (() => void) | undefined;
}

function CompareButton({ fault, onPress }: CompareButtonProps): ReactNode {
  const named = useNamed();
  const { compareWithout } = useActions();
  const compare = (): void => {
    onPress?.();
    void compareWithout(fault.id);
  };
  return (
    <Button
      look="without-fault"
      aria-label={named(`Without this fault: ${fault.name}`)}
      title={named(`Compare this run with the run without ${fault.name}`)}
      onClick={compare}
    >
      <Columns2 size={14} /> Without this fault
    </Button>
  );
}
