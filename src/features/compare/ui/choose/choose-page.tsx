/** The page at `#/choose`: the table of all protocols, and which of them fit a situation. */
import { Choice } from '../../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabPage, Reasons } from '../../../../app/lab/lab-page.tsx';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { show } from '../../../../core/scenario/problem.ts';
import { tableSizes } from '../../model/rows.ts';
import { cutWishes, faultKinds } from '../../model/situation.ts';
import { adviceWords, chooseWords } from '../../text/choose.ts';
import { compareWords } from '../../text/compare.ts';
import { tableEntry } from '../entry.tsx';
import { useTable } from '../use-results.ts';
import { type Chosen, formatHash, route } from './route.ts';
import { ProtocolTable } from './table.tsx';
import { TrialPage } from './trial-page.tsx';

export function ChoosePage() {
  const { value: chosen, problem: unread } = useRoute(route);
  const table = useTable(chosen.n);
  const { rows, calm, isBusy } = table;
  const row = rows.find(({ id, replicas }) => id === chosen.run && replicas === chosen.n);
  const trial = row?.trials[chosen.shows];
  if (row && trial) return <TrialPage key={formatHash(chosen)} {...{ row, trial, chosen }} />;
  const missing = chosen.run === undefined || isBusy ? null : `${show(chosen.run)} has no such run`;
  const problem = unread ?? missing;
  const [says = compareWords.running, ...more] = isBusy ? [] : adviceWords(rows, calm, chosen);
  return (
    <LabPage
      entry={{ ...tableEntry, says: chooseWords.says }}
      controls={<Controls chosen={{ ...chosen, run: undefined }} />}
      conclusion={
        <Conclusion
          says={
            isBusy ? (
              says
            ) : (
              <>
                <b>{says}</b> {more[0]}
              </>
            )
          }
          isBusy={isBusy}
        />
      }
      aside={<Reasons reasons={more.slice(1)} />}
      details={
        <Fold title={chooseWords.how}>
          {chooseWords.reasons.map((reason) => (
            <p key={reason}>{reason}</p>
          ))}
        </Fold>
      }
    >
      {problem !== null && <Alert text={compareWords.refused(problem)} />}
      <div className="lab-panel choose-card">
        <ProtocolTable table={table} chosen={chosen} />
      </div>
    </LabPage>
  );
}

function Controls({ chosen }: { readonly chosen: Chosen }) {
  const change = (changes: Partial<Chosen>) => location.assign(formatHash({ ...chosen, ...changes }));
  return (
    <>
      <Choice
        label={chooseWords.faults}
        value={chosen.faults}
        options={faultKinds}
        textOf={(kind) => chooseWords.faultKinds[kind]}
        onChange={(faults) => change({ faults })}
      />
      <Choice
        label={chooseWords.cut}
        value={chosen.cut}
        options={cutWishes}
        textOf={(wish) => chooseWords.cutWishes[wish]}
        onChange={(cut) => change({ cut })}
      />
      <Choice<number>
        label={chooseWords.replicas}
        value={chosen.n}
        options={tableSizes}
        onChange={(n) => change({ n })}
      />
    </>
  );
}
