/**
 * The standing rules of the network at this moment, and the messages that did the job of missing ones. The
 * sandbox has its list of faults instead.
 */

import { Hourglass, MailX } from 'lucide-react';
import { patternId } from '../../../core/kernel/commands/standing-rules.ts';
import { sentenceCase } from '../../../core/text/names.ts';
import { ruleClause } from '../../../core/text/standing-rules.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { Substitutes } from './substitutes.tsx';
import './rules.css';

export function RuleList() {
  const named = useNamed();
  const rules = useUi(({ frame }) => frame?.rules);
  const viewWord = useUi(({ info }) => info?.protocol.viewWord);
  return (
    <ul className="network-rules" aria-label="Standing rules" data-not-in-figure>
      {rules?.map((rule) => (
        <li key={patternId(rule.pattern)}>
          {rule.by === undefined ? <MailX /> : <Hourglass />}
          {named(sentenceCase(ruleClause(rule, viewWord)))}.
        </li>
      ))}
      <Substitutes />
    </ul>
  );
}
