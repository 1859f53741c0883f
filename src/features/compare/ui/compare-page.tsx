/** The page at `#/compare`: one script under several protocols, with one clock for all runs. */
import { useId, useState } from 'react';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage, NoFigure, Reasons } from '../../../app/lab/lab-page.tsx';
import { Simulating } from '../../../app/parts/simulating.tsx';
import { Player } from '../../../app/player/player.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { TableHead } from '../../../app/widgets/table-head.tsx';
import type { Contender } from '../model/contenders.ts';
import { type ComparedRun, isRun, measureNames, runsWithLowest } from '../model/result.ts';
import { type CompareScript, crowd, faultNames, networkNames } from '../model/script.ts';
import {
  besideText,
  compareWords,
  freeMessagesWords,
  measureName,
  noteWords,
  scriptWords,
  sourceWords,
  troubleWords,
} from '../text/compare.ts';
import { conclusionWords } from '../text/conclusion.ts';
import { entry, steadyEntry, tableEntry } from './entry.tsx';
import { Growth } from './growth.tsx';
import { RunNumber } from './number.tsx';
import { ProtocolChoice } from './protocol-choice.tsx';
import { Race } from './race.tsx';
import { type CompareParams, hashOfShown, route, sizes } from './route.ts';
import { calls, useResults } from './use-results.ts';
import './compare.css';

export function ComparePage() {
  const { value, problem: unread } = useRoute(route);
  const { n: replicas, network, fault, clients, seed, run, at, measure } = value;
  const offer = useAsk('once', (engine) => calls(engine, 'compare').offer()).value;
  const protocols = value.protocols ?? offer?.usual ?? [];
  const shown = { protocols, script: { replicas, network, fault, clients, seed }, measure };
  const hash = hashOfShown({ protocols, script: shown.script });
  const [stoppedHash, setStoppedHash] = useState<string | null>(null);
  const isStopped = stoppedHash === hash;
  if (stoppedHash !== null && !isStopped) setStoppedHash(null);
  // An address that cannot be read runs nothing in its place.
  const wanted = unread === null && !isStopped ? protocols : [];
  const asked = useResults(wanted, [shown.script], { replays: true, probes: true });
  const problem = unread ?? (asked.loading ? null : asked.problem);
  const { results } = asked;
  const isBusy = asked.loading && problem === null && !isStopped;
  const failure = isStopped ? compareWords.stopped : problem && compareWords.refused(problem);
  const [says = failure === null ? compareWords.running : compareWords.nothing, ...more] =
    results.length > 0 ? conclusionWords(results) : [];
  const opened = results.filter(isRun).find(({ protocol }) => protocol.id === run && !isBusy);
  return (
    <LabPage
      entry={{ ...entry, says: compareWords.scene }}
      control={
        <Choice
          label={compareWords.fault}
          value={fault}
          options={faultNames}
          textOf={(name) => compareWords.faults[name]}
          onChange={(name) =>
            location.assign(hashOfShown({ ...shown, script: { ...shown.script, fault: name } }))
          }
        />
      }
      controlParam="fault"
      aside={more.length > 0 && <Reasons reasons={more} />}
      controls={<Controls shown={shown} offered={offer?.all ?? []} />}
      conclusion={
        <Conclusion
          says={
            results[0] ? (
              <>
                {scriptWords(results[0].script)} <b>{says}</b>
              </>
            ) : (
              says
            )
          }
          isBusy={isBusy}
          isBroken={results.some((result) => isRun(result) && result.ending === 'broken')}
        >
          {asked.simulated !== null && (
            <Simulating words={asked.progress} events={asked.simulated} onStop={() => setStoppedHash(hash)} />
          )}
          {isStopped && (
            <Button autoFocus onClick={() => setStoppedHash(null)}>
              {compareWords.startAgain}
            </Button>
          )}
          {results[0] && asked.simulated === null && (
            <p>
              {freeMessagesWords(results[0].script)} <a href={steadyEntry.hash}>{compareWords.toSteady}</a>
            </p>
          )}
        </Conclusion>
      }
      details={
        failure === null && (
          <Details shown={{ ...shown, run, at }} all={offer?.all.map(({ id }) => id) ?? []} />
        )
      }
    >
      {opened && <Opened run={opened} at={at} back={hashOfShown(shown)} />}
      {!opened && results.length > 0 && <Race results={results} protocols={protocols} isBusy={isBusy} />}
      {results.length === 0 && <NoFigure problem={failure} />}
    </LabPage>
  );
}

