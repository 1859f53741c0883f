/** What the class found hard: a bar for each rule, and a run in which the lecturer can show it. */

import { useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { type CopiedLink, copyLink } from '../../../../app/widgets/copy-link.ts';
import { NO_DECK, useTab } from '../../../deck/ui/tab.ts';
import { compareRules, formatTally, type RuleReport } from '../model/hard-rules.ts';
import { useFirst } from './table.tsx';

/** The number shown until the user asks for all. */
const FIRST_RULES = 6;

export function HardRules({ reports }: { readonly reports: readonly RuleReport[] }) {
  const [hardest, ...easier] = reports.flatMap(({ rules }) => rules).sort(compareRules);
  if (hardest === undefined) return null;
  const subject = easier.length > 0 ? 'The hardest rule' : 'The only rule that came up';
  return (
    <section className="grading-rules surface box" aria-label="What the class found hard">
      <div>
        <h2>{hardest.failed > 0 ? `${subject} was “${hardest.title}”.` : 'Nobody missed a rule.'}</h2>
        {hardest.failed > 0 && hardest.says && <p className="muted">{hardest.says}</p>}
      </div>
      {reports.map((report) => (
        <Report key={report.id} report={report} />
      ))}
    </section>
  );
}

function Report({ report: { title, rules, failure, review } }: { readonly report: RuleReport }) {
  const [shown, more] = useFirst(rules, FIRST_RULES, 'rule');
  return (
    <>
      <h3>{title}</h3>
      <ul>
        {shown.map((rule) => (
          <li key={rule.id}>
            <span title={rule.says}>{rule.title}</span>
            <span className="grading-share" aria-hidden="true">
              <i style={{ width: `${(100 * rule.failed) / rule.asked}%` }} />
            </span>
            <span>
              <b>{formatTally(rule)}</b> {failure}
            </span>
            <a
              className="button"
              href={rule.run}
              onClick={present}
              aria-label={`Show it in class: ${rule.title}`}
            >
              Show it in class
            </a>
          </li>
        ))}
      </ul>
      <div className="actions">
        {more}
        {review !== null && <ReviewLink key={review} hash={review} />}
      </div>
    </>
  );
}

/** Makes the sandbox show its next run in large type. */
function present(): void {
  useTab.setState({ ...NO_DECK, isPresenting: true });
}

function ReviewLink({ hash }: { readonly hash: string }) {
  const link = new URL(hash, location.href).href;
  const [copied, setCopied] = useState<CopiedLink | null>(null);
  const offer = 'Students see no answers until you send them this link, which opens each one’s own review.';
  return (
    <>
      <Button onClick={async () => setCopied(await copyLink(hash))}>Copy the link to the answers</Button>
      <span className="hint" role="status">
        {copied?.message ?? offer}
      </span>
      {copied?.isCopied === false && (
        <input className="input" aria-label="Link to the answers" readOnly value={link} />
      )}
    </>
  );
}
