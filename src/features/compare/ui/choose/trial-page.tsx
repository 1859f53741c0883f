/** The run behind a cell of the table, with the other runs of its row. */
import { Conclusion, LabPage, NoFigure } from '../../../../app/lab/lab-page.tsx';
import { Player } from '../../../../app/player/player.tsx';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { type ProtocolTableRow, trialNames } from '../../model/rows.ts';
import type { CompareScript } from '../../model/script.ts';
import {
  caveatWords,
  chooseWords,
  claimWords,
  outcomeWords,
  trialHeading,
  trialTitle,
} from '../../text/choose.ts';
import { tableEntry } from '../entry.tsx';
import { calls } from '../use-results.ts';
import { type Chosen, formatHash } from './route.ts';

interface TrialProps {
  readonly row: ProtocolTableRow;
  readonly trial: CompareScript | string;
  readonly chosen: Chosen;
}

/** Each run needs a page with a key of its own. */
export function TrialPage({ row, trial, chosen }: TrialProps) {
  const id = typeof trial === 'string' ? trial : null;
  const asked = useAsk(id === null ? 'once' : null, (engine) =>
    // Without an id, the trial is a script.
    calls(engine, 'compare').measured(row.id, trial as CompareScript),
  );
  const { value: run, problem, loading } = asked;
  const source =
    id === null
      ? run && ({ kind: 'json', value: run.session } as const)
      : ({ kind: 'catalogue', id } as const);
  return (
    <LabPage
      entry={{ ...tableEntry, title: trialHeading(row, chosen.shows), says: chooseWords.runs }}
      link={<a href={formatHash({ ...chosen, run: undefined })}>{chooseWords.back}</a>}
      controls={<Trials row={row} chosen={chosen} />}
      conclusion={
        <Conclusion says={claimWords(row, chosen.shows)} isBusy={loading} isBroken={run?.ending === 'broken'}>
          {run && (
            <p>
              In this run, {outcomeWords(row, run)} {caveatWords(row, chosen.shows, run)}
            </p>
          )}
        </Conclusion>
      }
    >
      {!source && <NoFigure problem={problem} />}
      {source && <Player source={source} at={run?.measures.messages.cursor || undefined} autoplay />}
    </LabPage>
  );
}

function Trials({ row, chosen }: Omit<TrialProps, 'trial'>) {
  return (
    <ul className="choose-trials">
      {trialNames
        .filter((name) => row.trials[name] !== undefined)
        .map((shows) => (
          <li key={shows}>
            <a
              className="inset"
              href={formatHash({ ...chosen, shows })}
              aria-current={shows === chosen.shows || undefined}
            >
              {trialTitle(row, shows)}
            </a>
          </li>
        ))}
    </ul>
  );
}
