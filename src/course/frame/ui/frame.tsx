/**
 * The layout that lessons and challenges share: where one is, words, the picture, and a foot with the task
 * and the buttons. It fills the window, and the picture takes the room that the others leave.
 */

import type { ReactNode } from 'react';
import { Breadcrumbs } from '../../../app/parts/breadcrumbs.tsx';
import { ToSandbox } from '../../../app/parts/to-sandbox.tsx';
import { ClipControls } from '../../../app/player/clip-controls.tsx';
import { useUnread } from '../../../app/routes/mistake.ts';
import { NAV_PAGES, type NavPage } from '../../../app/routes/screens.ts';
import { useHash } from '../../../app/routes/use-route.ts';
import { LiveSentence } from '../../../app/stage/live-sentence.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { wholeSentence } from '../../../core/text/names.ts';
import type { CourseLink } from '../../path/ui/linked.ts';
import { usePlayerKeys } from './use-keys.ts';
import './frame.css';

export interface Press {
  readonly label: string;
  /** Null while it can do nothing. */
  readonly act: (() => void) | null;
}

export interface FrameProps {
  readonly navPage: NavPage;
  readonly here: string;
  /** The first page of a teacher's course. */
  readonly up?: CourseLink | undefined;
  /** Stands at the end of the first line. */
  readonly aside: ReactNode;
  readonly head: ReactNode;
  readonly task: ReactNode;
  readonly buttons: readonly Press[];
  readonly main: Press;
  /** Stands beside the main button. */
  readonly second?: Press | undefined;
  readonly busy: boolean;
  readonly presenting?: boolean;
  /** False leaves out the player's controls and the link to the sandbox. */
  readonly hasRun?: boolean;
  /** The picture. */
  readonly children: ReactNode;
}

export function Frame(props: FrameProps) {
  const { navPage, here, aside, head, task, buttons, main, second, busy, presenting, children } = props;
  const { hasRun = true } = props;
  usePlayerKeys();
  return (
    <main className={`course course-${navPage}${presenting ? ' is-lecture' : ''}`} data-busy={busy}>
      <Breadcrumbs navPage={navPage} here={here} up={props.up}>
        {aside}
      </Breadcrumbs>
      {head}
      <div className="course-picture flex-column">{children}</div>
      <div className="course-foot flex-column">
        <div className="course-task flex-column" data-in-view>
          {task}
        </div>
        <div className="course-buttons flex-line">
          {buttons.map((press) => (
            <PressButton key={press.label} {...press} />
          ))}
          {hasRun && <ToSandbox isLazy />}
          {hasRun && <ClipControls />}
          {second && <PressButton {...second} />}
          <PressButton {...main} look="large primary" />
        </div>
      </div>
      {hasRun && <LiveSentence />}
    </main>
  );
}

/** A button that can do nothing keeps the focus. */
function PressButton({ label, act, look = 'large' }: Press & { readonly look?: string }) {
  return (
    <Button look={look} aria-disabled={act === null} data-in-view onClick={() => act?.()}>
      {label}
    </Button>
  );
}

interface NotOpenProps {
  readonly navPage: NavPage;
  readonly what: string;
  /** Null while it loads. */
  readonly problem: string | null;
}

export function NotOpen({ navPage, what, problem }: NotOpenProps) {
  useUnread(useHash(), problem !== null);
  return (
    <main className="reading" data-busy={problem === null}>
      <h1 className={problem === null ? 'visually-hidden' : undefined}>
        {problem === null ? `The ${what} is loading` : `This ${what} could not be opened`}
      </h1>
      {problem === null && <Loading />}
      {problem !== null && (
        <p role="alert">
          {wholeSentence(problem)} See all in <a href={`#/${navPage}`}>{NAV_PAGES[navPage]}</a>.
        </p>
      )}
    </main>
  );
}
