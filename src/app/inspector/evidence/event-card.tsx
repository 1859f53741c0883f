/**
 * One event of the trace: its sentence, the rules that fired with their values, the reason for a refusal, its
 * effects, causes and consequences.
 */

import { plural } from '../../../core/text/names.ts';
import type { EventInspection } from '../../../session/inspection/inspect-event.ts';
import type { RuleInspection } from '../../../session/inspection/why-rule.ts';
import { LineText } from '../../algorithm/line-text.tsx';
import { inMs, sentenceCase } from '../../format/names.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { CauseTree } from './cause-tree.tsx';
import './event-card.css';

export function EventCard({ event }: { readonly event: number }) {
  const run = useRunKey();
  const { value, problem } = useAsk(`${event}|${run}`, (engine) => engine.event(event));
  if (problem !== null) return <p className="hint insp-section">{problem}</p>;
  if (value === null || value.line.event !== event)
    return <p className="hint insp-section">Reading event {event + 1} …</p>;
  return <EventInFull inspection={value} />;
}

export function EventInFull({ inspection }: { readonly inspection: EventInspection }) {
  const named = useNamed();
  const { line, rules, refusal, isKept, effects, causes, consequences } = inspection;
  const { move, select } = useActions();
  const { message } = line;
  return (
    <>
      <section className="insp-section">
        <div className="insp-title flex-line">
          <h2>Event {line.event + 1}</h2>
          <span className="hint">{inMs(line.at)}</span>
        </div>
        <p className="inset">{named(line.sentence)}</p>
        <div className="actions">
          <Button onClick={() => void move({ kind: 'event', target: line.event + 1 })}>Go there</Button>
          {message !== null && (
            <Button onClick={() => select({ kind: 'message', id: message })}>Open its message</Button>
          )}
        </div>
      </section>
      {refusal !== null && <Rules title="Why it was refused" rules={[refusal]} />}
      {rules.length > 0 && <Rules title={plural(rules.length, 'The rule')} rules={rules} />}
      {isKept && (
        <section className="insp-section">
          <p className="hint">No rule fired. The replica stored the message, and no threshold was reached.</p>
        </section>
      )}
      {effects.length > 0 && (
        <section className="insp-section">
          <h3>What it did</h3>
          <ul className="bullets stack">
            {effects.map((effect) => (
              <li key={effect}>{named(sentenceCase(effect))}</li>
            ))}
          </ul>
        </section>
      )}
      <section className="insp-section">
        <h3>Causes and effects</h3>
        <CauseTree causes={causes} self={`This event (${line.event + 1})`} consequences={consequences} />
      </section>
    </>
  );
}

/** A rule that was removed from this run is crossed out. It fires without its condition. */
function RuleHead({ rule }: { readonly rule: RuleInspection }) {
  const removed = useUi((state) => state.info?.bugs);
  const without = removed?.find(({ title }) => rule.removedBy.some((bug) => bug.title === title));
  const name = sentenceCase(rule.title);
  return (
    <>
      <p>
        {without === undefined ? <strong>{name}</strong> : <del className="rule-gone">{name}</del>}
        {rule.source !== '' && <span className="hint"> {rule.source}</span>}
      </p>
      {without !== undefined && <p>Removed in this run. {without.title}.</p>}
    </>
  );
}

function Rules({ title, rules }: { readonly title: string; readonly rules: readonly RuleInspection[] }) {
  const named = useNamed();
  return (
    <section className="insp-section">
      <h3>{title}</h3>
      <ul className="stack">
        {rules.map((rule, index) => (
          // A rule can fire twice in one event, for two slots.
          // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes.
          <li key={`${rule.id} ${index}`} className="inset">
            <RuleHead rule={rule} />
            <p>{named(sentenceCase(rule.sentence))}</p>
            {rule.values.length > 0 && (
              <dl className="name-values small-text">
                {rule.values.map(({ name, value }) => (
                  <div key={name}>
                    <dt className="mono">{name}</dt>
                    <dd className="mono">{named(value)}</dd>
                  </div>
                ))}
              </dl>
            )}
            <WhyRule rule={rule} />
            <p className="hint">
              Lesson files call this rule <code>{rule.id}</code>.
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A rule's line in the listing, and a button that opens a run without the rule. */
function WhyRule({ rule }: { readonly rule: RuleInspection }) {
  const { open } = useActions();
  const info = useUi((state) => state.info);
  const settings = { thresholds: info?.thresholds ?? {}, dropped: info?.bugs?.map(({ id }) => id) ?? [] };
  return (
    <>
      {rule.line && (
        <blockquote className="rule-line">
          <LineText line={rule.line} settings={settings} />
        </blockquote>
      )}
      {rule.removedBy.length > 0 && (
        <details>
          <summary>Why does this rule exist?</summary>
          {rule.removedBy.map(({ title, scenario }) => (
            <div key={title}>
              <p>Without it: {title}.</p>
              {scenario !== null && (
                <Button
                  aria-label={`Open the run that goes wrong: ${title}`}
                  onClick={() => void open({ kind: 'catalogue', id: scenario })}
                >
                  Open the run that goes wrong
                </Button>
              )}
            </div>
          ))}
        </details>
      )}
    </>
  );
}
