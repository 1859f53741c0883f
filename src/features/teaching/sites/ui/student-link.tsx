/** The buttons that copy and open the link for a class. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { copyLink } from '../../../../app/widgets/copy-link.ts';

export function StudentLink({ hash }: { readonly hash: string }): ReactNode {
  const [said, say] = useState('');
  const status = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (said !== '') status.current?.scrollIntoView({ block: 'nearest' });
  }, [said]);
  const copy = async (): Promise<void> => say((await copyLink(hash)).message);
  return (
    <div className="actions">
      <Button look="primary" onClick={copy}>
        Copy the link
      </Button>
      <a className="button" href={hash}>
        Open it as a student
      </a>
      <p role="status" ref={status}>
        {said}
      </p>
    </div>
  );
}
