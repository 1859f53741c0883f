/** Grade looks for a newer version when it opens, because students may already be using one. */
import { type ReactNode, useEffect } from 'react';
import { lookForUpdate } from '../../../../app/shell/offline/start.ts';
import { useOffline } from '../../../../app/store/state/offline.ts';
import { Button } from '../../../../app/widgets/button.tsx';

const BEFORE_GRADING = {
  loading:
    'A newer version is loading. Wait for it before you grade, because your students may have used it.',
  ready:
    'Reload before you grade, because your students may have used the newer version. Then add your files.',
};

export function GradingUpdate(): ReactNode {
  const update = useOffline((state) => state.update);
  useEffect(() => void lookForUpdate(), []);
  if (update === 'none') return null;
  return (
    <aside className="screen-notice" aria-label="Update">
      <p role="status">{BEFORE_GRADING[update]}</p>
      {update === 'ready' && <Button onClick={() => location.reload()}>Reload the page</Button>}
    </aside>
  );
}
