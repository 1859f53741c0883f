/** The notice of one control, shown beside it. */

import { X } from 'lucide-react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import type { ControlId } from '../store/state/state.ts';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';
import '../widgets/controls.css';

/** Their notices quote an address, a file or a name, and so take no display names. */
const QUOTING: readonly ControlId[] = [
  'address',
  'names',
  'scenario',
  'parameters',
  'members',
  'files',
  'unopened',
  'own',
];

export function NoticeFor({ control }: { readonly control: ControlId }) {
  const named = useNamed();
  const notice = useUi((state) => state.notices[control]);
  const { notify } = useActions();
  if (notice === undefined) return null;
  // The announcer reads the remark about an action together with its caption.
  const role = control === 'act' ? undefined : 'status';
  return (
    <div className={notice.tone === 'problem' ? 'problem ctl-notice' : 'hint ctl-notice'}>
      <p role={notice.tone === 'problem' ? 'alert' : role}>
        {QUOTING.includes(control) ? notice.text : named(notice.text)}
        {notice.offer !== undefined && (
          <>
            {' '}
            {control !== 'own' && 'Nearest: '}
            <a href={notice.offer.hash}>{notice.offer.text}</a>.
          </>
        )}
      </p>
      <Button look="quiet icon" aria-label="Dismiss this message" onClick={() => notify(control, null)}>
        <X size={14} />
      </Button>
    </div>
  );
}
