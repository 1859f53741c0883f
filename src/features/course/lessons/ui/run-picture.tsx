/** The run in the picture of a step. With `beside:`, it shows two runs together. */

import type { ComponentProps } from 'react';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { useMedia } from '../../../../app/widgets/use-media.ts';
import { Shown } from '../../picture/ui/shown.tsx';
import { StillRun } from '../../picture/ui/still-run.tsx';
import { showsAccounts } from '../../script/model/accounts.ts';
import { showsAlgorithm } from '../../script/model/algorithm.ts';
import { figureNameOf } from '../../script/model/figures/names.ts';
import type { Delivery } from '../model/accounts.ts';
import type { Shot } from '../model/played.ts';
import './run-picture.css';

export interface RunPictureProps extends Omit<ComponentProps<typeof Shown>, 'name' | 'since'> {
  readonly shot: Shot;
  /** Absent unless the learner may deliver payments now. */
  readonly onDeliver?: ((delivery: Delivery) => void) | undefined;
}

const LOADING = <div className="picture" aria-busy />;
const LessonFigure = lazyPart(() => import('../../figures/ui/figure.tsx'), 'LessonFigure', LOADING);
const AccountsPicture = lazyPart(() => import('./accounts/accounts.tsx'), 'AccountsPicture', LOADING);
const AlgorithmPicture = lazyPart(() => import('./algorithm-picture.tsx'), 'AlgorithmPicture', LOADING);
const InboxPair = lazyPart(() => import('./pair/inbox-pair.tsx'), 'InboxPair', LOADING);
const TimePair = lazyPart(() => import('./pair/time-pair.tsx'), 'TimePair', LOADING);

export function RunPicture({ shot, onDeliver, ...gestures }: RunPictureProps) {
  const named = useNamed();
  const { beside } = shot;
  const isNarrow = useMedia('(max-width: 760px)');
  if (figureNameOf(shot.show) !== null) return <LessonFigure show={shot.show} caption={shot.caption} />;
  if (showsAlgorithm(shot.show)) return <AlgorithmPicture show={shot.show} />;
  if (showsAccounts(shot.show)) return <AccountsPicture show={shot.show} onDeliver={onDeliver} />;
  if (beside === null) return <Shown name={shot.show} since={shot.shownSince} {...gestures} />;
  const { compared, title, ownTitle, language } = beside;
  if (compared?.kind === 'inbox')
    return (
      <InboxPair
        payments={shot.focus?.payments}
        compared={compared}
        labels={[title, ownTitle]}
        language={language}
      />
    );
  if (compared?.kind === 'time')
    return <TimePair compared={compared} labels={[title, ownTitle]} language={language} />;
  // A run without a focus of its own leaves out the same details as this one.
  const focus = beside.focus ?? (shot.focus && { ...shot.focus, cursor: -1, arrived: [], requests: {} });
  const name = isNarrow ? 'board' : shot.show;
  return (
    <div className="step-pair flex-fill">
      <figure>
        <figcaption lang={language}>
          {named(title)}
          <span className="visually-hidden">. {named(beside.caption)}</span>
        </figcaption>
        <StillRun {...beside} focus={focus}>
          <Shown name={name === 'ring' || name === 'board' ? name : 'both'} />
        </StillRun>
      </figure>
      <figure>
        <figcaption lang={language}>{named(ownTitle)}</figcaption>
        <Shown name={name} since={shot.shownSince} {...gestures} />
      </figure>
    </div>
  );
}
