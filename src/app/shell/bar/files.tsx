/**
 * Buttons to open and save files, which can also be dropped anywhere on the page. A scenario or session
 * (JSON) is opened; rows (CSV or JSON) become the load of the open scenario.
 */
import { Download, FolderOpen } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { SENTENCES, tellOnce } from '../../store/state/circumstances.ts';
import { download, fileName } from '../../widgets/download.ts';

export function FileButtons() {
  const info = useUi((state) => state.info);
  const picker = useRef<HTMLInputElement>(null);
  const take = useTakeFiles();
  const save = () => {
    if (info !== null) saveSession(info);
  };
  return (
    <div className="hdr-files">
      <input
        ref={picker}
        type="file"
        className="visually-hidden"
        tabIndex={-1}
        multiple
        aria-label="Scenario, session or command file"
        accept=".json,.csv,.tsv,.txt,application/json,text/csv"
        onChange={(change) => {
          take(change.target.files);
          change.target.value = '';
        }}
      />
      <button
        type="button"
        className="button quiet icon"
        aria-label="Open a file: scenario, session, or commands as CSV or JSON"
        title="Open a file (scenario, session, commands); or drop it on the page"
        onClick={() => picker.current?.click()}
      >
        <FolderOpen size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button quiet icon"
        aria-label="Save the session as a file"
        title="Save the session as a file"
        disabled={info === null}
        onClick={save}
      >
        <Download size={16} aria-hidden="true" />
      </button>
    </div>
  );
}

/** Accepts files dropped anywhere on its children, and shows a hint while a file is over the page. */
export function DropZone({ children }: { readonly children?: ReactNode }) {
  const [over, setOver] = useState(false);
  const take = useTakeFiles();
  const latest = useRef(take);
  latest.current = take;
  useEffect(() => listenForFiles(setOver, (files) => latest.current(files)), []);
  return (
    <>
      {children}
      {over && (
        <div className="hdr-drop" aria-hidden="true">
          <p>Drop a scenario, a session, or commands as CSV or JSON</p>
        </div>
      )}
    </>
  );
}

/** Loads the code that reads files. Problems appear beside the file buttons. */
function useTakeFiles() {
  const { store } = usePage();
  return (files: FileList | null) => {
    const all = Array.from(files ?? []);
    void import('../../controls/files/take-files.ts').then(
      ({ takeFiles }) => takeFiles(store, all),
      () => tellOnce(store, SENTENCES.notLoaded),
    );
  };
}

function listenForFiles(
  setOver: (over: boolean) => void,
  take: (files: FileList | null) => void,
): () => void {
  const hasFiles = (drag: DragEvent) => drag.dataTransfer?.types.includes('Files') ?? false;
  const onOver = (drag: DragEvent) => {
    if (!hasFiles(drag)) return;
    drag.preventDefault();
    setOver(true);
  };
  const onLeave = (drag: DragEvent) => {
    if (drag.relatedTarget === null) setOver(false);
  };
  const onDrop = (drag: DragEvent) => {
    if (!hasFiles(drag)) return;
    drag.preventDefault();
    setOver(false);
    take(drag.dataTransfer?.files ?? null);
  };
  window.addEventListener('dragover', onOver);
  window.addEventListener('dragleave', onLeave);
  window.addEventListener('drop', onDrop);
  return () => {
    window.removeEventListener('dragover', onOver);
    window.removeEventListener('dragleave', onLeave);
    window.removeEventListener('drop', onDrop);
  };
}

function saveSession({ scenario, seed, session }: RunInfo): void {
  const name = fileName(scenario.id, `seed ${seed}`);
  download(`${name}.json`, `${JSON.stringify(session, null, 2)}\n`, 'application/json');
}
