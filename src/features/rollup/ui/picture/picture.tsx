/** The picture of a rollup, for the lab and for lessons. */
import type { ReactNode } from 'react';
import { LabCard } from '../../../../app/lab/lab-page.tsx';
import { useIsLaterTerm, useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { emptyScene, type ReplicaRoots, type Scene } from '../../game/scene.ts';
import { windowWords, pictureWords as words } from '../../text/picture.ts';
import { Batch } from './batch.tsx';
import { DialCard, Ticks } from './clocks.tsx';
import { Dispute, NoCheck } from './dispute.tsx';
import { Money } from './money.tsx';
import './picture.css';

interface PictureProps {
  readonly scene: Scene & { readonly replicas: readonly ReplicaRoots[]; readonly isChallengeLate?: boolean };
  /** The lab's first scene shows only the batch, because the other cards would still be empty. */
  readonly isOpening?: boolean;
  /** False leaves out what a challenger would find. */
  readonly isWatched?: boolean;
  /** The lab's settings. */
  readonly children?: ReactNode;
}

export function RollupPicture({
  scene,
  isOpening = false,
  isWatched = true,
  children,
}: PictureProps): ReactNode {
  const { batch, window, dial, searches, end, bonds, replicas, isChallengeLate } = scene;
  const part = useLabPart();
  const isWindowUnknown = useIsLaterTerm('challenge window');
  const hasFocus = (name: string): boolean => part(name)['aria-current'] === true;
  const isDisputed = searches.at(-1)?.isOn || dial?.count || ['start', 'end'].some(hasFocus);
  const status = isChallengeLate ? words.late : windowWords(batch, window);
  return (
    <div
      className="rlp-picture"
      data-opening={isOpening}
      data-front={isDisputed && !isOpening && !hasFocus('the main ledger') ? 'dispute' : 'batch'}
    >
      <Batch scene={scene} replicas={replicas} />
      <LabCard
        title={isWindowUnknown ? words.untilFinal : words.window(dial?.kind === 'proof')}
        note={<span {...part('status')}>{status}</span>}
        className="rlp-window"
      >
        <Ticks count={emptyScene.window - window} total={emptyScene.window} />
      </LabCard>
      {dial ? <DialCard {...dial} /> : isWatched ? <Dispute {...scene} /> : <NoCheck />}
      <div className="rlp-side flex-column">
        {children}
        <LabCard title={words.money} className="flex-fill">
          <Money end={end} bonds={bonds} />
          <p className="hint">{end?.burned ? words.burned(end.burned) : '\u00a0'}</p>
        </LabCard>
      </div>
    </div>
  );
}
