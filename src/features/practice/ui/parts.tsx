/** The small parts that the screens of a round share. */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { FrameProps } from '../../course/frame/ui/frame.tsx';

/** What stays the same in the frame during a round. */
export type RoundFrame = Pick<
  FrameProps,
  'navPage' | 'here' | 'up' | 'aside' | 'progress' | 'ignoresDoubleClick'
>;

/** The heading takes the focus, so the keyboard and a screen reader begin each screen at its top. */
export function RoundHead({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className="practice-head" data-in-view>
      <h1 tabIndex={-1} ref={takeFocus}>
        {title}
      </h1>
      <p>{children}</p>
    </div>
  );
}

/** An embed must not take the focus from the page around it. */
function takeFocus(heading: HTMLElement | null): void {
  if (document.hasFocus()) heading?.focus({ preventScroll: true });
}

export function AnswerMark({ isRight }: { readonly isRight: boolean }) {
  const Icon = isRight ? Check : X;
  return <Icon size="1.1em" role="img" aria-label={isRight ? 'right:' : 'wrong:'} />;
}
