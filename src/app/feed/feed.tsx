/**
 * The run up to the playhead as text: the scenario's story, and below it one sentence per event. The list is
 * a single tab stop; the arrow keys move between lines, and Enter moves the playhead to just after an event.
 */

import { ChevronDown } from 'lucide-react';
import { useEffect, useId, useState } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';
import { formatCount } from '../format/names.ts';
import { isVariant } from '../routes/session-link.ts';
import { useRunKey } from '../store/hooks/use-ask.ts';
import { useActions, useCursor, useEngine, useUi } from '../store/hooks/use-store.ts';
import { LinkButton } from '../widgets/button.tsx';
import { Checkbox } from '../widgets/fields/checkbox.tsx';
import { useNamed } from '../widgets/names.ts';
import { FeedList } from './feed-list.tsx';
import { emptyWindow, feedStretch, linesToFetch, shownLines, withLines } from './feed-window.ts';
import './feed.css';

/** A story can name a page: "#/cut". */
const address = /(#\/[a-z]+)/;

export function FeedPanel() {
  const info = useUi((state) => state.info);
  const hidesFuture = useUi((state) => state.hidesFuture);
  const cursor = useCursor();
  const { move } = useActions();
  const [quiet, setQuiet] = useState(false);
  const feed = useFeed();
  if (info === null) return <section className="feed flex-column" aria-label="Events" aria-busy="true" />;
  const lines = shownLines(feed.held, cursor, quiet);
  const later = info.length - cursor;
  return (
    <section className="feed flex-column" aria-label="Story and events">
      {!hidesFuture && <StoryCard scenario={info.scenario} />}
      <h3 className="visually-hidden">Events</h3>
      <FeedList lines={lines} current={cursor - 1} earlier={feed.held.from > 0 ? feed.earlier : null} />
      <p className="feed-foot hint flex-row">
        {cursor === 0 ? 'Nothing has happened yet.' : `${formatCount(cursor, 'event')} so far.`}
        {later > 0 && (
          <LinkButton onClick={() => void move({ kind: 'end' })}>
            Go to the end ({formatCount(later, 'more event')})
          </LinkButton>
        )}
        <Checkbox label="Show every delivery" checked={quiet} onChange={setQuiet} />
      </p>
    </section>
  );
}

/** Loads the lines up to the playhead, and earlier ones on demand. */
function useFeed() {
  const engine = useEngine();
  const cursor = useCursor();
  const [held, setHeld] = useState(emptyWindow);
  const run = useRunKey();
  useEffect(() => {
    const wanted = linesToFetch(held, run, cursor);
    if (wanted === null || run === '') return;
    let stale = false;
    engine.feed(wanted.from, wanted.count).then((lines) => {
      if (!stale && lines.length > 0) setHeld((before) => withLines(before, run, wanted.from, lines));
    });
    return () => {
      stale = true;
    };
  }, [engine, held, run, cursor]);
  const earlier = () => {
    const from = Math.max(0, held.from - feedStretch);
    engine.feed(from, held.from - from).then((lines) => {
      setHeld((before) =>
        before.run === run && before.from > from ? withLines(before, run, from, lines) : before,
      );
    });
  };
  return { held: held.run === run ? held : emptyWindow, earlier };
}

function linkify(text: string) {
  return address.test(text) ? (
    <a key={text} href={text}>
      {text}
    </a>
  ) : (
    text
  );
}

/** The scenario's title and story. The story starts folded, so that the events have room. */
export function StoryCard({ scenario }: { readonly scenario: RunInfo['scenario'] }) {
  const named = useNamed();
  const [open, setOpen] = useState(false);
  const changed = useUi(({ info, catalogue }) => isVariant(info?.session, catalogue));
  const body = useId();
  return (
    <div className="story">
      <h2 className="story-head">
        <button
          type="button"
          className="list-row bare"
          aria-expanded={open}
          aria-controls={body}
          onClick={() => setOpen(!open)}
        >
          <span>{named(scenario.title)}</span>
          <span className="hint">{open ? 'Hide the story' : 'Read the story'}</span>
          <ChevronDown size={16} className={open ? 'is-open' : ''} />
        </button>
      </h2>
      <div id={body} hidden={!open}>
        {scenario.story.map((sentence) => (
          <p key={sentence}>{named(sentence).split(address).map(linkify)}</p>
        ))}
        {changed && <p className="hint">Settings were changed, so the text above may no longer fit.</p>}
      </div>
    </div>
  );
}
