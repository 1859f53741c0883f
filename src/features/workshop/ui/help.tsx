/** What a learner can read beside the code: the stage's rules, the API, and the hints with the solution. */
import { useMemo } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { routes } from '../../course/path/ui/routes.ts';
import { apiReference } from '../model/api-reference.ts';
import type { WorkshopStage } from '../model/stage.ts';
import { CodeEditor } from './editor/code-editor.tsx';
import type { MarkedLine } from './editor/marks.ts';
import { Prose } from './prose.tsx';

export function StageRules({ stage }: { readonly stage: WorkshopStage }) {
  return (
    <>
      <h3>What your code must do</h3>
      <Sentences texts={stage.demands} />
      <h3>What the adversary can do</h3>
      <Sentences texts={stage.powers} />
      <h3>How to read the diagram</h3>
      <p>
        An arrow is a message, in the colour of its value. A pale one does not affect the outcome, and a
        dashed one does not arrive. “A ×3” means that a message carries three votes for A, and “v1” is their
        view. A clock is a timeout. A replica also gets its own messages, which have no arrow.
      </p>
      <h3>How to step through a run</h3>
      <p>
        Click a step (dot) or a message (arrow) to see what your code did. The left and right arrow keys take
        one step, and so do F8 and Shift+F8 while you type. In the editor, ✓ marks a condition that was true,
        and ✕ one that was false. A liar does not follow your code, so it has no steps.
      </p>
      <h3>What is simplified</h3>
      <p>The replicas agree on one value, A or B. There are no clients, no log and no checkpoints.</p>
    </>
  );
}

const OWNERS = {
  me: 'The replica',
  message: 'A message',
  protocol: 'The parts of a protocol',
};

export function ApiReference() {
  return Object.entries(OWNERS).map(([owner, title]) => (
    <section key={owner}>
      <h3>{title}</h3>
      <dl>
        {apiReference
          .filter((entry) => entry.owner === owner)
          .map(({ name, signature, text }) => (
            <div key={name}>
              <dt>
                <code>
                  {owner === 'me' && 'me.'}
                  {signature}
                </code>
              </dt>
              <dd>
                <Prose text={text} />
              </dd>
            </div>
          ))}
      </dl>
    </section>
  ));
}

interface HintsProps {
  readonly stage: WorkshopStage;
  /** The number of hints on display. One more than all shows the solution. */
  readonly shown: number;
  readonly onShow: (shown: number) => void;
  readonly onUse: (code: string) => void;
}

export function Hints({ stage, shown, onShow, onUse }: HintsProps) {
  const { hints, solution, start, lesson, language } = stage;
  const isSolved = solution !== null && shown > hints.length;
  const more = shown < hints.length ? 'Next hint' : solution && 'Show the solution';
  return (
    <>
      {isSolved ? (
        <Solution code={solution} start={start} />
      ) : (
        <Sentences texts={hints.slice(0, shown)} language={language} isLive />
      )}
      <p className="workshop-row flex-row">
        {more && (
          <Button onClick={() => onShow(isSolved ? hints.length : shown + 1)}>
            {isSolved ? 'Back to the hints' : more}
          </Button>
        )}
        {isSolved && <Button onClick={() => onUse(solution)}>Put it in the editor</Button>}
        {lesson !== null && <a href={routes.lesson.hash({ lesson })}>Open the lesson on this idea</a>}
      </p>
    </>
  );
}

/** The lines that the starting code lacks are marked. */
function Solution({ code, start }: { readonly code: string; readonly start: string }) {
  const marks = useMemo(() => {
    const known = new Set(start.split('\n').map((text) => text.trim()));
    return code
      .split('\n')
      .flatMap((text, at): MarkedLine[] =>
        known.has(text.trim()) ? [] : [{ line: at + 1, look: 'pointed' }],
      );
  }, [code, start]);
  return (
    <CodeEditor
      label="The solution"
      code={code}
      marks={marks}
      scrollTo={marks[0]?.line ?? null}
      scrollKey={code}
    />
  );
}

interface SentencesProps {
  readonly texts: readonly string[];
  readonly language?: string | undefined;
  readonly isLive?: boolean;
}

function Sentences({ texts, language, isLive }: SentencesProps) {
  return (
    <ul className="workshop-list" lang={language} aria-live={isLive ? 'polite' : undefined}>
      {texts.map((text) => (
        <li key={text}>
          <Prose text={text} />
        </li>
      ))}
    </ul>
  );
}
