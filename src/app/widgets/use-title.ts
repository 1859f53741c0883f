/** Names the browser's tab, and so the entry in its history, while a screen is shown. */
import { useEffect } from 'react';

export function useTitle(title: string | undefined): void {
  useEffect(() => {
    if (title !== undefined) document.title = `${title} · Quorumscope`;
    return () => {
      document.title = 'Quorumscope';
    };
  }, [title]);
}
