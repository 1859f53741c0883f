/** What an answer rests on: its reason, the picture of its argument, and its run. */
import { Play } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useCursor } from '../../../app/store/hooks/use-store.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { lazyPart } from '../../../app/widgets/lazy-part.tsx';
import type { FateAnswer, SituationAnswer } from '../model/situation.ts';
import { Groups, type TableProps } from './groups.tsx';

const RunDialog = lazyPart(() => import('../../../app/player/run-dialog.tsx'), 'RunDialog');

export interface CardProps {
  readonly table: TableProps;
  /** True while the card still shows the answer to an earlier inquiry. */
  readonly isOutdated: boolean;
}

interface EvidenceProps extends CardProps {
  readonly question: string;
  readonly answer: SituationAnswer & Pick<FateAnswer, 'liars'>;
  /** Its run ends in the user's situation. */
  readonly endsInSituation?: boolean;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function Evidence(props: EvidenceProps): ReactNode {
  const { table, isOutdated, question, endsInSituation, children } = props;
  const { headline, reason, groups, liars, run } = props.answer;
  const [isWatched, setWatched] = useState(false);
  return (
    <>
      <p>{reason}</p>
      {groups && <Groups {...table} groups={groups} liars={liars} />}
      {run && (
        <div className="actions">
          <Button aria-haspopup="dialog" aria-disabled={isOutdated} onClick={() => setWatched(!isOutdated)}>
            <Play size={14} /> {run.label}
          </Button>
          {children}
        </div>
      )}
      {run && isWatched && (
        <RunDialog
          title={`${question} ${headline}`}
          source={{ kind: 'json', value: run.session }}
          at={run.from}
          to={run.to}
          back="Back to the situation"
          onClose={() => setWatched(false)}
        >
          {endsInSituation && <Arrival at={run.to} />}
        </RunDialog>
      )}
    </>
  );
}

function Arrival({ at }: { readonly at: number }): ReactNode {
  return useCursor() === at && <span className="tag">The replicas are now in your situation.</span>;
}
