/** Listens to the window while a component is shown. */
import { useEffect, useEffectEvent, useState } from 'react';

export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
  capture = false,
): void {
  const onEvent = useEffectEvent(listener);
  useEffect(() => {
    window.addEventListener(type, onEvent, capture);
    return () => window.removeEventListener(type, onEvent, capture);
  }, [type, capture]);
}

/**
 * Returns true while files are dragged over the window.
 * @param capture takes the files away from the rest of the page
 */
export function useFileDrop(onDrop: (data: DataTransfer) => void, { capture = false } = {}): boolean {
  const [isOver, setOver] = useState(false);
  const onDrag = (drag: DragEvent): void => {
    if (!drag.dataTransfer?.types.includes('Files')) return;
    drag.preventDefault();
    drag.stopPropagation();
    setOver(drag.type === 'dragover');
    if (drag.type === 'drop') onDrop(drag.dataTransfer);
  };
  useWindowEvent('dragover', onDrag, capture);
  useWindowEvent('drop', onDrag, capture);
  useWindowEvent('dragleave', ({ relatedTarget }) => relatedTarget === null && setOver(false), capture);
  return isOver;
}
