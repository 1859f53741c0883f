/** Stands below a task with `tools: deliver`: how to deliver a payment, who has been paid, and Undo. */

import { Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../../../../app/widgets/button.tsx';
import { LIVE_TEXT } from '../../../../../app/widgets/live-text.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { changeDeliveries, type OpenStep } from '../lesson-actions.ts';
import './accounts.css';

export function DeliveryStatus({ open }: { readonly open: OpenStep }): ReactNode {
  const named = useNamed();
  const { attempt } = open.step;
  return (
    <div className="delivery-status" aria-live="off">
      {/* A listener gets the result after the picture, which holds the controls. */}
      <p {...LIVE_TEXT} className={attempt ? undefined : 'muted'} aria-hidden={Boolean(attempt)}>
        {named(attempt?.text ?? 'Pick a payment, and then press a computer, or drag the payment there.')}
      </p>
      {attempt && (
        <Button look="quiet" onClick={() => changeDeliveries(open, (made) => made.slice(0, -1))}>
          <Undo2 size={16} />
          Undo
        </Button>
      )}
    </div>
  );
}
