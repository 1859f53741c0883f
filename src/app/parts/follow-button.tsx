/** Starts to follow a replica or a payment. A local view follows nothing, so it has no such button. */
import type { ReactNode } from 'react';
import type { Followed } from '../../session/frames/narration.ts';
import { followedName } from '../format/followed.ts';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { selectCanFollow } from '../store/state/subject.ts';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';

export function FollowButton({ subject }: { readonly subject: Followed }): ReactNode {
  const named = useNamed();
  const canFollow = useUi(selectCanFollow);
  const { follow } = useActions();
  return (
    canFollow && (
      <Button onClick={() => void follow(subject)}>{named(`Follow ${followedName(subject)}`)}</Button>
    )
  );
}
