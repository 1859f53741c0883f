/** A figure with its controls. It fills its box, on its own screen or in a lesson's step. */
import { useMemo, useState } from 'react';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import { type FigureSetting, parseSetting, withValues } from '../../script/model/figures/settings.ts';
import { Possible } from './possible.tsx';
import { Quorums } from './quorums.tsx';
import { Time } from './time.tsx';
import { Work } from './work.tsx';
import './figure.css';

const RunDialog = lazyPart(() => import('../../../../app/player/run-dialog.tsx'), 'RunDialog');

interface PlayFigureProps {
  readonly setting: FigureSetting;
  readonly onSetting: (setting: FigureSetting) => void;
  readonly isChanged?: boolean;
  readonly isInLesson?: boolean;
}

export function PlayFigure({ setting, onSetting, isChanged = false, isInLesson = false }: PlayFigureProps) {
  const [watched, onWatch] = useState<ScenarioSource | null>(null);
  const onChange = (changes: Readonly<Record<string, number>>) => onSetting(withValues(setting, changes));
  const shared = { onChange, onWatch, isInLesson, isChanged };
  return (
    <>
      <div className={isInLesson ? 'fig picture' : 'fig'} data-figure={setting.name}>
        {setting.name === 'quorums' && <Quorums values={setting.values} {...shared} />}
        {setting.name === 'time' && <Time values={setting.values} {...shared} />}
        {setting.name === 'possible' && <Possible isBrief={isInLesson} />}
        {setting.name === 'work' && <Work values={setting.values} />}
      </div>
      {watched && (
        <RunDialog
          title={watched.title ?? watched.id}
          source={{ kind: 'json', value: watched }}
          back="Back to the figure"
          onClose={() => onWatch(null)}
        />
      )}
    </>
  );
}

/** The learner's changes last until another setting is given. */
export function useSetting(given: FigureSetting): Omit<PlayFigureProps, 'isInLesson'> {
  const [changed, setChanged] = useState({ given, setting: given });
  return {
    setting: changed.given === given ? changed.setting : given,
    isChanged: changed.given === given && changed.setting !== given,
    onSetting: (setting) => setChanged({ given, setting }),
  };
}

/** The engine has checked `show`. */
export function LessonFigure({ show, caption }: { readonly show: string; readonly caption: string }) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new caption speaks of the lesson's setting.
  const given = useMemo(() => parseSetting(show), [show, caption]);
  return <PlayFigure {...useSetting(given)} isInLesson />;
}
