/** What the live region of the page says, on the real engine. */
import { createAnnouncements, type OwnWords } from '../../../src/app/picture/announcer/announcements.ts';
import type { AnnouncementLevel } from '../../../src/app/stage/announcement-level.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from './page-on-fake.ts';

export async function page(id: string, level: AnnouncementLevel = 'summary') {
  const engine = createEngine();
  const made = pageOnFake({ engine });
  await made.actions.open({ kind: 'catalogue', id });
  const next = createAnnouncements(made.store);
  const spoken = (more: { now?: number; own?: OwnWords } = {}) => next({ level, now: 0, ...more });
  const round = async (back = false) => {
    await made.actions.move({ kind: 'round', back });
    return spoken();
  };
  return { ...made, engine, spoken, round };
}

/** Everything that the live region says by Rounds, and every line of the feed. */
export async function everything(id: string) {
  const { engine, round, store } = await page(id, 'every event');
  const heard: string[] = [];
  for (let rounds = 0; rounds < 60; rounds += 1) heard.push(await round());
  const { length } = store.getState().info ?? { length: 0 };
  const read = (await engine.feed(0, length)).map(({ sentence }) => sentence);
  return { heard, all: [...heard, ...read] };
}
