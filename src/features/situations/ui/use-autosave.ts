/** Keeps a situation that the user has changed among the recent sessions. */
import { useEffect, useState } from 'react';
import { formatCount } from '../../../app/format/names.ts';
import { isEmbedded } from '../../../app/routes/embed.ts';
import { entryId } from '../../../app/routes/history.ts';
import { abouts } from '../../../app/routes/protocols.ts';
import { TROUBLES } from '../../../app/storage/autosave.ts';
import { createSessions } from '../../../app/storage/database.ts';
import type { SessionRecord } from '../../../app/storage/record.ts';
import { writeSituationHash } from '../model/link.ts';
import type { Situation } from '../model/situation.ts';
import type { LoadedForm } from '../service.ts';
import { isBlank } from './edits.ts';

const sessions = createSessions();

/** Returns a sentence if the browser refuses to keep it. An example or a blank table is not worth saving. */
export function useAutosave(situation: Situation, { form, examples }: LoadedForm): string | null {
  const [trouble, setTrouble] = useState<string | null>(null);
  const address = writeSituationHash(situation);
  const isOwn =
    !isEmbedded() &&
    !isBlank(form, situation) &&
    examples.every((example) => writeSituationHash(example) !== address);
  const title = `Your own situation: ${abouts.get(situation.protocol)?.title}`;
  const words = formatCount(situation.rows.length, 'replica');
  useEffect(() => {
    if (!isOwn) return;
    void save({
      version: 1,
      // Each entry of the browser's history has one record, so a paste or a link never overwrites another.
      id: entryId(),
      kind: 'changed',
      title,
      words,
      savedAt: Date.now(),
      file: address,
      place: '',
    }).then(setTrouble);
  }, [isOwn, title, words, address]);
  return trouble;
}

async function save(record: SessionRecord): Promise<string | null> {
  const listed = await sessions.list();
  if ('value' in listed && listed.value.some(({ file }) => file === record.file)) return null;
  const kept = await sessions.put(record);
  return 'trouble' in kept ? TROUBLES[kept.trouble] : null;
}
