/** The HTML of an embed, ready to copy. */
import { type FocusEvent, useId, useState } from 'react';
import { isLocalAddress } from '../../../core/scenario/links/local-address.ts';
import { Button } from '../../widgets/button.tsx';
import { COPY_REFUSED, copyText } from '../../widgets/copy.ts';
import type { Size } from '../../widgets/use-size.ts';
import { LARGE } from './frame.ts';
import { frameCode } from './frame-code.ts';
import '../../widgets/controls.css';

interface FrameFieldProps {
  readonly link: string;
  /** What a screen reader calls the frame. */
  readonly title: string;
  readonly size?: Size;
  /** Copying is the main action of the screen, so the code is shown in full. */
  readonly isMain?: boolean;
}

export function FrameField({ link, title, size = LARGE, isMain }: FrameFieldProps) {
  const id = useId();
  const [copied, setCopied] = useState<{ readonly code: string; readonly says: string } | null>(null);
  const code = frameCode(link, title, size);
  const copy = async () => setCopied({ code, says: (await copyText(code)) ? 'Copied.' : COPY_REFUSED });
  const isLocal = isLocalAddress(link);
  const Field = isMain ? 'textarea' : 'input';
  return (
    <>
      <label className="hint" htmlFor={id}>
        Paste this code into a slide or a site.{isLocal && ' Its address works on this machine only.'}
      </label>
      <div className="ctl-row">
        <Field
          {...(isMain && { rows: 8 })}
          id={id}
          className="input mono"
          readOnly
          value={code}
          onFocus={({ target }: FocusEvent<HTMLInputElement | HTMLTextAreaElement>) => target.select()}
        />
        <Button {...(isMain && { look: 'primary' })} onClick={() => void copy()}>
          Copy the code
        </Button>
        <output className="hint">{copied?.code === code && copied.says}</output>
      </div>
    </>
  );
}
