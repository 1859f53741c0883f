/**
 * The layout that lessons, challenges and practice share: one column to read and answer in, beside one
 * picture. It fills the window. Only the text scrolls, so the picture and the buttons keep their places.
 */

import { Ellipsis, type LucideIcon, X } from 'lucide-react';
import { type MouseEvent, type ReactNode, useContext, useState } from 'react';
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { SiteNoticeSlot } from '../../../../app/parts/site-notice-slot.ts';
import { ToSandbox } from '../../../../app/parts/to-sandbox.tsx';
import { Announcer } from '../../../../app/picture/announcer/announcer.tsx';
import { useUnread } from '../../../../app/routes/mistake.ts';
import { NAV_PAGES, type NavPage } from '../../../../app/routes/screens.ts';
import { useHash } from '../../../../app/routes/use-route.ts';
import { Button, IconButton } from '../../../../app/widgets/button.tsx';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { Loading } from '../../../../app/widgets/loading.tsx';
import { wholeSentence } from '../../../../core/text/names.ts';
import type { CourseLink } from '../../path/ui/linked.ts';
import { ClipControls, useClip } from '../../picture/ui/clip-controls.tsx';
import { usePlayerKeys } from '../../picture/ui/use-keys.ts';
import { isSecondClick } from './double-click.ts';
import './frame.css';
import './small-frame.css';

export interface Press {
  readonly label: string;
  /** On a phone, a button beside the main one shows only its icon. */
  readonly icon?: LucideIcon;
  /** True if the main button only offers help, so that it must not draw the eye from the picture. */
  readonly isHelp?: boolean;
  /** Null while it can do nothing. */
  readonly act: (() => void) | null;
}

export interface FrameProps {
  readonly navPage: NavPage;
  readonly here: string;
  /** The language of `here`. */
  readonly language?: string | undefined;
  /** The first page of a teacher's course. */
  readonly up?: CourseLink | undefined;
  /** Stands at the end of the first line. */
  readonly aside: ReactNode;
  /** A `Progress` below the first line. On a phone it takes the place of that line. */
  readonly progress?: ReactNode;
  /** The text of the column: first `head`, and then `task`. */
  readonly head: ReactNode;
  readonly task?: ReactNode;
  /** Stand beside the link to the sandbox. */
  readonly links?: ReactNode;
  /** True makes a double click on a button count once. */
  readonly ignoresDoubleClick?: boolean;
  readonly buttons: readonly Press[];
  /** Absent while a form with its own button is shown. */
  readonly main?: Press;
  /** Stands beside the main button. */
  readonly second?: Press | undefined;
  readonly busy: boolean;
  readonly presenting?: boolean;
  /** What a screen reader hears after the clip in place of the caption. Empty: the column has said it. */
  readonly announces?: string | undefined;
  readonly announcedLanguage?: string | undefined;
  /** True if a screen reader must hear only `announces`, also while the clip is played again. */
  readonly hidesCaptions?: boolean;
  /** False leaves out the player's controls and the link to the sandbox. */
  readonly hasRun?: boolean;
  /** False leaves out only the link to the sandbox. */
  readonly hasSandbox?: boolean;
  /** The picture. */
  readonly children: ReactNode;
}

export function Frame(props: FrameProps) {
  const { navPage, here, up, buttons, main, second, busy, presenting, announces, hasRun = true } = props;
  const { hidesCaptions } = props;
  const clip = useClip((state) => state.clip);
  const [isStripOpen, setStripOpen] = useState(false);
  const siteNotice = useContext(SiteNoticeSlot);
  usePlayerKeys();
  // An attribute has only one language, so it cannot hold a translated title.
  const exit = up?.language ? 'the course' : (up?.label ?? NAV_PAGES[navPage]);
  const dropSecondClick = (click: MouseEvent): void => {
    if (props.ignoresDoubleClick && isSecondClick(click)) click.stopPropagation();
  };
  return (
    <main className={`course course-${navPage}${presenting ? ' is-lecture' : ''}`} data-busy={busy}>
      <div className="course-top">
        <a className="button quiet icon" href={up?.hash ?? `#/${navPage}`} aria-label={`Leave for ${exit}`}>
          <X size={18} />
        </a>
        <Breadcrumbs {...{ navPage, here, up }} language={props.language}>
          {props.aside}
        </Breadcrumbs>
        {props.progress}
        {!presenting && siteNotice}
        {hasRun && (
          <IconButton
            icon={Ellipsis}
            label="More controls"
            look="quiet"
            aria-expanded={isStripOpen}
            onClick={() => setStripOpen(!isStripOpen)}
          />
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the text. */}
      <section className="course-text" aria-label="Text" tabIndex={0}>
        {props.head}
        {props.task && <div className="course-task flex-column">{props.task}</div>}
      </section>
      {/* A task's controls are in the picture, so a listener must reach it after the text. */}
      <div className="course-picture flex-column">{props.children}</div>
      <div className="course-buttons" onClickCapture={dropSecondClick}>
        {buttons.map((press) => (
          <PressButton key={press.label} {...press} />
        ))}
        {second && <PressButton {...second} />}
        {main && <PressButton {...main} look={main.isHelp ? 'large primary is-help' : 'large primary'} />}
      </div>
      {hasRun && (
        <div className="course-strip surface" data-open={isStripOpen}>
          <ClipControls forwardName={navPage === 'challenges' ? 'Deliver again' : 'Deliver'} />
          <div className="course-links flex-row">
            {props.links}
            {props.hasSandbox !== false && <ToSandbox isLazy />}
          </div>
        </div>
      )}
      {hasRun && (
        <div className="visually-hidden">
          <Announcer
            isHeld={busy}
            own={
              announces === undefined
                ? undefined
                : { about: clip, text: announces, language: props.announcedLanguage, hidesCaptions }
            }
          />
        </div>
      )}
    </main>
  );
}

/** A button that can do nothing keeps the focus. */
function PressButton({ label, icon: Icon, act, look = 'large' }: Press & { readonly look?: string }) {
  return (
    <Button
      look={look}
      aria-label={Icon && label}
      aria-disabled={act === null}
      data-in-view
      onClick={() => act?.()}
    >
      {Icon && <Icon size="1em" />}
      <span>{label}</span>
    </Button>
  );
}

interface ProgressProps {
  /** How full each segment is, from 0 to 1. */
  readonly shares: readonly number[];
  /** A `Select` that lies invisibly over the segments. */
  readonly children?: ReactNode;
}

export function Progress({ shares, children }: ProgressProps): ReactNode {
  return (
    <div className="course-progress flex-line">
      {shares.map((share, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a segment is known by its position.
        <i key={at} style={{ '--share': `${100 * share}%` }} />
      ))}
      {children}
    </div>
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
      {problem === null ? (
        <>
          <h1 className="visually-hidden">{`The ${what} is loading`}</h1>
          <Loading />
        </>
      ) : (
        <div className="surface">
          <EmptyState
            isFailure
            heading={<h1>{`This ${what} could not be opened`}</h1>}
            action={
              <a className="button large primary" href={`#/${navPage}`}>
                Go to {NAV_PAGES[navPage]}
              </a>
            }
          >
            {wholeSentence(problem)}
          </EmptyState>
        </div>
      )}
    </main>
  );
}
