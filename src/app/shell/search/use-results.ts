/** The results for the typed words. The manual and the scenarios join the index when they have loaded. */
import { useMemo } from 'react';
import { hasManual } from '../../manual/files.ts';
import type { Searchable } from '../../word-index/searchable.ts';
import { toStems } from '../../word-index/stems.ts';
import { listScreens } from './places.ts';
import { createSearch } from './ranking.ts';
import { writeRemark } from './remark.ts';
import { useIndex } from './use-index.ts';

interface Results {
  readonly found: readonly Searchable[];
  /** Says what the results lack. */
  readonly remark: string | null;
}

export function useResults(typed: string): Results {
  const { index, sources, hasManualFailed } = useIndex();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the index grows with each source.
  const search = useMemo(() => createSearch(index.places, index), [index, sources]);
  const found = useMemo(() => {
    const matches = search(typed);
    // The first words of a question, such as "why is", have no subject yet.
    return matches.length > 0 || toStems(typed).length > 0 ? matches : listScreens();
  }, [search, typed]);
  if (hasManualFailed)
    return { found, remark: 'The manual could not be loaded. Open the search again to retry.' };
  // A word is not missing as long as the place that has it may still arrive.
  if (!sources.includes('page')) return { found, remark: 'Loading the lessons …' };
  if (hasManual() && !sources.includes('manual')) return { found, remark: 'Loading the manual …' };
  if (!sources.includes('engine')) return { found, remark: 'Loading the scenarios …' };
  return { found, remark: writeRemark(typed, index) };
}
