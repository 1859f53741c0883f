/** Shows the class a QR code of the moment on the screen. */
import { type ReactNode, useEffect, useRef } from 'react';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { createQrCode, type QrCode } from '../model/qr-code.ts';
import { linkForClass } from './moment.ts';

/** The key that opens the dialog closes it, and so does a remote control. */
const CLOSING_KEYS = ['q', 'PageDown', 'PageUp'];

export function QrDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const page = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  const { value: code } = useAsk<QrCode>('once', async () =>
    createQrCode(location.href.replace(/#.*/s, ''), await linkForClass(page)),
  );
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      className="deck-qr surface"
      aria-label="QR code"
      ref={dialog}
      onClose={onClose}
      onKeyDown={({ key }) => CLOSING_KEYS.includes(key) && dialog.current?.close()}
    >
      {code && 'svg' in code && (
        <img src={`data:image/svg+xml,${encodeURIComponent(code.svg)}`} alt="A link to this moment" />
      )}
      <p role="status">{code && ('svg' in code ? 'Scan it to try this run yourself.' : code.text)}</p>
      <Button onClick={() => dialog.current?.close()}>Close</Button>
    </dialog>
  );
}
