/** The lab's figure for a lesson: the picture of the rollup at the playhead. */

import type { ReactNode } from 'react';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { runKey } from '../../../app/store/state/run-key.ts';
import { Loading } from '../../../app/widgets/loading.tsx';
import { furthestReplica } from '../../../session/frames/furthest.ts';
import { rollupCalls } from './calls.ts';
import { RollupPicture } from './picture/picture.tsx';

export const DisputeFigure = (): ReactNode => <Figure isWatched />;
export const UnwatchedFigure = (): ReactNode => <Figure isWatched={false} />;

function Figure({ isWatched }: { readonly isWatched: boolean }): ReactNode {
  const frame = useUi((state) => state.frame);
  const run = useUi(({ info }) => info && runKey(info));
  const replica = frame === null ? 0 : furthestReplica(frame);
  const key = frame && [run, replica, frame.viewer, ...frame.replicas.map(({ root }) => root)].join();
  const { value, loading } = useAsk(key, (engine) =>
    rollupCalls(engine).standing(frame?.cursor ?? 0, replica),
  );
  if (value === null) return loading && <Loading />;
  return <RollupPicture scene={value} isWatched={isWatched} />;
}
