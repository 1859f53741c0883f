/**
 * The row O and its explanation: which replicas checked it, which values it would forget, and why no decided
 * value can be lost.
 */

import type { Frame } from '../../../session/frames/frame.ts';
import type { ChangeWhatIf, DescribedChange } from '../../../session/inspection/view-change.ts';
import { endpointName, endpointNames } from '../../format/names.ts';
import { valueName } from '../../format/payments.ts';
import { type Letters, valueKey } from '../../format/values.ts';
import { usePayments, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';

interface ProposedProps {
  readonly told: DescribedChange;
  readonly letters: Letters;
}

export function Proposed({ told, letters }: ProposedProps) {
  const named = useNamed();
  const payments = usePayments();
  const nameOf = (slot: number, digest: string | null) => valueWords(slot, digest, letters, payments);
  const { story, checkedBy, whatIf, forgotten } = told;
  const lost = new Set(forgotten.map(({ slot }) => slot));
  return (
    <tfoot>
      <tr>
        <th scope="row">Proposals (O)</th>
        <td>{named(story.refused ?? (whatIf ? 'would follow' : checkedWords(checkedBy)))}</td>
        {story.proposals.map(({ slot, digest, why }) => (
          <td key={slot} className={lost.has(slot) ? 'is-lost' : ''}>
            <strong>{named(why === 'not proposed' ? 'none' : nameOf(slot, digest))}</strong>{' '}
            <span className="hint">({named(why)})</span>
          </td>
        ))}
        {story.refused !== null && <td colSpan={story.slots.length} />}
        <td />
      </tr>
    </tfoot>
  );
}

export interface OpenedProps {
  readonly told: DescribedChange;
  readonly whatIf: ChangeWhatIf;
  readonly onWhatIf: (whatIf: ChangeWhatIf) => void;
}

export function Opened({ told, whatIf, onWhatIf }: OpenedProps) {
  const named = useNamed();
  const { story, forgotten } = told;
  const replicas = useUi((state) => state.info?.replicas ?? 0);
  const faults = useUi((state) => state.info?.faults ?? 0);
  const { quorum, needed } = story;
  return (
    <>
      {story.refused !== null && (
        <p className="problem" role="status">
          <strong>{named(story.refused)}:</strong>{' '}
          {told.whatIf ? 'no honest replica installs such a NEW-VIEW.' : 'there is no NEW-VIEW yet.'}
        </p>
      )}
      {forgotten.map(({ slot, replica }) => (
        <p key={slot} className="problem" role="status">
          {named(`${endpointName(replica)} executed slot ${slot}; `)}
          <strong>this NEW-VIEW would forget it.</strong>
        </p>
      ))}
      <fieldset className="toggles">
        <legend>Reports that the new leader needs</legend>
        {rowsOffered(quorum).map((rows) => (
          <Button
            key={rows}
            aria-pressed={needed === rows}
            onClick={() => onWhatIf({ ...whatIf, needed: rows === quorum ? null : rows })}
          >
            {rows}
            {rows === quorum ? ' (the rule)' : ''}
          </Button>
        ))}
        <Button aria-pressed={!told.whatIf} onClick={() => onWhatIf({ included: null, needed: null })}>
          As it was
        </Button>
      </fieldset>
      <p>
        Executing a slot takes {quorum} of {replicas} replicas, and the new view takes {needed}, so the two
        groups share {Math.max(0, quorum + needed - replicas)} or more.{' '}
        {quorum + needed - replicas > faults
          ? 'One of them is honest. It had prepared the slot, so its VIEW-CHANGE reports it.'
          : 'All of them may be liars, so a decided slot may be missing from every row.'}
      </p>
    </>
  );
}

/** Two weaker rules to try, and the real one. */
function rowsOffered(quorum: number): readonly number[] {
  return [quorum - 2, quorum - 1, quorum].filter((rows) => rows > 0);
}

function checkedWords(checkedBy: readonly number[]): string {
  if (checkedBy.length === 0) return 'nobody holds it yet';
  return `checked by ${endpointNames(checkedBy)}`;
}

/**
 * Names a value in words, with its letter if its slot has several values. "A 25 USD to account 2", or the
 * payment without a letter; "null" for a null request.
 */
export function valueWords(
  slot: number,
  digest: string | null,
  letters: Letters,
  payments: Frame['payments'],
): string {
  if (digest === null) return 'null';
  const letter = letters.get(valueKey(slot, digest));
  const name = valueName(digest, payments);
  return letter === undefined ? name : `${letter} ${name}`;
}
