/** The sandbox's open session, and the sessions that the browser keeps. */
import type { Page } from '@playwright/test';
import type { SessionRecord } from '../../../src/app/storage/record.ts';

/** The entries of the browser's database, the newest first. */
export function keptSessions(page: Page): Promise<SessionRecord[]> {
  return page.evaluate(async () => {
    // Opening it here first would make an empty one.
    if (!(await indexedDB.databases()).some(({ name }) => name === 'quorumscope.sessions')) return [];
    return new Promise<SessionRecord[]>((resolve) => {
      const opening = indexedDB.open('quorumscope.sessions');
      opening.onsuccess = () => {
        const reading = opening.result
          .transaction('sessions')
          .objectStore('sessions')
          .index('savedAt')
          .getAll();
        reading.onsuccess = () => {
          opening.result.close();
          resolve(reading.result.reverse());
        };
      };
    });
  });
}

/** Writes entries into a database that the page has opened. */
export function storeSessions(page: Page, database: string, records: readonly object[]): Promise<void> {
  return page.evaluate(
    ({ database, records }) =>
      new Promise<void>((resolve) => {
        const opening = indexedDB.open(database);
        opening.onsuccess = () => {
          const change = opening.result.transaction('sessions', 'readwrite');
          for (const record of records) change.objectStore('sessions').put(record);
          change.oncomplete = () => {
            opening.result.close();
            resolve();
          };
        };
      }),
    { database, records },
  );
}

/** Waits until the sandbox has a session, and no move or act is under way. */
export function sandboxRested(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const { store, engine } = quorumscope;
    // The engine answers in order. An act of several parts asks again after each answer.
    for (let calm = 0; calm < 2;) {
      await (store.getState().info === null ? new Promise(requestAnimationFrame) : engine.frame(0));
      const { info, busy, mode } = store.getState();
      calm = info === null || busy || mode === 'moving' ? 0 : calm + 1;
    }
  });
}
