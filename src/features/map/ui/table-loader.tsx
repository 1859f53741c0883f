/** Loads a file of delays, asks what the file does not say, and shows what was left out. */
import { useState } from 'react';
import { Choice } from '../../../app/lab/choice.tsx';
import { Alert } from '../../../app/widgets/alert.tsx';
import { FileButton } from '../../../app/widgets/fields/file-button.tsx';
import { type Checked, refuse } from '../../../core/scenario/problem.ts';
import { type DelayChoices, type DelayFile, readDelayFile, tableLimits } from '../model/delay-table.ts';
import type { Placement } from '../model/placement.ts';
import { delayUnits } from '../model/table/headings.ts';
import type { TableNotice } from '../model/table/source.ts';
import { mapWords } from '../text/map.ts';
import { showPlacement, usesTable, withLoaded } from './route.ts';

interface Loaded extends DelayFile {
  readonly name: string;
  /** It is kept, so that another choice reads it again. */
  readonly text: Checked<string>;
}

/** Entries of a notice that are shown at first, and after a click. */
const shown = { first: 6, max: 1_000 } as const;

export function TableLoader({ placement }: { readonly placement: Placement }) {
  const [choices, setChoices] = useState<DelayChoices>({});
  const [file, setFile] = useState<Loaded | null>(null);
  const [accepted, setAccepted] = useState<Loaded | null>(null);
  const read = (name: string, text: Checked<string>, next: DelayChoices) => {
    const found = text.ok
      ? readDelayFile(text.value, next)
      : { series: [], chosen: undefined, reading: text };
    setChoices(next);
    const loaded = { ...found, name, text };
    setFile(loaded);
    if (!found.reading?.ok) return;
    setAccepted(loaded);
    showPlacement(withLoaded(placement, found.reading.value.table));
  };
  const reading = file?.reading?.ok ? file.reading.value : null;
  // A table that is no longer on the map takes its choices along.
  const current = reading === null || usesTable(placement, reading.table) ? file : null;
  const choose = (change: DelayChoices) => {
    const next = { ...choices, ...change };
    if (current === null) setChoices(next);
    else read(current.name, current.text, next);
  };
  const open = async (picked: File) =>
    read(picked.name, await readFileText(picked), { ...choices, series: undefined });
  const used = current && reading;
  return (
    <>
      <div className="lab-fields">
        <Choice
          label={mapWords.holds}
          value={choices.ways ?? used?.ways ?? 2}
          options={[2, 1]}
          textOf={mapWords.ways}
          onChange={(ways) => choose({ ways })}
        />
        <Choice
          label={mapWords.unit}
          value={choices.unit ?? used?.unit ?? 'ms'}
          options={delayUnits}
          onChange={(unit) => choose({ unit })}
        />
        <FileButton label={mapWords.load} accept=".csv,.tsv,.txt,.dat,.md,.markdown,.json" onPick={open} />
      </div>
      {current !== null && <Outcome file={current} onSeries={(series) => choose({ series })} />}
      {accepted !== null && <Notices file={accepted} placement={placement} />}
      <p className="hint">{mapWords.format}</p>
    </>
  );
}

function Outcome({ file, onSeries }: { readonly file: Loaded; readonly onSeries: (name: string) => void }) {
  const { name, series, chosen, reading } = file;
  return (
    <>
      {!reading?.ok && (
        <Alert
          text={reading === null ? mapWords.whichSeries(name) : mapWords.refused(name, reading.problem)}
        />
      )}
      {(reading === null || series.some(Boolean)) && (
        <Choice
          label={mapWords.series}
          isSegmented={false}
          value={chosen ?? mapWords.choose}
          options={series}
          textOf={mapWords.seriesName}
          onChange={onSeries}
        />
      )}
    </>
  );
}

/** They stay for as long as the file's table is on the map, even if a later file is refused. */
function Notices({ file, placement }: { readonly file: Loaded; readonly placement: Placement }) {
  if (!file.reading?.ok) return null;
  const { table, notices } = file.reading.value;
  if (notices.length === 0 || !usesTable(placement, table)) return null;
  const title = mapWords.noticesOf(file.name);
  return (
    <>
      <p className="hint">{title}:</p>
      <ul className="map-notices inset" aria-label={title} aria-live="polite">
        {notices.map((notice) => (
          <NoticeItem key={notice.kind} {...notice} />
        ))}
      </ul>
    </>
  );
}

function NoticeItem({ kind, about }: TableNotice) {
  const rest = about.slice(shown.first, shown.max);
  return (
    <li>
      {mapWords.notices[kind]}: <b>{about.slice(0, shown.first).join('; ')}</b>
      {rest.length > 0 && (
        <details>
          <summary>{mapWords.more(about.length - shown.first)}</summary>
          {rest.join('; ')} {about.length > shown.max && mapWords.more(about.length - shown.max)}
        </details>
      )}
    </li>
  );
}

async function readFileText(file: File): Promise<Checked<string>> {
  if (file.size > tableLimits.bytes)
    return refuse(`expected at most ${tableLimits.bytes} bytes, found ${file.size}`);
  try {
    const { decodeText } = await import('../../../core/scenario/formats/text-of.ts');
    return decodeText(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return refuse('the browser could not read it');
  }
}
