/** The numbered answers of a question, and the box that says whether the chosen one was right. */
import { CircleCheck, CircleX } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { useKeys } from '../../picture/ui/use-keys.ts';
import './answers.css';

interface AnswerButtonProps extends ComponentProps<typeof Button> {
  /** Counted from 1. The key with this digit chooses the answer. */
  readonly number: number;
  readonly isChosen: boolean;
  /** Null once the answer can no longer be changed. */
  readonly onChoose: (() => void) | null;
}

/** It belongs into a `fieldset` of the class `course-answers`. */
export function AnswerButton({
  number,
  isChosen,
  onChoose,
  children,
  ...rest
}: AnswerButtonProps): ReactNode {
  useKeys({ [number]: onChoose });
  return (
    <Button aria-pressed={isChosen} disabled={onChoose === null} onClick={() => onChoose?.()} {...rest}>
      <kbd aria-hidden data-number={number} />
      <span>{children}</span>
    </Button>
  );
}

interface FeedbackProps {
  /** Null if the learner gave no answer. */
  readonly isRight: boolean | null;
  /** It speaks of the learner's answer, so that nobody takes it for the answer to the question. */
  readonly title: string;
  readonly children?: ReactNode;
}

export function Feedback({ isRight, title, children }: FeedbackProps): ReactNode {
  const Icon = isRight ? CircleCheck : CircleX;
  return (
    <div className="course-feedback" data-right={isRight}>
      <strong className="flex-line">
        {isRight !== null && <Icon size="1.15em" />}
        {title}
      </strong>
      {children}
    </div>
  );
}
