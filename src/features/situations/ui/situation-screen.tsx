/** The sandbox's screen for a state that the user sets up: its table, and the answers beside it. */

import { type ReactNode, useEffect, useState } from 'react';
import { sentenceCase } from '../../../app/format/names.ts';
import { replaceAddress } from '../../../app/routes/history.ts';
import { redirect, useMistake, useUnread } from '../../../app/routes/mistake.ts';
import { abouts } from '../../../app/routes/protocols.ts';
import { UnknownAddress } from '../../../app/routes/unknown-address.ts';
import { useHash } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Alert } from '../../../app/widgets/alert.tsx';
import { EmptyState } from '../../../app/widgets/empty-state.tsx';
import { NotLoaded } from '../../../app/widgets/lazy-part.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { useTitle } from '../../../app/widgets/use-title.ts';
import type { Inquiry } from '../model/link.ts';
import { writeSituationHash } from '../model/link.ts';
import type { FateAnswer, FollowUp, Situation } from '../model/situation.ts';
import type { LoadedForm } from '../service.ts';
import { describeIgnored, readAddress } from './address.ts';
import { Answers, Summary } from './answers.tsx';
import { Board } from './board.tsx';
import { situationCalls } from './calls.ts';
import { useDraft } from './drafts.ts';
import { Editor } from './editor.tsx';
import { chooseAnswer } from './fate.ts';
import { Header } from './header.tsx';
import { TextEditor } from './text-editor.tsx';
import { useAutosave } from './use-autosave.ts';
import { useFindings } from './use-findings.ts';
import './situation.css';

export function SituationScreen(): ReactNode {
  const hash = useHash();
  const read = readAddress(hash);
  useUnread(hash, read?.ok === false);
  useMistake(hash, read?.ok ? describeIgnored(hash) : null);
  if (read === null) return null;
  if (read.ok) return <Loader key={read.value.situation.protocol} {...read.value} />;
  const [, named] = /^#\/situation\/([^?]+)$/.exec(hash) ?? [];
  if (named !== undefined && !abouts.has(named)) return <UnknownAddress />;
  const again = (
    <a className="button" href="#/situation">
      Set up a new situation
    </a>
  );
  return (
    <main className="reading">
      <EmptyState isFailure heading={<h1>This situation could not be opened</h1>} action={again}>
        {`${sentenceCase(read.problem)}.`}
      </EmptyState>
    </main>
  );
}

/** Loads the protocol's form. An address without rows goes on to the first example. */
function Loader(inquiry: Inquiry): ReactNode {
  const { protocol, rows, bugs } = inquiry.situation;
  const { value: loaded, problem } = useAsk<LoadedForm>(protocol, (engine) =>
    situationCalls(engine)
      .situationForm(protocol)
      .catch((error: unknown) => ({ problem: String(error) })),
  );
  const example = rows.length === 0 ? loaded?.examples[0] : undefined;
  const exampleHash = example && writeSituationHash({ ...example, bugs });
  useTitle(`Your own situation: ${abouts.get(protocol)?.title}`);
  useEffect(() => void (exampleHash && redirect(exampleHash)), [exampleHash]);
  if (problem !== null) return <NotLoaded />;
  return loaded === null || rows.length === 0 ? <Loading /> : <Workspace {...inquiry} {...loaded} />;
}

function Workspace({ situation, asked, answer, form, examples }: Inquiry & LoadedForm): ReactNode {
  const draft = useDraft(situation);
  const search = useFindings({ situation, asked }, draft !== null);
  const trouble = useAutosave(situation, { form, examples });
  const [hasShownText, setHasShownText] = useState(false);
  if (draft !== null && !hasShownText) setHasShownText(true);
  const { reply, status, pending } = search;
  const { report, loss, leader } = reply?.ok ? reply.value : {};
  const askedTopic = report?.questions.find(({ id }) => id === asked[0])?.topic ?? null;
  const topic = askedTopic ?? (loss === null ? 'leader' : 'loss');
  const openAnswer = loss ? chooseAnswer(loss.fate, answer) : undefined;
  const followUp = topic === 'loss' ? openAnswer : leader?.answer;
  const marked = report?.reachable.answer !== 'yes' && askedTopic === null ? report?.reachable : followUp;
  const onChange = (next: Situation): void => replaceAddress(writeSituationHash(next, asked, answer));
  const onOpen = (next: Situation): void => location.assign(writeSituationHash(next));
  const onAmend = (next: Situation): void => location.assign(writeSituationHash(next, asked, answer));
  const onAsk = (questions: readonly FollowUp[], kind = answer): void => {
    if (questions.length === 0) return;
    const shown = [loss, leader].flatMap((finding) => finding?.question ?? []);
    const others = shown.filter((other) => questions.every((question) => question.topic !== other.topic));
    const ids = [...questions, ...others].map(({ id }) => id);
    replaceAddress(writeSituationHash(situation, ids, kind));
  };
  const onOpenAnswer = (kind: FateAnswer['kind']): void => {
    if (loss && askedTopic !== 'loss') onAsk([loss.question], kind);
    else replaceAddress(writeSituationHash(situation, asked, kind));
  };
  return (
    <main className="situation has-cards" aria-busy={draft === null && status === 'searching'}>
      <h1 className="visually-hidden">Your own situation</h1>
      <Header form={form} situation={situation} draft={draft} onOpen={onOpen} onChange={onChange} />
      {draft === null ? (
        <>
          <Editor
            form={form}
            examples={examples}
            situation={situation}
            run={pending.includes('report') ? undefined : report?.reachable.run}
            takesFocus={hasShownText}
            onOpen={onOpen}
          >
            <Board
              form={form}
              situation={situation}
              notes={report?.notes}
              isOutdated={pending.includes('report')}
              marked={marked}
              mistake={reply?.ok === false ? reply.place : undefined}
              questions={report?.questions}
              onChange={onChange}
              onAsk={onAsk}
            />
            <Summary search={search} topic={askedTopic} />
            <Alert text={trouble} />
          </Editor>
          <Answers
            table={{ form, situation }}
            search={search}
            marked={topic}
            isAsked={askedTopic !== null}
            openAnswer={openAnswer}
            onOpenAnswer={onOpenAnswer}
            onAsk={onAsk}
            onAmend={onAmend}
          />
        </>
      ) : (
        <TextEditor draft={draft} situation={situation} />
      )}
    </main>
  );
}
