/** The notice of one control, shown beside it. */
import { X } from 'lucide-react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import type { ControlId } from '../store/state/state.ts';
import { Button } from '../widgets/button.tsx';
import { Verbatim } from '../widgets/jsx-runtime.ts';
import '../widgets/controls.css';

export function NoticeFor({ control }: { readonly control: ControlId }) {
  const notice = useUi((state) => state.notices[control]);
  const { notify } = useActions();
  if (notice === undefined) return null;
  // The announcer reads the remark about an action together with its caption.
  const role = control === 'act' ? undefined : 'status';
  return (
    <div className={notice.tone === 'problem' ? 'problem ctl-notice' : 'hint ctl-notice'}>
      <p role={notice.tone === 'problem' ? 'alert' : role}>
        {control === 'names' ? <Verbatim text={notice.text} /> : notice.text}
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
