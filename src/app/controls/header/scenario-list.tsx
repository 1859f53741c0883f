/**
 * The catalogue as a list with sections and a search. The focus stays in the field, as in the combobox
 * pattern of the ARIA Authoring Practices.
 */

import { type KeyboardEvent, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { formatCount } from '../../format/names.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { createScenarioFilter } from './scenario-filter.ts';
import { byOwner, groupCatalogue, type ScenarioGroup, shortTitle } from './sections.ts';
import './scenario-list.css';

interface ScenarioListProps {
  readonly catalogue: readonly CatalogueEntry[];
  /** The id of the open scenario. */
  readonly current: string;
  readonly onChoose: (entry: CatalogueEntry) => void;
  /** Stands beside the search. */
  readonly children?: ReactNode;
}

export function ScenarioList({ catalogue, current, onChoose, children }: ScenarioListProps) {
  const [words, setWords] = useState('');
  const [section, setSection] = useState(0);
  const [marked, setMarked] = useState(current);
  const id = useId();
  const sections = groupCatalogue(catalogue);
  const filter = useMemo(() => createScenarioFilter(catalogue), [catalogue]);
  const isSearch = words.trim() !== '';
  const groups = isSearch ? byOwner(filter(words)) : (sections[section]?.groups ?? []);
  const entries = groups.flatMap((group) => group.entries);
  const active = entries.find((entry) => entry.id === marked) ?? entries[0];
  const onKeyDown = (press: KeyboardEvent) => {
    if (active === undefined) return;
    const next = (by: number) => entries.at((entries.indexOf(active) + by) % entries.length);
    if (press.key === 'Enter') onChoose(active);
    else onArrows({ y: (by) => setMarked(next(by)?.id ?? marked) })(press);
  };
  const showSection = (index: number) => {
    setSection(index);
    setWords('');
  };
  return (
    <>
      <div className="scenarios-find flex-line">
        <input
          className="input"
          role="combobox"
          aria-label="Find a scenario"
          aria-expanded="true"
          aria-controls={id}
          aria-activedescendant={active && `${id}-${active.id}`}
          placeholder={`Type to find one of ${catalogue.length}`}
          autoComplete="off"
          spellCheck={false}
          value={words}
          onChange={({ target }) => setWords(target.value)}
          onKeyDown={onKeyDown}
        />
        <span className="hint" role="status">
          {isSearch && foundWords(entries.length, words)}
        </span>
        {children}
      </div>
      <div className="scenarios-sections flex-column">
        {sections.map(({ title }, index) => (
          <Button
            key={title}
            look="quiet"
            aria-pressed={!isSearch && index === section}
            onClick={() => showSection(index)}
          >
            {title}
          </Button>
        ))}
      </div>
      <Entries {...{ id, groups, current, active, onChoose }} />
    </>
  );
}

function foundWords(count: number, words: string): string {
  return count === 0 ? `No scenario matches “${words.trim()}”.` : formatCount(count, 'scenario');
}

interface EntriesProps {
  readonly id: string;
  readonly groups: readonly ScenarioGroup[];
  /** The id of the open scenario. */
  readonly current: string;
  /** The entry that Enter opens. */
  readonly active: CatalogueEntry | undefined;
  readonly onChoose: (entry: CatalogueEntry) => void;
}

function Entries({ id, groups, current, active, onChoose }: EntriesProps) {
  const named = useNamed();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (active !== undefined)
      box.current?.querySelector('[data-highlighted]')?.scrollIntoView({ block: 'nearest' });
  }, [active]);
  return (
    <div ref={box} id={id} role="listbox" aria-label="Scenarios" className="scenarios-entries">
      {groups.map(({ title, entries }) => (
        // biome-ignore lint/a11y/useSemanticElements: a listbox holds groups, not fieldsets.
        <div key={title} role="group" aria-label={title}>
          <p aria-hidden="true">{title}</p>
          {entries.map((entry) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field above has the keyboard.
            // biome-ignore lint/a11y/useFocusableInteractive: the field above keeps the focus.
            <div
              key={entry.id}
              id={`${id}-${entry.id}`}
              role="option"
              aria-selected={entry.id === current}
              data-highlighted={entry === active ? '' : undefined}
              onClick={() => onChoose(entry)}
            >
              <strong>{named(shortTitle(entry.title, entry.protocolTitle))}</strong>{' '}
              <span className="hint">{named(entry.story[0])}</span>
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}
