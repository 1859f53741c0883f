/** The list of saved sessions: open one, delete one, or delete all. */
import { Trash2 } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { toSessionFile } from '../routes/session-link.ts';
import { applyPlace } from '../routes/view-state.ts';
import { usePage, useUi } from '../store/hooks/use-store.ts';
import type { UiStore } from '../store/state/state.ts';
import { Button } from '../widgets/button.tsx';
import { EmptyState } from '../widgets/empty-state.tsx';
import { savePending, TROUBLES } from './autosave.ts';
import { createSessions, type Kept } from './database.ts';
import { KeepButton } from './keep-button.tsx';
import { limits } from './limits.ts';
import { useMayBeDeleted, WHEN_DELETED } from './persistence.ts';
import { recordToSource, type SessionRecord } from './record.ts';

const sessions = createSessions();

interface RecentProps {
  /** Shows the screen on which the session will open. */
  readonly before: () => Promise<void>;
  readonly onOpened: () => void;
}

export function RecentList({ before, onOpened }: RecentProps) {
  const { store } = usePage();
  const [kept, setKept] = useState<Kept<readonly SessionRecord[]> | null>(null);
  const list = useCallback(async () => {
    await savePending(store);
    setKept(await sessions.list());
  }, [store]);
  useEffect(() => void list(), [list]);
  const open = useUi(({ info }) => info && JSON.stringify(toSessionFile(info)));
  const mayBeDeleted = useMayBeDeleted();
  const onOpen = async (record: SessionRecord) => {
    // A screen that keeps all of its state in its address saves only that.
    if (record.file.startsWith('#/')) {
      location.assign(record.file);
      return onOpened();
    }
    await before();
    if (await openRecord(store, record)) onOpened();
  };
  const deleteAll = (): void => {
    if (confirm('Delete all recent sessions, including the runs that you changed?'))
      void sessions.clear().then(list);
  };
  if (kept === null) return <p className="hint">Loading …</p>;
  if ('trouble' in kept) return <p className="hint">{TROUBLES[kept.trouble]}</p>;
  return (
    <div className="menu-part">
      <h2 className="pop-title">Recent sessions</h2>
      {kept.value.length === 0 ? (
        <EmptyState>
          You have no sessions yet. The sandbox saves one as soon as something happens in it.
        </EmptyState>
      ) : (
        <p className="hint">
          {`This browser keeps up to ${limits.changed} runs that you changed, `}
          {`and the last ${limits.watched} that you only watched.`}
          {mayBeDeleted && ` It may delete them ${WHEN_DELETED}, so save important ones as files.`}
          <KeepButton />
        </p>
      )}
      <ul className="menu-sessions">
        {kept.value.map((record) => (
          <li key={`${record.id} ${record.savedAt}`}>
            <Button look="quiet" onClick={() => void onOpen(record)}>
              <strong>{record.title}</strong>
              <span className="hint">
                {record.words}
                <br />
                {record.file === open ? 'open now' : formatDate(record.savedAt)}
                {record.kind === 'watched' && ', only watched'}
              </span>
            </Button>
            <Button
              look="quiet icon"
              aria-label={`Delete ${record.title}, ${formatDate(record.savedAt)}`}
              title="Delete"
              onClick={() => void sessions.remove(record.id).then(list)}
            >
              <Trash2 size={14} />
            </Button>
          </li>
        ))}
      </ul>
      {kept.value.length > 1 && <Button onClick={deleteAll}>Delete all</Button>}
    </div>
  );
}

/** True if the session was opened. Otherwise a notice gives the reason, and the open session stays. */
async function openRecord(store: UiStore, record: SessionRecord): Promise<boolean> {
  const { actions } = store.getState();
  actions.notify('files', null);
  const read = recordToSource(record);
  if (!('problem' in read) && (await actions.open(read.source, read.place.at ?? undefined))) {
    applyPlace(store, read.place);
    return true;
  }
  const why = 'problem' in read ? read.problem : (store.getState().notices.scenario?.text ?? '');
  actions.notify('scenario', null);
  actions.notify('files', { tone: 'problem', text: `${record.title} could not be opened: ${why}` });
  return false;
}

/** In the format of the visitor's locale. */
function formatDate(savedAt: number): string {
  return new Date(savedAt).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
}
