/**
 * The standing rules of the network at this moment, and the messages that did the job of missing ones. Where
 * the visitor may act, each rule can be lifted.
 */

import { CornerDownRight, Hourglass, MailX } from 'lucide-react';
import type { MouseEvent } from 'react';
import { patternId } from '../../../core/kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../../../core/kernel/commands/types.ts';
import { sentenceCase } from '../../../core/text/names.ts';
import { patternWords, ruleClause } from '../../../core/text/standing-rules.ts';
import { ruleSender } from '../../../session/frames/fault-tools.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import './rules.css';

export function RuleList({ editable }: { readonly editable?: boolean | undefined }) {
  const named = useNamed();
  const rules = useUi(({ frame }) => frame?.rules);
  const viewWord = useUi(({ info }) => info?.protocol.viewWord);
  const { intervene } = useActions();
  const cursor = useUi(({ frame }) => frame?.cursor ?? 0);
  const substitutes = useAsk(`${useRunKey()}/${cursor}`, (engine) => engine.substitutes(cursor)).value ?? [];
  const lift = (pattern: MessagePattern, { currentTarget }: MouseEvent) => {
    // The button goes away with its rule.
    currentTarget
      .closest('.picture')
      ?.querySelector<SVGElement>('[role=application] [tabindex="0"]')
      ?.focus();
    void intervene({ do: 'lift', ...pattern });
  };
  // The stage shows the other rules beside their replica.
  const listed = rules?.filter((rule) => !editable || ruleSender(rule) === null) ?? [];
  if (listed.length + substitutes.length === 0) return null;
  return (
    <ul className="network-rules" aria-label="Standing rules" data-not-in-figure>
      {listed.map((rule) => (
        <li key={patternId(rule.pattern)}>
          {rule.by === undefined ? <MailX /> : <Hourglass />}
          {named(sentenceCase(ruleClause(rule, viewWord)))}.
          {editable && (
            <Button
              aria-label={named(`Let them through: ${patternWords(rule.pattern, viewWord)}`)}
              onClick={(click) => lift(rule.pattern, click)}
            >
              Let them through
            </Button>
          )}
        </li>
      ))}
      {substitutes.map(({ type, text }) => (
        <li key={type} className="network-substitute">
          <CornerDownRight />
          {named(text)}
        </li>
      ))}
    </ul>
  );
}
