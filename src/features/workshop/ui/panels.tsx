/** The cards with tabs beside the code. A low window has room for only one, which then holds all tabs. */

import { Maximize2, Minimize2 } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { type ReactNode, useState } from 'react';
import * as v from 'valibot';
import { useEntryState } from '../../../app/routes/kept.ts';
import { IconButton } from '../../../app/widgets/button.tsx';
import { useMedia } from '../../../app/widgets/use-media.ts';
import type { WorkshopStage } from '../model/stage.ts';
import type { LineMap } from './debugger/lines.ts';
import { StepView } from './debugger/step-view.tsx';
import { RunStory } from './debugger/story.tsx';
import type { RunDebugger } from './debugger/use-debugger.ts';
import { replaceCode } from './drafts.ts';
import { ApiReference, Hints, StageRules } from './help.tsx';
import { Prose } from './prose.tsx';
import { type OpenedStage, stageName } from './stages.ts';

interface TabChoice {
  /** The tabs that were chosen, the latest first. */
  readonly recent: readonly string[];
  readonly onChoose: (tab: string) => void;
}

interface PanelsProps extends TabChoice {
  readonly opened: OpenedStage;
  readonly debug: RunDebugger;
  readonly place: LineMap;
  /** The judge's summary of a pass, which begins with the stage's `success`. */
  readonly pass: string | null;
  /** The stage that the learner can read while the search goes on. */
  readonly next: WorkshopStage | undefined;
  /** The code has changed since the attack, so the editor no longer shows the blame. */
  readonly isEdited: boolean;
  /** The card of the run. */
  readonly children: ReactNode;
}

export function StagePanels({
  opened: { stage, draftKey },
  debug,
  place,
  pass,
  next,
  isEdited,
  children,
  ...choice
}: PanelsProps): ReactNode {
  const isLow = useMedia('(min-width: 901px) and (max-height: 899px)');
  const isBlameInSight = useMedia('(min-width: 901px)') && !isEdited;
  const [shown, onShow] = useEntryState(`hints of ${draftKey}`, v.number(), Math.min(1, stage.hints.length));
  const hasHints = stage.hints.length > 0 || stage.solution !== null || stage.lesson !== null;
  const task = <StageTask stage={stage} />;
  const help = {
    Rules: <StageRules stage={stage} />,
    API: <ApiReference />,
    ...(hasHints && {
      Hints: <Hints {...{ stage, shown, onShow }} onUse={(code) => replaceCode(draftKey, code)} />,
    }),
    ...(next && {
      Next: (
        <>
          <p>
            <strong>{stageName(next)}.</strong> {next.headline}
          </p>
          <StageTask stage={next} />
        </>
      ),
    }),
  };
  const run = {
    Run: (
      <>
        {pass !== null && (
          <p className="workshop-pass inset">
            <span lang={stage.language}>{stage.success}</span>
            {pass.replace(stage.success, '')}
          </p>
        )}
        <RunStory debug={debug} isBlameInSight={isBlameInSight} />
      </>
    ),
    Step: <StepView debug={debug} place={place} isBlameInSight={isBlameInSight} />,
  };
  return (
    <div className="workshop-side flex-column">
      {!isLow && <TabCard name="task" panels={{ Task: task, ...help }} {...choice} />}
      {children}
      <TabCard name="run" panels={isLow ? { Task: task, ...run, ...help } : run} {...choice} />
    </div>
  );
}

function StageTask({ stage }: { readonly stage: WorkshopStage }): ReactNode {
  return stage.task.map((text) => (
    <p key={text} lang={stage.language}>
      <Prose text={text} />
    </p>
  ));
}

interface TabCardProps extends TabChoice {
  readonly name: string;
  readonly panels: Readonly<Record<string, ReactNode>>;
}

function TabCard({ name, panels, recent, onChoose }: TabCardProps): ReactNode {
  const [isLarge, setLarge] = useState(false);
  const tabs = Object.keys(panels);
  const value = [...recent, ...tabs].find((tab) => tab in panels) ?? '';
  return (
    <Tabs.Root
      className="workshop-tabs surface"
      data-card={name}
      data-large={isLarge}
      value={value}
      onValueChange={onChoose}
    >
      <header>
        <Tabs.List aria-label={`About the ${name}`}>
          {tabs.map((tab) => (
            <Tabs.Trigger key={tab} value={tab} className="button quiet">
              {tab}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        <IconButton
          look="quiet"
          icon={isLarge ? Minimize2 : Maximize2}
          label={isLarge ? 'Shrink this card' : 'Enlarge this card'}
          onClick={() => setLarge(!isLarge)}
        />
      </header>
      {tabs.map((tab) => (
        <Tabs.Content key={tab} value={tab}>
          {panels[tab]}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}
