/** What a search without a finding has covered. The gaps come first. */
import { type Covered, type CoveredRow, coveredRows } from '../../../explore/covered/text/covered.ts';
import './attack.css';

interface Props {
  readonly covered: Covered;
  /** The sentences about its runs. */
  readonly searched: readonly string[];
  /** True for the protocol's author, who knows the ids of its rules and verdicts. */
  readonly showsIds?: boolean;
}

export function CoveredTable({ covered, searched, showsIds = false }: Props) {
  const rows: readonly CoveredRow[] = [
    ...coveredRows(covered),
    { name: 'Runs', text: searched.join(' '), isGap: false },
  ];
  return (
    <dl className="attack-covered">
      {rows.map(({ name, text, summary, isGap }) => (
        <div key={name} className={isGap ? 'is-gap' : undefined}>
          <dt>{name}</dt>
          <dd>
            {summary && !showsIds ? (
              <details>
                <summary>{summary}</summary>
                <code>{text}</code>
              </details>
            ) : (
              text
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
