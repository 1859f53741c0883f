/** The results for the typed words. The manual and the scenarios join the index when they have loaded. */
import { useMemo } from 'react';
import { hasManual, useManualFile } from '../../manual/files.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { listManualPlaces } from './manual-places.ts';
import { listAllPlaces, listScreens } from './places.ts';
import { createSearch } from './ranking.ts';
import type { Searchable } from './searchable.ts';
import { toStems } from './stems.ts';

interface Results {
  readonly found: readonly Searchable[];
  /** Says why the manual is missing from the results. */
  readonly remark: string | null;
}

export function useResults(typed: string): Results {
  const catalogue = useAsk('catalogue', (engine) => engine.catalogue()).value;
  const { value: manual, retry } = useManualFile(hasManual() ? 'search' : null);
  const search = useMemo(
    () => createSearch([...listAllPlaces(catalogue ?? []), ...(manual ? listManualPlaces(manual) : [])]),
    [catalogue, manual],
  );
  const matches = useMemo(() => search(typed), [search, typed]);
  // The first words of a question, such as "why is", have no subject yet.
  const found = matches.length > 0 || toStems(typed).length > 0 ? matches : listScreens();
  if (retry !== undefined)
    return { found, remark: 'The manual could not be loaded. Open the search again to retry.' };
  return { found, remark: hasManual() && manual === undefined ? 'Loading the manual …' : null };
}
