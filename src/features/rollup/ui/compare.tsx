/**
 * Rollup, validium and simulated validity proof side by side: how long Alice waits, and what a theft costs.
 */
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage } from '../../../app/lab/lab-page.tsx';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Loading } from '../../../app/widgets/loading.tsx';
import type { CaseResult, ComparedCase } from '../game/cases.ts';
import { dayOfTick, withdrawalWords, compareWords as words } from '../text/compared.ts';
import { deedWords, lossWords } from '../text/rollup.ts';
import { simulatedProof } from '../text/stories.ts';
import { rollupCalls } from './calls.ts';
import { entry } from './entry.tsx';
import { Links } from './links.tsx';
import { Money } from './picture/money.tsx';
import { route, useChoice } from './route.ts';

const cases = Object.keys(words.cases) as ComparedCase[];

export function Compare({ asked }: { readonly asked: string }) {
  const what = useChoice(asked, cases, 'honest');
  const { value, problem, loading } = useAsk(what, (engine) => rollupCalls(engine).cases(what));
  const played = (!loading && value) || [];
  const longest = Math.max(1, ...played.map(({ paid = 0 }) => paid));
  const { says, why, isBroken } = words.answer(played);
  return (
    <LabPage
      entry={{ ...entry, title: what === 'honest' ? withdrawalWords.question : withdrawalWords.lieQuestion }}
      link={<Links here="compare" />}
      conclusion={
        <Conclusion says={problem ?? says} isBroken={isBroken} isBusy={loading}>
          <p>{why}</p>
        </Conclusion>
      }
      details={<Details played={played} />}
    >
      <div className="rlp-setting">
        <Choice
          label={words.what}
          value={what}
          options={cases}
          textOf={(name) => words.cases[name]}
          onChange={(choice) => location.assign(route.hash({ part: 'compare', choice }))}
        />
      </div>
      {loading && <Loading />}
      {played.map((result) => (
        <Kind key={result.kind} played={result} longest={longest} />
      ))}
    </LabPage>
  );
}

function Kind({ played, longest }: { readonly played: CaseResult; readonly longest: number }) {
  const { kind, end, paid = 0 } = played;
  const isRobbed = end.gains.alice < 0n;
  const isHonest = end.gains.sequencer === 0n;
  return (
    <LabCard title={words.kinds[kind].name} note={words.kinds[kind].says} className="rlp-measure">
      {isHonest ? (
        <>
          <strong>{words.paid(paid)}</strong>
          <ol className="rlp-wait" aria-hidden>
            {Array.from({ length: dayOfTick(longest) }, (_, index) => index + 1).map((day) => (
              <li key={day} data-waits={day <= dayOfTick(paid)}>
                Day {day}
              </li>
            ))}
          </ol>
        </>
      ) : (
        <>
          <strong>{isRobbed ? words.robbed : words.safe}</strong>
          <Money end={end} bonds={{}} />
        </>
      )}
    </LabCard>
  );
}

function Details({ played }: { readonly played: readonly CaseResult[] }) {
  return (
    <>
      {played.map(({ kind, events, end }) => (
        <Fold key={kind} title={words.steps(words.kinds[kind].name)}>
          <p>
            {events.map((rollupEvent) => deedWords(rollupEvent, null)).join(' ')} {lossWords(end.gains, null)}
          </p>
          <p>{withdrawalWords.clock}</p>
          {kind === 'simulated-validity' && <p>{simulatedProof}</p>}
        </Fold>
      ))}
    </>
  );
}
