/** The page at `#/cut`: one cut under several protocols, of which the chosen one plays. */
import { endpointName } from '../../../app/format/names.ts';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage, NoFigure } from '../../../app/lab/lab-page.tsx';
import { LabPicture } from '../../../app/lab/lab-picture.tsx';
import { Player } from '../../../app/player/player.tsx';
import { featureUis } from '../../../app/routes/features.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useActions } from '../../../app/store/hooks/use-store.ts';
import { TableHead } from '../../../app/widgets/table-head.tsx';
import { featureCalls } from '../../../engine/feature-calls.ts';
import { type Cut, cutReplicas, moveAcrossCut, payees } from '../model/cut.ts';
import { type CutRun, judgeConsistency } from '../model/outcome.ts';
import type { service } from '../service.ts';
import { answerWords, availableWord, capWords, cutWords, splitWords } from '../text/cut.ts';
import { entry } from './entry.tsx';
import { axisEnd, Lanes } from './lanes.tsx';
import { type CutParams, durations, hashOfCut, route } from './route.ts';
import { Runs } from './runs.tsx';
import './cut.css';

const calls = featureCalls<typeof service>;

export function CutPage() {
  const { protocol, at, ...cut } = useRoute(route).value;
  const { value, problem, loading } = useAsk(hashOfCut(cut), (engine) => calls(engine, 'cut').runs(cut));
  const runs = value ?? [];
  // The question is what happens if both sides go on, so a run in which they do comes first.
  const run =
    protocol === undefined
      ? (runs.find((candidate) => !judgeConsistency(candidate).holds) ?? runs[0])
      : runs.find((candidate) => candidate.protocol.id === protocol);
  const absent = value !== null && run === undefined ? (protocol ?? null) : null;
  const why = useAsk(absent, (engine) => calls(engine, 'cut').whyNot(absent ?? '')).value;
  const refusal = why === null ? problem : cutWords.absent(why);
  const shown = { ...cut, protocol: run?.protocol.id };
  const titles = new Map(runs.map((each) => [each.protocol.id, each.protocol.title]));
  const choose = (changes: Partial<CutParams>): void => {
    location.hash = hashOfCut({ ...shown, ...changes });
  };
  return (
    <LabPage
      entry={entry}
      control={
        <Choice
          label={cutWords.protocol}
          value={run?.protocol.id}
          options={[...titles.keys()]}
          textOf={(id) => titles.get(id) ?? id}
          onChange={(id) => choose({ protocol: id })}
        />
      }
      controlParam="protocol"
      controls={<CutChoices cut={cut} choose={choose} />}
      aside={
        <LabCard title={cutWords.protocols}>
          <Verdicts runs={runs} />
          <p className="muted">{cutWords.cap}</p>
        </LabCard>
      }
      conclusion={
        <Conclusion
          says={
            run ? (
              <>
                <b>{answerWords(run)}</b> {capWords(run, run.protocol.title)}
              </>
            ) : refusal ? (
              cutWords.nothing
            ) : (
              cutWords.running
            )
          }
          isBusy={loading}
        />
      }
      details={<Details runs={loading ? [] : runs} shown={shown} />}
    >
      {run === undefined ? <NoFigure problem={refusal} /> : <Played run={run} at={at ?? run.opensAt} />}
    </LabPage>
  );
}

/** The slider shares the time axis of the lanes. A click on a part of a lane goes to its beginning. */
function Played({ run, at }: { readonly run: CutRun; readonly at: number }) {
  const { move } = useActions();
  const { mended, session } = run;
  // Miners go on for ever, so the story ends with the lanes.
  const told = axisEnd([run]);
  const instants = run.instants.filter((moment) => moment.at <= told || moment.cursor <= at);
  const last = instants.at(-1) ?? mended;
  const end = Math.max(told, last.at);
  const moments = [...instants, { cursor: last.cursor, at: end }];
  const knots = moments.map((moment) => ({ position: moment.cursor, place: moment.at }));
  const healed = instants.find(({ cursor }) => cursor > mended.cursor) ?? last;
  const phases = [
    { name: cutWords.cutPhase(mended.at), from: instants[0]?.cursor ?? 0 },
    { name: cutWords.healedPhase, from: healed.cursor },
  ];
  return (
    <Player
      source={{ kind: 'json', value: session }}
      at={at}
      from={0}
      to={last.cursor}
      speed={2}
      phases={phases}
      knots={knots}
    >
      <LabPicture hasClients />
      <Lanes run={run} end={end} onGo={(target) => void move({ kind: 'event', target })} />
    </Player>
  );
}

