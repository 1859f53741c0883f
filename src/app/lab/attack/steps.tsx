/** The table of an attack on the open run, and the lines of a user's file that take its steps. */

import {
  type Excerpt,
  type Explanation,
  type ExplanationStep,
  explanationWords,
} from '../../../explore/explain/text/explanation.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { useNamed } from '../../widgets/names.ts';
import { AttackTableView } from './table.tsx';
import './attack.css';

/** The last step that has happened at the playhead; −1 before the first. */
export function useStepAtPlayhead(steps: readonly ExplanationStep[]): number {
  return useUi((state) => steps.findLastIndex(({ event }) => event < selectCursor(state)));
}

export function Story({ told }: { readonly told: Explanation }) {
  const { move, pause } = useActions();
  const named = useNamed();
  const colourOf = useValueColours();
  const current = told.steps[useStepAtPlayhead(told.steps)];
  const show = (event: number): void => {
    document.querySelector('main')?.scrollIntoView();
    // The table scrolls out of sight, so the focus goes to the run's controls.
    document.querySelector<HTMLElement>('.player-picture ~ * button:enabled')?.focus({ preventScroll: true });
    // A move would wait until the playing has ended.
    pause();
    void move({ kind: 'event', target: event + 1 });
  };
  return (
    <>
      {told.table !== null && (
        <AttackTableView
          table={told.table}
          colourOf={colourOf}
          isCurrent={({ event }) => event === current?.event}
          onChoose={({ event }) => show(event)}
        />
      )}
      <p>{named(explanationWords.values(told))}</p>
      <p>
        {told.promise !== null && explanationWords.promise(told.promise)} {told.cause && named(told.cause)}
      </p>
    </>
  );
}

/** A line of a user's file, below the lines of its function that come before it. */
export function Code({ source }: { readonly source: Excerpt }) {
  const { line, text, before } = source;
  const rows = [...before, text].map((code, at) => ({ code, number: line - before.length + at }));
  return (
    <figure className="attack-code inset mono small-text">
      <figcaption>{explanationWords.shortPlace(source)}</figcaption>
      <div>
        {rows.map(({ code, number }) => (
          <p key={number} aria-current={number === line}>
            <span className="muted">{number}</span>
            <code>{code}</code>
          </p>
        ))}
      </div>
    </figure>
  );
}
