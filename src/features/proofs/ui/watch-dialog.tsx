/** Plays the run of the table, or shows the moment of one of its entries. */
import type { ReactNode } from 'react';
import { Player } from '../../../app/player/player.tsx';
import { DialogFrame } from '../../../app/player/run-dialog.tsx';
import type { SessionFile } from '../../../core/scenario/types.ts';

interface WatchDialogProps {
  readonly title: string;
  readonly session: SessionFile;
  readonly event: number | 'all';
  readonly onClose: () => void;
}

export function WatchDialog({ title, session, event, onClose }: WatchDialogProps): ReactNode {
  const at = event === 'all' ? undefined : event + 1;
  return (
    <DialogFrame title={title} back="Back to the proof" onClose={onClose}>
      <Player source={{ kind: 'json', value: session }} at={at} from={0} autoplay={event === 'all'} />
    </DialogFrame>
  );
}