function CutChoices({ cut, choose }: { readonly cut: Cut; readonly choose: (cut: Partial<Cut>) => void }) {
  const rightOf = (text: string): readonly number[] => text.split(',').map(Number);
  return (
    <div className="lab-fields">
      <Choice
        label={cutWords.split}
        value={cut.right.join()}
        options={[
          cut.right.length === 1 ? cut.right.join() : '3',
          cut.right.length === 2 ? cut.right.join() : '2,3',
        ]}
        textOf={(text) => splitWords(rightOf(text).length)}
        onChange={(text) => choose({ right: rightOf(text) })}
      />
      <Choice
        label={cutWords.lasts}
        value={cut.seconds}
        options={durations}
        textOf={(seconds) => `${seconds} s`}
        onChange={(seconds) => choose({ seconds })}
      />
    </div>
  );
}

function Details({ runs, shown }: { readonly runs: readonly CutRun[]; readonly shown: CutParams }) {
  return (
    <>
      <Fold title={cutWords.why}>
        <ol>
          {cutWords.reasons.map((reason) => (
            <li key={reason}>{reason}</li>
          ))}
        </ol>
        {featureUis.has('mining') && <a href="#/mining">{cutWords.mining}</a>}
      </Fold>
      <Fold title={cutWords.all}>
        <Runs runs={runs} cut={shown} />
      </Fold>
      <Fold title={cutWords.drawing}>
        <Drawing cut={shown} />
      </Fold>
    </>
  );
}

function Verdicts({ runs }: { readonly runs: readonly CutRun[] }) {
  return (
    <table className="table large">
      <TableHead names={[cutWords.protocol, cutWords.consistent, cutWords.available]} />
      <tbody>
        {runs.map((run) => {
          const { holds } = judgeConsistency(run);
          return (
            <tr key={run.protocol.id}>
              <th scope="row">{run.protocol.title}</th>
              <td className={holds ? undefined : 'cut-violated'}>{cutWords.answer(holds)}</td>
              <td>{availableWord(run)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** The two sides with their replicas. A click moves a replica across, and a link draws another seed. */
function Drawing({ cut }: { readonly cut: CutParams }) {
  return (
    <>
      <div className="lab-row">
        <Side cut={cut} side={0} />
        <Side cut={cut} side={1} />
      </div>
      <p>
        {cutWords.seed(cut.seed)} <a href={hashOfCut({ ...cut, seed: cut.seed + 1 })}>{cutWords.nextSeed}</a>
      </p>
    </>
  );
}

function Side({ cut, side }: { readonly cut: CutParams; readonly side: 0 | 1 }) {
  const here = cutReplicas.filter((replica) => cut.right.includes(replica) === (side === 1));
  return (
    <div className="inset">
      <b>{cutWords.sides[side]}</b>
      <ul className="lab-fields">
        {here.map((replica) => (
          <li key={replica}>
            <Replica replica={replica} target={moveAcrossCut(cut, replica)} />
          </li>
        ))}
      </ul>
      <p>{cutWords.pays[side](payees[side])}</p>
    </div>
  );
}

function Replica({ replica, target }: { readonly replica: number; readonly target: CutParams | null }) {
  const name = endpointName(replica);
  if (target === null)
    return (
      <span className="button" aria-disabled>
        {name}
      </span>
    );
  const title = cutWords.move(name);
  return (
    <a className="button" href={hashOfCut(target)} aria-label={title} title={title}>
      {name}
    </a>
  );
}
