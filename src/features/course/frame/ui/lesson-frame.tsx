/** What all lessons share: the progress through the steps, Back and one main button, and presenting. */

import { ChevronLeft, Presentation, X } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { useActions } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import { describePosition, listedPositions, pathPositions } from '../../path/model/step-path.ts';
import { FocusStatus } from '../../picture/ui/named.tsx';
import { useKeys } from '../../picture/ui/use-keys.ts';
import { Frame, type FrameProps, type Press, Progress } from './frame.tsx';
import { type LessonPlace, progressShares, replacePlace } from './lesson-place.ts';

interface LessonFrameProps extends Pick<FrameProps, 'head' | 'main' | 'second' | 'busy' | 'children'> {
  readonly place: LessonPlace;
  /** The share of the step's beats that have been reached. */
  readonly share: number;
  readonly back: Press['act'];
  /** Stands beside the button Present. */
  readonly tool: ReactNode;
}

export function LessonFrame({ place, share, back, tool, ...rest }: LessonFrameProps) {
  const { outline, step, presenting } = place;
  const toggle = () => replacePlace({ ...place, presenting: !presenting }, place.cue);
  const [Icon, label] = presenting ? [X, 'Stop presenting'] : [Presentation, 'Present'];
  const keys = presenting ? { Escape: toggle } : { PageDown: rest.main?.act ?? null, PageUp: back };
  useKeys({ ...keys, l: toggle });
  usePresenting(presenting);
  const isOwnLesson = place.file !== undefined && place.course === null;
  const path = pathPositions(outline.steps);
  const options = listedPositions(outline.steps, step).map((position, at) => {
    const prefix = at < path.length ? `${at + 1}.` : `${describePosition(outline.steps, position)}:`;
    return [position, `${prefix} ${outline.steps[position - 1]?.title}`, outline.language] as const;
  });
  return (
    <Frame
      navPage="learn"
      here={`${isOwnLesson ? outline.number : ''} ${outline.title}`.trim()}
      language={outline.language}
      up={place.course?.up}
      aside={<span className="course-aside">{describePosition(outline.steps, step)}</span>}
      progress={
        <Progress shares={progressShares(place, share)}>
          <Select
            className=""
            aria-label="Step"
            value={step}
            options={options}
            onChange={(chosen) => replacePlace(place, { step: chosen })}
          />
          <FocusStatus />
        </Progress>
      }
      links={
        <>
          {tool}
          <Button look="quiet course-present" title={label} onClick={toggle}>
            <Icon size={16} /> <span>{label}</span>
          </Button>
        </>
      }
      buttons={[{ label: 'Previous', icon: ChevronLeft, act: back }]}
      presenting={presenting}
      ignoresDoubleClick
      announces=""
      {...rest}
    />
  );
}

/** Presenting makes the theme light. */
function usePresenting(isOn: boolean): void {
  const { setPresenting } = useActions();
  useEffect(() => {
    setPresenting(isOn);
    return () => setPresenting(false);
  }, [setPresenting, isOn]);
}
