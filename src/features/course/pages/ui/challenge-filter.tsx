/** Narrows the list of challenges. The filter is in the address, so Back and a teacher's link keep it. */
import type { ReactNode } from 'react';
import * as v from 'valibot';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { abouts } from '../../../../app/routes/protocols.ts';
import { defineRoute, wordAmong } from '../../../../app/routes/route.ts';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import { type ListedChallenge, listedChallenges } from '../../challenges/ui/contents.ts';

const PROTOCOLS = [...abouts]
  .filter(([id]) => listedChallenges.some(({ protocol }) => protocol === id))
  .map(([id, { title }]) => [id, title] as const);

const schema = v.object({
  protocol: wordAmong(['all', ...PROTOCOLS.map(([id]) => id)], 'all'),
  show: wordAmong(['all', 'unsolved', 'solved'], 'all'),
});

type Filter = v.InferOutput<typeof schema>;

export const challengesRoute = defineRoute('/challenges', schema);

export function filterChallenges(
  { protocol, show }: Filter,
  solved: readonly string[],
): readonly ListedChallenge[] {
  return listedChallenges
    .filter((challenge) => protocol === 'all' || challenge.protocol === protocol)
    .filter(({ id }) => show === 'all' || solved.includes(id) === (show === 'solved'));
}

interface ChallengeFilterProps {
  readonly filter: Filter;
  /** How many challenges pass the filter. */
  readonly count: number;
}

export function ChallengeFilter({ filter, count }: ChallengeFilterProps): ReactNode {
  const change = (changes: Partial<Filter>): void =>
    replaceAddress(challengesRoute.hash({ ...filter, ...changes }));
  return (
    <div className="actions flex-row">
      <Select
        aria-label="Protocol"
        value={filter.protocol}
        options={[['all', 'All protocols'], ...PROTOCOLS]}
        onChange={(protocol) => change({ protocol })}
      />
      <Select<Filter['show']>
        aria-label="Progress"
        value={filter.show}
        options={[
          ['all', 'Solved or not'],
          ['unsolved', 'Not solved yet'],
          ['solved', 'Solved'],
        ]}
        onChange={(show) => change({ show })}
      />
      <span className="muted" role="status">{`${count} of ${listedChallenges.length} challenges`}</span>
    </div>
  );
}
