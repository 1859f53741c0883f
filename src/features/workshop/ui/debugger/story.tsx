/**
 * The table of the run, and the trail that leads back from its failure. Each entry leads to its moment.
 */
import type { ReactNode } from 'react';
import { AttackTableView } from '../../../../app/lab/attack/table.tsx';
import { Button, LinkButton } from '../../../../app/widgets/button.tsx';
import { withKeys } from '../../../../app/widgets/keyed.ts';
import { Prose } from '../prose.tsx';
import type { RunDebugger } from './use-debugger.ts';

interface StoryProps {
  readonly debug: RunDebugger;
  /** The note below the code already shows the trail's last sentence. */
  readonly isBlameInSight: boolean;
}

export function RunStory({ debug, isBlameInSight }: StoryProps): ReactNode {
  const { replay, now } = debug;
  if (replay === null) return <p className="muted">After an attack, you can read here what happened.</p>;
  const { table, trail, fatal } = replay;
  return (
    <div className="run-story">
      <AttackTableView
        table={table}
        colourOf={(value) => (value === 'A' ? 'valueA' : 'valueB')}
        isCurrent={({ at }) => at === Math.floor(now)}
        onChoose={({ at }) => debug.actions.seek(at)}
      />
      {trail.length > 0 && (
        <section>
          <h3>Trace the failure back</h3>
          <ol aria-label="The trail">
            {withKeys(trail, ({ text }) => text).map(({ key, item }, index) => (
              <li key={key}>
                <Button look="quiet" onClick={() => debug.follow(item)}>
                  <span className="trail-number" data-cause={fatal?.isCause && item === trail.at(-1)}>
                    {index + 1}
                  </span>
                  <span>
                    {isBlameInSight && fatal && item === trail.at(-1) ? (
                      `The trail ends at line ${fatal.line}. The note below the code explains this step.`
                    ) : (
                      <Prose text={item.text} />
                    )}
                  </span>
                </Button>
              </li>
            ))}
          </ol>
        </section>
      )}
    </div>
  );
}

/** Says what the step on display has to do with the failure. */
export function TrailNote({ debug: { replay, step, follow }, isBlameInSight }: StoryProps): ReactNode {
  const trail = replay?.trail ?? [];
  const index = trail.findLastIndex(({ event }) => event === step?.event);
  const [entry, next] = [trail[index], trail[index + 1]];
  if (entry === undefined || (isBlameInSight && replay?.fatal && !next)) return null;
  return (
    <p>
      <span className="trail-number" data-cause={replay?.fatal?.isCause && !next}>
        {index + 1}
      </span>{' '}
      <Prose text={entry.text} />{' '}
      {next && <LinkButton onClick={() => follow(next)}>Go further back</LinkButton>}
    </p>
  );
}
