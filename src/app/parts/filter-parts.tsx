/**
 * The active filters of search and diagram, each with a button to remove it, and a button to remove all.
 * Shown above the timeline and in the search.
 */
import { X } from 'lucide-react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { NO_FILTER } from '../store/state/filter.ts';
import { Button } from '../widgets/button.tsx';
import { useNames } from '../widgets/names.ts';
import { filterParts } from './filter-words.ts';

export function FilterParts() {
  const filter = useUi((state) => state.filter);
  const { setFilter, clearFilter } = useActions();
  const parts = filterParts(filter, useNames());
  if (parts.length === 0) return null;
  return (
    <span className="ctl-row">
      <span>only</span>
      {parts.map(({ field, text }) => (
        <Button
          key={field}
          aria-label={`Without “${text}”`}
          title={`Without “${text}”`}
          onClick={() => void setFilter({ [field]: NO_FILTER[field] })}
        >
          {text} <X size={12} />
        </Button>
      ))}
      <Button onClick={() => void clearFilter()}>Show all</Button>
    </span>
  );
}
