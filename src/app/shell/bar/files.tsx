/** Takes the files that are picked, or dropped anywhere on the page. */
import type { Ref } from 'react';
import type { Pages } from '../../store/hooks/use-store.ts';
import { retryLater } from '../../widgets/load-failure.ts';
import { useFileDrop } from '../../widgets/use-window-event.ts';

/** The menu clicks the hidden field. */
export function FilePicker({ ref, pages }: { readonly ref: Ref<HTMLInputElement>; readonly pages: Pages }) {
  const isOver = useFileDrop(({ files }) => take(pages, files));
  return (
    <>
      <input
        ref={ref}
        type="file"
        hidden
        multiple
        aria-label="Scenario, session or command file"
        accept=".json,.csv,.tsv,.txt,application/json,text/csv"
        onChange={(change) => {
          take(pages, change.target.files);
          change.target.value = '';
        }}
      />
      {isOver && (
        <p className="top-drop" aria-hidden="true">
          Drop a lesson, a challenge, a scenario, a session, or commands
        </p>
      )}
    </>
  );
}

function take(pages: Pages, files: FileList | null): void {
  const all = Array.from(files ?? []);
  const attempt = (): void =>
    void import('./open-files.ts').then((module) => module.openFiles(pages, all)).catch(retryLater(attempt));
  attempt();
}
