/** A scenario or a session in an embed: caption, picture and the player's buttons. */

import { Announcer } from '../../picture/announcer/announcer.tsx';
import { NoteStrip } from '../../picture/caption/note-strip.tsx';
import { Caption } from '../../picture/caption.tsx';
import { RunControls } from '../../player/player.tsx';
import { isBareSandbox } from '../../routes/screens.ts';
import { useHash } from '../../routes/use-route.ts';
import { openAddress } from '../../screens/sandbox/open-address.ts';
import { useAsk } from '../../store/hooks/use-ask.ts';
import {
  DescriptionContext,
  type PictureDescription,
  WATCHED_PICTURE,
} from '../../store/hooks/use-description.ts';
import { type PageServices, usePage, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor, selectPinnedText } from '../../store/state/state.ts';
import { DiagramFigure } from '../../timeline/lazy-figure.ts';
import { Stages } from '../../tools/branches/stages.tsx';
import { Loading } from '../../widgets/loading.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useTitle } from '../../widgets/use-title.ts';

interface OpenedRun {
  /** Where the link puts the playhead. */
  readonly from: number;
  readonly description: PictureDescription;
}

export function EmbeddedRun() {
  const named = useNamed();
  const page = usePage();
  const hash = useHash();
  const { value: opened, problem, loading } = useAsk<OpenedRun>(hash, () => openLink(page, hash));
  const title = useUi((state) => state.info?.scenario.title ?? 'Run');
  const hasNote = useUi(selectPinnedText) !== '';
  const isDiagram = useUi(({ swapped }) => swapped);
  useTitle(title);
  if (loading)
    return (
      <main className="reading" aria-busy>
        <Loading />
      </main>
    );
  if (opened === null)
    return (
      <main className="reading">
        <p role="alert">{problem}</p>
      </main>
    );
  return (
    <main className="player embed-run">
      <h1 className="visually-hidden">{named(title)}</h1>
      {hasNote ? <NoteStrip /> : <Caption />}
      <div className="player-picture">
        <DescriptionContext.Provider value={opened.description}>
          {isDiagram ? <DiagramFigure /> : <Stages editable={false} />}
        </DescriptionContext.Provider>
      </div>
      <RunControls from={opened.from} />
      <Announcer />
    </main>
  );
}

async function openLink(page: PageServices, hash: string): Promise<OpenedRun | { readonly problem: string }> {
  const problem = await openAddress(page, isBareSandbox(hash) ? '' : hash).catch(
    () => 'The run could not be opened.',
  );
  if (problem !== null) return { problem };
  // The link may open the reason of a replica.
  const hasDock = page.store.getState().reasonChoice?.replica != null || (await page.engine.showsReasons());
  return { from: selectCursor(page.store.getState()), description: { ...WATCHED_PICTURE, hasDock } };
}
