/** What follows from the rules and thresholds of the open run: the reason at once, and then a real run. */

import { Play, Repeat } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { describeLoop } from '../../../core/text/loop.ts';
import { explanationWords } from '../../../explore/explain/text/explanation.ts';
import type { RuleRun } from '../../../explore/page-search/types.ts';
import type { RuleAnswer } from '../../../session/inspection/rule-answer.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import { extensions } from '../../extensions/extensions.ts';
import { valueColour } from '../../format/value-colours.ts';
import { AttackTableView } from '../../lab/attack/table.tsx';
import type { AttackSearch } from '../../lab/attack/use-search.ts';
import { GroupsDrawing } from '../../parts/groups-drawing.tsx';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { useReducedMotion } from '../../store/hooks/use-theme.ts';
import { describeDanger, describeOutcome } from '../../tools/rules/search-words.ts';
import { useRuleSearch } from '../../tools/rules/use-rule-search.ts';
import { Button, LinkButton } from '../../widgets/button.tsx';
import { NotLoaded } from '../../widgets/lazy-part.tsx';
import { Loading } from '../../widgets/loading.tsx';
import { useNamed } from '../../widgets/names.ts';
import { ConditionList } from './condition-list.tsx';
import {
  createQuestion,
  findCover,
  findFirstTopic,
  hasOpenChanges,
  listChanges,
  type Topic,
} from './topic.ts';
import {
  describeBasis,
  describeEffort,
  describeStatus,
  explainSafety,
  WATCH,
  writeHeadline,
} from './words.ts';
import './answer.css';

export interface AnswerProps {
  /** Shows the stage in the card's place. The card has already opened the run in the store. */
  readonly onShowStage: () => void;
}

/** Opens a run at an event, or else plays it from its start. */
type Watch = (source: SessionSource, cursor?: number) => void;

/** It reads the protocol, the cluster, the bugs and the options from the store's run, and fills its box. */
export function Answer({ onShowStage }: AnswerProps): ReactNode {
  const key = useUi(
    ({ info }) => info && `${info.generation} ${info.branches.find(({ current }) => current)?.id}`,
  );
  const { value: answer, problem } = useAsk<RuleAnswer>(key, (engine) => engine.ruleAnswer());
  const [chosen, choose] = useState<{ readonly answer: RuleAnswer; readonly topic: Topic } | null>(null);
  if (answer === null) return problem === null ? <Loading /> : <NotLoaded />;
  const topic = chosen?.answer === answer ? chosen.topic : findFirstTopic(answer);
  return (
    <div className="rule-answer flex-column flex-fill">
      <Card answer={answer} topic={topic} onShowStage={onShowStage} />
      {answer.conditions.length > 0 && (
        <ConditionList answer={answer} topic={topic} onChoose={(next) => choose({ answer, topic: next })} />
      )}
    </div>
  );
}

interface CardProps extends AnswerProps {
  readonly answer: RuleAnswer;
  readonly topic: Topic;
}

function Card({ answer, topic, onShowStage }: CardProps): ReactNode {
  const named = useNamed();
  const { open, play, pickTool } = useActions();
  const isStill = useReducedMotion();
  const question = createQuestion(answer, topic);
  const search = useRuleSearch(question);
  const { run, isOver } = search.news;
  const watch: Watch = async (source, cursor) => {
    if (!(await open(source, cursor))) return;
    onShowStage();
    if (cursor === undefined && !isStill) play();
  };
  const tryIt = async (): Promise<void> => {
    if (answer.plainScenario !== null) await open({ kind: 'json', value: answer.plainScenario });
    onShowStage();
    if (topic?.risk === 'stall') pickTool('crash');
    else if (topic !== null) pickTool(answer.liars ? 'lie' : 'partition');
  };
  return (
    <section className="rule-answer-card surface flex-column" aria-label="Answer" data-outcome={run?.outcome}>
      <h2 aria-live="polite">{named(writeHeadline(answer, topic, search.news))}</h2>
      {topic && <p>{named(topic.reason)}</p>}
      {topic ? (
        <GroupsDrawing groups={topic.groups} />
      ) : (
        <DroppedRules answer={answer} run={run} onWatch={watch} />
      )}
      <p className="small-text muted">
        {named(topic?.holds === false ? explainSafety(answer, topic) : describeBasis(answer))}{' '}
        <span role="status">{question && describeStatus(answer, topic, search.news)}</span>{' '}
        {question && describeEffort(search.news)}
      </p>
      <div className="flex-row">
        {question && <RunButton search={search} onWatch={watch} />}
        {run?.loop && (
          <Button onClick={() => watch({ kind: 'json', value: run.session })}>Watch from the start</Button>
        )}
        {run && !run.loop && (
          <Button onClick={() => watch({ kind: 'json', value: run.session }, run.event + 1)}>
            See how it ends
          </Button>
        )}
        <Button onClick={tryIt}>Try it yourself</Button>
        {extensions.ProofLink && isCoveredByProof(answer) && (
          <extensions.ProofLink className="button quiet" question={listChanges(answer)}>
            The whole proof
          </extensions.ProofLink>
        )}
        {run && (run.outcome === 'lemma' || !isOver) && (
          <Button look="quiet" onClick={isOver ? search.start : search.cancel}>
            {isOver ? 'Search again' : 'Stop'}
          </Button>
        )}
      </div>
    </section>
  );
}

