/** A teacher draws exam questions, reads them with their key, and saves them for paper or a course site. */

import { createElement, Fragment, type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import * as v from 'valibot';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useTabState } from '../../../../app/routes/kept.ts';
import { useHash, useRoute } from '../../../../app/routes/use-route.ts';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Button } from '../../../../app/widgets/button.tsx';
import { download } from '../../../../app/widgets/download.ts';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { NumberEntry } from '../../../../app/widgets/fields/number-entry.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import type { Markup } from '../../../../core/text/markup.ts';
import { formatCount, wholeSentence } from '../../../../core/text/names.ts';
import { MAX_QUESTIONS, type Quiz, type QuizKind, type QuizRequest } from '../../../practice/model/quiz.ts';
import { practiceCalls } from '../../../practice/ui/calls.ts';
import { practiceProtocols } from '../../../practice/ui/route.ts';
import { ToolScreen } from '../../tools/ui/tool-screen.tsx';
import {
  DRAWN_SEEDS,
  keyFileName,
  MAX_TITLE_LENGTH,
  publicAddress,
  QUIZ_FORMATS,
  type QuizFormat,
  quizFileName,
} from '../model/formats.ts';
import { keyWithReasons, questionWithOptions } from '../model/print.ts';
import { buildSheet } from '../model/sheet.ts';
import { type QuizSettings, quizRoute } from './route.ts';
import './quiz.css';

const COUNTS = { min: 1, max: MAX_QUESTIONS, decimals: 0 };
const KINDS: readonly (readonly [QuizKind | 'mixed', string])[] = [
  ['mixed', 'A mix of all kinds'],
  ['state', 'A given state'],
  ['rule', 'A changed rule'],
  ['step', 'One replica’s step'],
];
const WAITING = 'Running the replicas …';
const SEEDS = { min: 0, max: 2 ** 32 - 1, decimals: 0 };
const PROTOCOLS = practiceProtocols.map(({ id, title }) => [id, title] as const);
const UNSAVED = 'This browser could not keep the exam, so save it before you reload the page.';

const requestSchema = v.nullable(
  v.object({
    protocol: v.string(),
    kind: v.optional(v.picklist(['state', 'rule', 'step'])),
    count: v.number(),
    seed: v.number(),
  }),
);

export function QuizScreen(): ReactNode {
  const [request, setRequest, isUnsaved] = useTabState('exam', requestSchema, null);
  const isBare = !useHash().includes('?');
  // A link from Teach names no settings, so it gets those of the exam that is shown.
  useEffect(() => {
    if (!isBare || request === null || quizRoute.read(location.hash) === null) return;
    replaceAddress(quizRoute.hash({ protocol: request.protocol, kind: request.kind, count: request.count }));
  }, [isBare, request]);
  const {
    value: quiz,
    problem,
    loading,
  } = useAsk<Quiz | null>(JSON.stringify(request), async (engine) => {
    const drawn = request && (await practiceCalls(engine).practiceQuiz(request));
    return drawn?.ok ? drawn.value : drawn;
  });
  const ready = loading ? null : quiz;
  const status = ready
    ? `Seed ${ready.seed} gave ${formatCount(ready.questions.length, 'question')} on ${ready.title}.`
    : 'The same seed always gives the same questions and answers.';
  return (
    <ToolScreen
      title="Generate exam questions"
      says="Ask about a state, a changed rule or a replica’s next step. Each key has a run or an argument."
      isBusy={loading}
    >
      <div className="teach-split">
        <div className="quiz-column">
          <RequestForm status={status} onDraw={setRequest} />
          {isUnsaved && <Alert text={UNSAVED} />}
          {ready && <SaveQuiz quiz={ready} />}
        </div>
        {ready ? (
          <Questions quiz={ready} />
        ) : (
          <div className="quiz-question surface box">
            {request === null ? (
              <Example />
            ) : (
              <EmptyState isFailure={problem !== null}>
                {problem === null ? WAITING : wholeSentence(problem)}
              </EmptyState>
            )}
          </div>
        )}
      </div>
    </ToolScreen>
  );
}

/** One question with its answer shows what the form will produce. */
function Example(): ReactNode {
  const { value: quiz, problem } = useAsk<Quiz>('example', async (engine) => {
    const [first] = practiceProtocols;
    const drawn = await practiceCalls(engine).practiceQuiz({ protocol: first?.id ?? '', count: 1, seed: 1 });
    return drawn.ok ? drawn.value : drawn;
  });
  const item = quiz && buildSheet(quiz, pageAddress(), '').items[0];
  if (!item) return <EmptyState isFailure={problem !== null}>{problem ?? WAITING}</EmptyState>;
  return (
    <>
      <h2>An example question</h2>
      {render(questionWithOptions(item))}
      <details open>
        <summary>The answer</summary>
        {render(keyWithReasons(item))}
      </details>
    </>
  );
}

