/**
 * The search for events, which must match all fields. The diagram draws the matching messages (filter.ts).
 */

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useId, useRef } from 'react';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { formatCount } from '../../format/names.ts';
import { FilterParts } from '../../parts/filter-parts.tsx';
import { endChoices, typeChoices } from '../../parts/filter-words.ts';
import { Simulating } from '../../parts/simulating.tsx';
import { SlotEntry } from '../../parts/slot-entry.tsx';
import { foundAt } from '../../store/actions/found.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useActions, useCursor, useUi } from '../../store/hooks/use-store.ts';
import type { Filter } from '../../store/state/filter.ts';
import { runKey } from '../../store/state/run-key.ts';
import type { EventSearch } from '../../store/state/tools.ts';
import { Button, IconButton, LinkButton } from '../../widgets/button.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed, useNames } from '../../widgets/names.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import './search.css';

/** Typing must pause this long before the engine is asked, ms. */
const REST_MS = 250;
/** Most results of one search; the engine returns no more. */
const MAX_RESULTS = 1000;

export function SearchPanel() {
  const info = useUi((state) => state.info);
  const search = useUi((state) => state.search);
  const filter = useUi((state) => state.filter);
  const searched = useUi((state) => state.searched);
  const { setFilter, clearFilter, walkFound } = useActions();
  const slotId = useId();
  const words = useRef<HTMLInputElement>(null);
  useEffect(() => words.current?.focus(), []);
  const onSubmit = useSubmit(async () => {
    await setFilter({});
    await walkFound(false);
  });
  if (info === null) return null;
  return (
    <form className="stack" aria-label="Search events" onSubmit={onSubmit}>
      <div className="search-fields">
        <label className="field ctl-wide">
          words
          <input
            ref={words}
            className="input"
            type="search"
            value={filter.words}
            placeholder="Search the descriptions"
            onChange={({ target }) => void setFilter({ words: target.value }, REST_MS)}
          />
        </label>
        <Choices info={info} filter={filter} />
        <label className="field" htmlFor={slotId}>
          slot
          <SlotEntry id={slotId} restMs={REST_MS} />
        </label>
      </div>
      {searched !== null && <Simulating words="Searching the run" events={searched} onStop={clearFilter} />}
      <div className="ctl-row">
        {search === null ? (
          <p className="hint">
            The scrubber marks the events that match, and the enlarged diagram shows only their messages.
          </p>
        ) : (
          <Found search={search} info={info} />
        )}
        <FilterParts />
      </div>
    </form>
  );
}

function Choices({ info, filter }: { readonly info: RunInfo; readonly filter: Filter }) {
  const { setFilter } = useActions();
  const ends = [['', 'any'], ...endChoices(info, useNames())] as const;
  const codes = (info.protocol.refusals ?? []).map((code) => [code, code] as const);
  const choices = [
    ['type', 'message', typeChoices(info)],
    ['sender', 'from', ends],
    ['receiver', 'to', ends],
    ['end', 'from or to', ends],
    ['code', 'refused', [['', 'does not matter'], ['*', 'for any reason'], ...codes]],
  ] as const;
  return choices.map(([field, label, options]) => (
    <label key={field} className="field">
      {label}
      <Select value={filter[field]} options={options} onChange={(value) => setFilter({ [field]: value })} />
    </label>
  ));
}

/** The number of results, the one at the playhead with its sentence, and buttons to the others. */
function Found({ search, info }: { readonly search: EventSearch; readonly info: RunInfo }) {
  const named = useNamed();
  const cursor = useCursor();
  const { walkFound, select } = useActions();
  const { found, length } = search;
  const at = foundAt(found, cursor);
  const asked = useAsk(at === 0 ? null : `${cursor}|${runKey(info)}`, (engine) => engine.feed(cursor - 1, 1));
  const later = info.length - length;
  return (
    <>
      <span className="ctl-field flex-inline">
        <IconButton
          icon={ChevronLeft}
          label="Previous result"
          title="Previous result (Shift n)"
          disabled={found.length === 0}
          onClick={() => void walkFound(true)}
        />
        <Button title="Next result (n)" disabled={found.length === 0} onClick={() => void walkFound(false)}>
          Next <ChevronRight size={16} />
        </Button>
      </span>
      <p role="status">{countWords(found.length, at, length)}</p>
      {at > 0 && (
        <p className="muted">
          {named(asked.value?.[0]?.sentence)}{' '}
          <LinkButton onClick={() => select({ kind: 'event', event: cursor - 1 })}>
            Show the evidence
          </LinkButton>
        </p>
      )}
      {later > 0 && <p className="hint">Press Enter to include {formatCount(later, 'newer event')}.</p>}
    </>
  );
}

function countWords(count: number, at: number, length: number): string {
  if (count === 0) return `None of ${formatCount(length, 'event')} matches.`;
  const many = count >= MAX_RESULTS ? `the first ${MAX_RESULTS}` : String(count);
  return at > 0 ? `${at} of ${many}` : `${many} found`;
}