interface OpenedProps {
  readonly run: ComparedRun;
  readonly at: number | undefined;
  /** The address of the race. */
  readonly back: string;
}

function Opened({ run, at, back }: OpenedProps) {
  return (
    <LabCard
      title={run.protocol.title}
      controls={<a href={back}>{compareWords.back}</a>}
      className="flex-fill"
    >
      <Player source={{ kind: 'json', value: run.session }} at={at} from={run.measures.messages.cursor} />
    </LabCard>
  );
}

function Details({ shown, all }: { readonly shown: CompareParams; readonly all: readonly string[] }) {
  return (
    <>
      <Fold title={compareWords.growth}>
        <Growth {...shown} />
      </Fold>
      <Fold title={compareWords.all}>
        <AllProtocols {...shown} all={all} />
      </Fold>
      <Fold title={compareWords.how}>
        {compareWords.reasons.map((reason) => (
          <p key={reason}>{reason}</p>
        ))}
      </Fold>
    </>
  );
}

/** The script under every protocol that keeps a log, with what each paper expects. */
function AllProtocols({ protocols, script, all }: CompareParams & { readonly all: readonly string[] }) {
  const { results, loading, progress } = useResults(all, [script], { replays: false, probes: true });
  if (loading) return <p aria-busy>{progress} …</p>;
  return (
    <div className="table-scroll">
      <table className="table large compare-table">
        <TableHead
          names={[
            compareWords.protocol,
            ...measureNames.map((name) => measureName(name, script)),
            compareWords.source,
          ]}
        />
        <tbody>
          {results.map((result) => (
            <tr key={result.protocol.id}>
              <th scope="row">
                <a href={`#/${result.protocol.id}`}>{result.protocol.title}</a>
              </th>
              {measureNames.map((name) => (
                <td key={name}>
                  {isRun(result) && (
                    <>
                      <RunNumber
                        {...{ run: result, name, protocols }}
                        isBest={runsWithLowest(results, name).includes(result)}
                      />{' '}
                      <small className="hint">{besideText(result, name)}</small>
                    </>
                  )}
                </td>
              ))}
              <td className="small-text">
                {troubleWords(result) ??
                  (isRun(result) && [...noteWords(result), sourceWords(result)].join(' '))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface ControlsProps {
  readonly shown: CompareParams;
  readonly offered: readonly Contender[];
}

/** The choice of the protocols and of the script. Each changes the address. */
function Controls({ shown, offered }: ControlsProps) {
  const { script } = shown;
  const id = useId();
  const hashWith = (changes: Partial<CompareScript>) =>
    hashOfShown({ ...shown, script: { ...script, ...changes } });
  return (
    <>
      <ProtocolChoice
        protocols={shown.protocols}
        offered={offered}
        onChange={(protocols) => location.assign(hashOfShown({ ...shown, protocols }))}
      />
      <div className="lab-fields">
        <div className="lab-choice flex-column">
          <label htmlFor={id}>{compareWords.replicas(script.replicas)}</label>
          <input
            id={id}
            type="range"
            {...sizes}
            value={script.replicas}
            onChange={({ target }) => replaceAddress(hashWith({ replicas: Number(target.value) }))}
          />
        </div>
        <Choice
          label={compareWords.clients}
          value={script.clients ?? 1}
          options={[1, crowd]}
          onChange={(clients) => location.assign(hashWith({ clients }))}
        />
      </div>
      <Choice
        label={compareWords.network}
        value={script.network}
        options={networkNames}
        textOf={(name) => compareWords.networks[name]}
        onChange={(network) => location.assign(hashWith({ network }))}
      />
      <a href={tableEntry.hash}>{tableEntry.name}</a>
    </>
  );
}