/** It stays one button, so that it keeps the focus when the search ends. */
function RunButton({
  search,
  onWatch,
}: {
  readonly search: AttackSearch;
  readonly onWatch: Watch;
}): ReactNode {
  const { run, isOver } = search.news;
  if (run === undefined)
    return (
      <Button onClick={isOver ? search.start : search.cancel}>{isOver ? 'Search again' : 'Stop'}</Button>
    );
  if (run.loop)
    return (
      <Button look="primary" onClick={() => onWatch({ kind: 'json', value: run.session }, run.event + 1)}>
        <Repeat size={16} /> See the loop
      </Button>
    );
  return (
    <Button look="primary" onClick={() => onWatch({ kind: 'json', value: run.session })}>
      <Play size={16} /> {WATCH[run.outcome]}
    </Button>
  );
}

interface DroppedRulesProps {
  readonly answer: RuleAnswer;
  readonly run: RuleRun | undefined;
  readonly onWatch: Watch;
}

function DroppedRules({ answer, run, onWatch }: DroppedRulesProps): ReactNode {
  const named = useNamed();
  const isAnswered = answer.prepared?.isHarmless === false;
  const viewWord = useUi(({ info }) => info?.protocol.viewWord);
  const cover = findCover(answer);
  const needs = answer.prepared?.needs;
  return (
    <div className="rule-answer-dropped flex-column">
      {!hasOpenChanges(answer) && <p>Strike out an underlined phrase to see why the protocol needs it.</p>}
      {answer.dropped.length === 0 && answer.unargued.length > 0 && !run && (
        <p>We have no argument about this number, so the answer comes from a search.</p>
      )}
      {answer.dropped.map((rule) => (
        <p key={rule.id}>
          {answer.dropped.length > 1 && <b>{rule.instead}</b>} {named(describeDanger(rule, run))}{' '}
          {rule.scenario && !isAnswered && (
            <LinkButton onClick={() => rule.scenario && onWatch(rule.scenario.source)}>
              Watch the prepared run with only this change
            </LinkButton>
          )}
        </p>
      ))}
      {cover && <p>{named(cover)}</p>}
      {run?.outcome === 'lemma' && <p>{named(describeOutcome(run))}</p>}
      {run?.fatal?.original && (
        <p>
          <b>{explanationWords.fatal}.</b> {named(run.fatal.original)}
        </p>
      )}
      {run?.loop && (
        <p>
          {needs && `This run needs ${needs}. `}
          {describeLoop(run.loop, viewWord)}
        </p>
      )}
      {run && !run.told.table && <p>{named(run.told.facts)}</p>}
      {run?.told.table && (
        <AttackTableView
          table={run.told.table}
          colourOf={(name) => valueColour(run.values, name)}
          isCurrent={() => false}
          onChoose={({ event }) => onWatch({ kind: 'json', value: run.session }, event + 1)}
        />
      )}
    </div>
  );
}

/** The proof's screen has no result for a rule outside the model, or for several rules that it needs. */
function isCoveredByProof({ hasProof, protocol, safeBy, failedLemma }: RuleAnswer): boolean {
  return hasProof && (protocol.bugs.length === 0 || safeBy === 'proved' || failedLemma !== null);
}
