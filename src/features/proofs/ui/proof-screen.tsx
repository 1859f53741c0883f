/** "Why is it safe?" gives the idea, then each lemma, and the run that breaks the proof after a change. */

import { type ReactNode, useState } from 'react';
import { Conclusion, LabPage } from '../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { useMistake, useUnread } from '../../../app/routes/mistake.ts';
import { abouts } from '../../../app/routes/protocols.ts';
import { UnknownAddress } from '../../../app/routes/unknown-address.ts';
import { useHash, useRoute } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { EmptyState } from '../../../app/widgets/empty-state.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { formatList, show } from '../../../core/scenario/problem.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { ProofSheet } from '../service/proof-sheet.ts';
import { proofCalls } from './calls.ts';
import { IdeaCard } from './idea-card.tsx';
import { LemmaCard } from './lemma-card.tsx';
import { findCentral, findDropped, hasIdea, IDEA, listLemmas } from './lemmas.ts';
import { ProofCard } from './proof-card.tsx';
import { proofProtocols } from './protocols.ts';
import { type ProofView, proofHash, proofRoute } from './route.ts';
import { RunCard } from './run-card.tsx';
import { describeChange, describeProof } from './words.ts';
import './proof.css';

/** Chosen in place of a lemma. */
const RUN = 'run';

export function ProofScreen(): ReactNode {
  const { value, problem: unread } = useRoute(proofRoute);
  const { lemma, show: shown, ...question } = value;
  const { protocol } = question;
  const title = proofProtocols.find(({ id }) => id === protocol)?.title;
  const asked = useAsk(title ? proofHash(question) : null, (engine) =>
    proofCalls(engine).proofSheet(question),
  );
  const refusal = title === undefined ? describeNoModel(protocol) : asked.loading ? null : asked.problem;
  const problem = unread === null ? refusal : `The address is not valid: ${unread}.`;
  // The last sheet stays until the next arrives, so that a changed rule keeps the focus.
  const sheet = problem === null && asked.value?.question.protocol === protocol ? asked.value : null;
  useUnread(useHash(), problem !== null);
  if (!abouts.has(protocol)) return <UnknownAddress />;
  const heading = `Why is ${title ?? 'it'} safe?`;
  const links = proofProtocols.map(({ id, title: name }) => (
    <a key={id} href={proofRoute.hash({ protocol: id })} aria-current={id === protocol && 'page'}>
      {name}
    </a>
  ));
  return (
    <LabPage
      entry={{ name: heading, title: heading, says: '' }}
      link={links}
      conclusion={sheet && <Result sheet={sheet} />}
    >
      {problem !== null && <EmptyState isFailure>{problem}</EmptyState>}
      {problem === null &&
        (sheet ? (
          <Cards sheet={sheet} isCurrent={!asked.loading} view={{ lemma, show: shown }} />
        ) : (
          <Loading />
        ))}
    </LabPage>
  );
}

function describeNoModel(protocol: string): string {
  const covered = joinWithAnd(proofProtocols.map(({ title }) => title));
  return `There is no model of ${abouts.get(protocol)?.title}, only of the built-in ${covered}.`;
}

function describeNoLemma(lemma: string | undefined, known: readonly string[]): string {
  return `expected one of ${formatList(known)}, found ${show(lemma)}, at "lemma"`;
}

function Result({ sheet }: { readonly sheet: ProofSheet }): ReactNode {
  const change = describeChange(sheet);
  const result = describeProof(sheet);
  if (change === '') return <Conclusion says={result} />;
  return (
    <Conclusion
      says={
        <>
          {change} <b>{result}</b>
        </>
      }
    />
  );
}

/** A changed proof opens where the change shows. */
function chooseFirst(sheet: ProofSheet): string {
  if (hasIdea(sheet)) return IDEA;
  if (findDropped(sheet) !== undefined) return RUN;
  return findCentral(sheet)?.id ?? RUN;
}

interface CardsProps {
  readonly sheet: ProofSheet;
  /** False while the sheet of another address loads. */
  readonly isCurrent: boolean;
  readonly view: ProofView;
}

function Cards({ sheet, isCurrent, view }: CardsProps): ReactNode {
  const lemmas = listLemmas(sheet);
  const hash = proofHash(sheet.question);
  const hasDropped = findDropped(sheet) !== undefined;
  const [hasChosen, setHasChosen] = useState(false);
  const choose = (lemma: string): void => {
    setHasChosen(true);
    replaceAddress(proofHash(sheet.question, { ...view, lemma }));
  };
  const hasRun = hasDropped || sheet.answer.result === 'failed';
  const known = [...(hasIdea(sheet) ? [IDEA] : []), ...lemmas.map(({ id }) => id), ...(hasRun ? [RUN] : [])];
  const askedId = known.find((id) => id === view.lemma);
  useMistake(useHash(), isCurrent && view.lemma !== askedId ? describeNoLemma(view.lemma, known) : null);
  const chosenId = askedId ?? chooseFirst(sheet);
  const chosen = lemmas.find(({ id }) => id === chosenId);
  const toRun = hasRun && (
    <Button look="primary" onClick={() => choose(RUN)}>
      {hasDropped ? 'Back to the run' : 'Look for a fork'}
    </Button>
  );
  return (
    <div className="safety-cards">
      <ProofCard sheet={sheet} view={view} lemmas={lemmas} chosenId={chosenId} onChoose={choose} />
      {chosenId === IDEA && <IdeaCard sheet={sheet} />}
      {chosen && <LemmaCard sheet={sheet} lemma={chosen} lemmas={lemmas} controls={toRun} />}
      {chosenId === RUN && (
        <RunCard key={hash} sheet={sheet} lemmas={lemmas} takesFocus={hasChosen && askedId === RUN} />
      )}
    </div>
  );
}
