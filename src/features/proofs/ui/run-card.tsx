/** The real run that goes wrong after a change: its prepared scenario, or what the search finds. */
import { Play } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { valueColour } from '../../../app/format/value-colours.ts';
import { AttackTableView } from '../../../app/lab/attack/table.tsx';
import { LabCard } from '../../../app/lab/lab-page.tsx';
import { describeDanger, describeOutcome, describeSearch } from '../../../app/tools/rules/search-words.ts';
import { useRuleSearch } from '../../../app/tools/rules/use-rule-search.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { lazyPart } from '../../../app/widgets/lazy-part.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { useNamed } from '../../../app/widgets/names.ts';
import { explanationWords } from '../../../explore/explain/text/explanation.ts';
import type { RuleRun } from '../../../explore/page-search/types.ts';
import type { DroppableRule } from '../../../session/inspection/droppable-rules.ts';
import type { ProofSheet } from '../service/proof-sheet.ts';
import { findDropped, type ShownLemma } from './lemmas.ts';
import { ScrollBox } from './scroll-box.tsx';
import { SearchProgress } from './search-progress.tsx';
import { useKeptFocus } from './use-kept-focus.ts';

const WatchDialog = lazyPart(() => import('./watch-dialog.tsx'), 'WatchDialog');

interface RunCardProps {
  readonly sheet: ProofSheet;
  readonly lemmas: readonly ShownLemma[];
  /** The card replaces the button that asked for it. */
  readonly takesFocus: boolean;
}

export function RunCard({ sheet, lemmas, takesFocus }: RunCardProps): ReactNode {
  const rule = findDropped(sheet);
  const search = useRuleSearch(
    rule ? sheet.question : { ...sheet.question, replicas: sheet.replicas, goal: 'fork' },
  );
  const { news } = search;
  const run = news.isOver ? news.run : undefined;
  const body = useKeptFocus(run);
  useEffect(() => {
    if (takesFocus) document.querySelector<HTMLElement>('.safety-run')?.focus();
  }, [takesFocus]);
  const isReplaying = rule?.scenario?.isHarmless === false && !news.isOver && !news.question;
  const broken = lemmas.find(({ id }) => id === run?.brokenLemma?.lemma);
  return (
    <LabCard
      title={
        broken ? `This run breaks lemma ${broken.number}: ${broken.title}` : 'What happens in a real run'
      }
      className="safety-main"
    >
      <div className="safety-run flex-column" data-outcome={run?.outcome} {...body}>
        {/* A prepared run follows at once on the result of the proof, so only a search announces its end. */}
        <p className="visually-hidden" role="status">
          {news.isOver && (news.question || !run) && describeSearch(news)}
        </p>
        {isReplaying && <Loading />}
        {run && <FoundRun run={run} rule={rule} broken={broken} />}
        {!run && !isReplaying && (
          <ScrollBox label="The search">
            <p>
              <b>{describeSearch(news)}</b>{' '}
              {sheet.answer.result === 'failed' && 'A failed proof is not yet an attack.'}
            </p>
            <SearchProgress {...search} />
          </ScrollBox>
        )}
      </div>
    </LabCard>
  );
}

interface FoundRunProps {
  readonly run: RuleRun;
  readonly rule: DroppableRule | undefined;
  readonly broken: ShownLemma | undefined;
}

function FoundRun({ run, rule, broken }: FoundRunProps): ReactNode {
  const named = useNamed();
  const [watched, watch] = useState<number | 'all' | null>(null);
  const { told, outcome, fatal, brokenLemma } = run;
  const marksLemma = told.table?.entries.some(
    ({ isFatal, event }) => isFatal && event === brokenLemma?.event,
  );
  return (
    <>
      <div className="flex-row">
        <p>
          <b>{describeOutcome(run)}</b> {rule && describeDanger(rule, run)}
        </p>
        <Button look="primary" aria-haspopup="dialog" onClick={() => watch('all')}>
          <Play size={16} /> {outcome === 'stall' ? 'Watch it stall' : 'Watch the attack'}
        </Button>
      </div>
      <ScrollBox label="The run" reveals='[data-fatal="true"]'>
        {told.table && (
          <AttackTableView
            table={told.table}
            mark={broken && marksLemma ? `Breaks lemma ${broken.number}` : undefined}
            colourOf={(name) => valueColour(run.values, name)}
            isCurrent={() => false}
            onChoose={({ event }) => watch(event)}
          />
        )}
        {fatal?.original && <p>{named(fatal.original)}</p>}
        <p className="hint">{explanationWords.values(told)}</p>
      </ScrollBox>
      {watched !== null && (
        <WatchDialog
          title={rule ? `Dropped rule: ${rule.rule}` : 'A run with the changed thresholds'}
          session={run.session}
          event={watched}
          onClose={() => watch(null)}
        />
      )}
    </>
  );
}
