/** Who voted for which of two payments. Each replica has a column, so a vote for both stands out. */
import { endpointName } from '../../../app/format/names.ts';
import type { Split } from './camps.ts';
import './votes.css';

interface VotesProps {
  readonly split: Split;
  /** The votes are not those of the run. */
  readonly imagined: boolean;
}

export function Votes({ split: { camps, liars, needed, replicas }, imagined }: VotesProps) {
  const ids = Array.from({ length: replicas }, (_, id) => id);
  return (
    <table className="guide-votes">
      <thead>
        <tr>
          <th scope="col">{imagined ? `Imagine ${replicas} replicas` : 'Who voted for'}</th>
          {ids.map((id) => (
            <th key={id} scope="col">
              {endpointName(id)} <span>{liars.includes(id) ? 'liar' : 'honest'}</span>
            </th>
          ))}
          <th scope="col">votes</th>
        </tr>
      </thead>
      <tbody>
        {camps
          .toSorted((a, b) => a.letter.localeCompare(b.letter))
          .map(({ letter, name, voters }) => (
            <tr key={letter}>
              <th scope="row">
                <b>{letter}</b> <span>{name}</span>
              </th>
              {ids.map((id) => (
                <td
                  key={id}
                  className={camps.every((camp) => camp.voters.includes(id)) ? 'is-twice' : undefined}
                >
                  {voters.includes(id) && letter}
                </td>
              ))}
              <td>
                {voters.length} of {needed}
                {voters.length >= needed && ' ✓'}
              </td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}