interface RequestFormProps {
  readonly status: string;
  readonly onDraw: (request: QuizRequest) => void;
}

function RequestForm({ status, onDraw }: RequestFormProps): ReactNode {
  const settings = useRoute(quizRoute).value;
  const { protocol, kind, count } = settings;
  const [isCountValid, setCountValid] = useState(true);
  const [seed, setSeed] = useTabState('typed-seed', v.nullable(v.number()), null);
  const change = (changes: Partial<QuizSettings>): void =>
    replaceAddress(quizRoute.hash({ ...settings, ...changes }));
  const setCount = (typed: number | null): void => {
    setCountValid(typed !== null);
    if (typed !== null) change({ count: typed });
  };
  const id = useId();
  return (
    <form
      className="surface box"
      onSubmit={(event) => {
        event.preventDefault();
        onDraw({
          protocol,
          kind: kind === 'mixed' ? undefined : kind,
          count,
          seed: seed ?? Math.floor(Math.random() * DRAWN_SEEDS),
        });
      }}
    >
      <h2>Choose the questions</h2>
      <label className="teach-field" htmlFor={id}>
        Protocol
        <Select
          id={id}
          value={protocol}
          options={PROTOCOLS}
          onChange={(next) => change({ protocol: next })}
        />
      </label>
      <label className="teach-field" htmlFor={`${id}kind`}>
        Kind
        <Select id={`${id}kind`} value={kind} options={KINDS} onChange={(next) => change({ kind: next })} />
      </label>
      <label className="teach-field" htmlFor={`${id}count`}>
        Questions
        <NumberEntry
          id={`${id}count`}
          range={COUNTS}
          value={isCountValid ? count : null}
          size={10}
          required
          onChange={setCount}
        />
      </label>
      <label className="teach-field" htmlFor={`${id}seed`}>
        Seed
        <NumberEntry
          id={`${id}seed`}
          range={SEEDS}
          value={seed}
          size={10}
          placeholder="random"
          onChange={setSeed}
        />
      </label>
      <button type="submit" className="button primary">
        Generate questions
      </button>
      <p className="hint" role="status">
        {status}
      </p>
    </form>
  );
}

function pageAddress(): string {
  return location.origin + location.pathname;
}

function SaveQuiz({ quiz }: { readonly quiz: Quiz }): ReactNode {
  const [title, setTitle] = useTabState('exam-title', v.string(), '');
  const defaultTitle = useMemo(() => buildSheet(quiz, null, '').title, [quiz]);
  const page = publicAddress(location);
  const save = (format: QuizFormat, writeKey?: QuizFormat['writeKey']): void => {
    const sheet = buildSheet(quiz, page, title);
    const name = quizFileName(quiz, sheet, format);
    if (writeKey) download(keyFileName(name), new Blob([writeKey(sheet)]), '');
    else download(name, new Blob([format.write(sheet)]), '');
  };
  return (
    <section className="surface box">
      <h2>Save the exam</h2>
      <label className="teach-field">
        Title
        <input
          className="input flex-fill"
          value={title}
          placeholder={defaultTitle}
          maxLength={MAX_TITLE_LENGTH}
          onChange={({ target }) => setTitle(target.value)}
        />
      </label>
      {QUIZ_FORMATS.map((format) => (
        <Fragment key={format.id}>
          <Button onClick={() => save(format)}>{format.label}</Button>
          {format.writeKey && (
            <Button onClick={() => save(format, format.writeKey)}>Save the answer key</Button>
          )}
        </Fragment>
      ))}
      <p className="hint">
        Preview the import before an exam, since it has only been tested with Moodle.
        {page === null && ' The files get no links to runs, because only your machine can open this page.'}
      </p>
    </section>
  );
}

function Questions({ quiz }: { readonly quiz: Quiz }): ReactNode {
  const { items } = useMemo(() => buildSheet(quiz, pageAddress(), ''), [quiz]);
  return (
    <div className="quiz-column">
      <Alert text={quiz.shortfall || null} />
      {items.map((item) => (
        <article className="quiz-question surface box" key={item.number}>
          <h2>Question {item.number}</h2>
          {render(questionWithOptions(item))}
          <details>
            <summary>Show the answer</summary>
            {render(keyWithReasons(item))}
          </details>
        </article>
      ))}
    </div>
  );
}

/** A link opens a new tab, so that the drawn questions stay. */
function render(nodes: readonly Markup[]): ReactNode {
  const elements = nodes.map((node) => {
    if (typeof node === 'string') return node;
    const { name, children } = node;
    // Inline styles and borders are for course sites. The page has its own style sheet.
    const { style, border, ...attributes } = node.attributes;
    if (name === 'td' && children[0] === 'none') return createElement(name, { 'data-empty': true }, 'none');
    return createElement(
      name,
      name === 'a' ? { ...attributes, target: '_blank' } : attributes,
      render(children),
    );
  });
  return createElement(Fragment, null, ...elements);
}
