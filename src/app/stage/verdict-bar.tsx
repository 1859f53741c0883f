/**
 * The place above the stage for the alarm about a broken promise, and before that for the warning that the
 * cluster is too small for its faults. The alarm, broken-promise.tsx, loads when it is needed.
 */
import { tooFewReplicas } from '../../core/text/faults.ts';
import { useUi } from '../store/hooks/use-store.ts';
import { lazyPart } from '../widgets/lazy-part.tsx';

const BrokenPromise = lazyPart(
  () => import('./broken-promise.tsx'),
  (module) => module.BrokenPromise,
);

export function VerdictBar() {
  const frame = useUi((state) => state.landed);
  const tooFew = useUi(({ info }) => (info === null ? null : tooFewReplicas(info)));
  if (frame?.broken === undefined) return tooFew === null ? null : <p className="stage-warning">{tooFew}</p>;
  return <BrokenPromise broken={frame.broken} frame={frame} />;
}
