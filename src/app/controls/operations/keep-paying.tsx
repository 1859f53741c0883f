/** The switch for a stream of payments. Turning it on also starts to play. */
import type { ReactNode } from 'react';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Checkbox } from '../../widgets/fields/checkbox.tsx';
import '../../widgets/controls.css';

export function KeepPaying({ onStarted }: { readonly onStarted: () => void }): ReactNode {
  const keepsPaying = useUi((state) => state.keepsPaying);
  const { setKeepsPaying, play } = useActions();
  const change = (isOn: boolean): void => {
    setKeepsPaying(isOn);
    if (!isOn) return;
    onStarted();
    play();
  };
  return (
    <div className="ctl-read">
      <Checkbox label="Keep paying while the run plays" checked={keepsPaying} onChange={change} />
    </div>
  );
}
