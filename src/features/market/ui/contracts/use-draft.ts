/**
 * The draft and the address, kept in step. Adding, removing and changing a block is a step in the browser's
 * history, so Back undoes it; typing is not.
 */

import { useEffect, useState } from 'react';
import { writeAddress } from '../../../../app/routes/history.ts';
import { useWindowEvent } from '../../../../app/widgets/use-window-event.ts';
import { type Problems, problemsOf } from './analysis.ts';
import { type Draft, hashOfDraft, parseDraftHash, startFrom } from './draft.ts';
import { route } from './route.ts';

const WRITE_AFTER_MS = 300;

interface DraftState {
  readonly draft: Draft;
  readonly problems: Problems | null;
  /** The last draft without problems, which the drawing shows. */
  readonly sound: Draft;
}

export interface DraftEditor extends DraftState {
  /** True if the address held a contract that could not be read. */
  readonly unread: boolean;
  readonly change: (changes: Partial<Draft>, isStep?: boolean) => void;
}

export function useDraft(): DraftEditor {
  const [unread, setUnread] = useState(() => parseDraftHash(location.hash) === null);
  const [shown, setShown] = useState(() => next(parseDraftHash(location.hash) ?? first()));
  const { draft } = shown;
  useWindowEvent('popstate', () => {
    if (route.read(location.hash) === null) return;
    const found = parseDraftHash(location.hash);
    setUnread(found === null);
    if (found !== null) setShown((before) => next(found, before.sound));
  });
  useEffect(() => {
    const timer = setTimeout(() => {
      const linked = parseDraftHash(location.hash);
      if (linked !== null && hashOfDraft(linked) === hashOfDraft(draft)) return;
      if (!unread && route.read(location.hash) !== null) writeAddress(hashOfDraft(draft));
    }, WRITE_AFTER_MS);
    return () => clearTimeout(timer);
  }, [draft, unread]);
  const change = (changes: Partial<Draft>, isStep = false) => {
    const changed = { ...draft, ...changes };
    if (isStep) {
      writeAddress(hashOfDraft(draft));
      writeAddress(hashOfDraft(changed), 'pushState');
    }
    setUnread(false);
    setShown(next(changed, shown.sound));
  };
  return { ...shown, unread, change };
}

function next(draft: Draft, before = first()): DraftState {
  const problems = problemsOf(draft);
  return { draft, problems, sound: problems === null ? draft : before };
}

function first(): Draft {
  const call = startFrom('call');
  if (call === null) throw new Error('expected a ready-made contract named call, found none');
  return call;
}
