/** Computes estimates one after the other, so that the page stays usable and shows them as they come. */
import { useEffect, useState } from 'react';
import type { Estimate } from '../model/races.ts';

/** @param name what the estimates belong to; with another name, they begin anew */
export function useEstimates(
  name: string,
  count: number,
  estimate: (index: number) => Estimate,
): readonly Estimate[] {
  const [found, setFound] = useState<{ readonly of: string; readonly list: readonly Estimate[] }>({
    of: name,
    list: [],
  });
  const list = found.of === name ? found.list : [];
  useEffect(() => {
    if (list.length === count) return;
    const next = setTimeout(() => setFound({ of: name, list: [...list, estimate(list.length)] }));
    return () => clearTimeout(next);
  });
  return list;
}
