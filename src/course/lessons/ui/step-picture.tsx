/** The picture of a step. With `beside:`, the last picture of an earlier step stands to its left. */
import { type ComponentProps, useMemo } from 'react';
import { createStore } from 'zustand/vanilla';
import { Shown } from '../../../app/lab/shown.tsx';
import { type Page, PageContext, usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { createClock } from '../../../app/store/state/clock.ts';
import type { UiState } from '../../../app/store/state/state.ts';
import { useMedia } from '../../../app/widgets/use-media.ts';
import type { Shot, Still } from '../model/played.ts';
import './step-picture.css';

interface StepPictureProps extends Omit<ComponentProps<typeof Shown>, 'name' | 'since'> {
  readonly shot: Shot;
  readonly beside: Still | null;
  readonly title: string | undefined;
}

export function StepPicture({ shot, beside, title, ...gestures }: StepPictureProps) {
  const isNarrow = useMedia('(max-width: 760px)');
  if (beside === null) return <Shown name={shot.show} since={shot.shownSince} {...gestures} />;
  const name = isNarrow ? 'board' : shot.show;
  return (
    <div className="step-pair">
      <figure>
        <figcaption>
          {beside.title}
          <span className="visually-hidden">. {beside.caption}</span>
        </figcaption>
        <StillPicture still={beside} name={name === 'ring' || name === 'board' ? name : 'both'} />
      </figure>
      <figure>
        <figcaption>{title}</figcaption>
        <Shown name={name} since={shot.shownSince} {...gestures} />
      </figure>
    </div>
  );
}

/** It is inert, because the engine answers questions only about the open run. */
function StillPicture({ still, name }: { readonly still: Still; readonly name: string }) {
  const page = usePage();
  const theme = useUi((state) => state.theme);
  const lecture = useUi((state) => state.lecture);
  const stillPage = useMemo(() => pageAt(page, still, { theme, lecture }), [page, still, theme, lecture]);
  return (
    <div className="step-still" inert>
      <PageContext.Provider value={stillPage}>
        <Shown name={name} />
      </PageContext.Provider>
    </div>
  );
}

function pageAt(page: Page, { info, frame, focus }: Still, look: Pick<UiState, 'theme' | 'lecture'>): Page {
  const clock = createClock();
  clock.set(frame.at);
  const moment = { info, frame, focus, landed: frame, cursor: frame.cursor, displayTime: frame.at };
  const calm = { selection: null, card: null, pinnedSlot: null, pointed: [], playing: false };
  return {
    ...page,
    clock,
    store: createStore(() => ({ ...page.store.getState(), ...look, ...moment, ...calm })),
  };
}
