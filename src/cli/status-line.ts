/** The last line of a terminal, which says what a command is doing. Other output replaces it. */
import type { WriteStream } from 'node:tty';

export interface StatusLine {
  /** May be called often. It calls `line` only when the next one is due. */
  show(line: () => string): void;
  clear(): void;
}

const refreshMs = 100;

export function createStatusLine(
  terminal: Pick<WriteStream, 'write' | 'columns'>,
  now: () => number,
): StatusLine {
  let shownAt: number | null = null;
  function replace(text: string): void {
    terminal.write(`\r\x1b[K${text}`);
  }
  return {
    show(line) {
      if (shownAt !== null && now() < shownAt + refreshMs) return;
      shownAt = now();
      // A line that wraps could not be replaced.
      replace(
        line()
          .replace(/\p{Cc}+/gu, ' ')
          .slice(0, (terminal.columns || 80) - 1),
      );
    },
    clear() {
      if (shownAt !== null) replace('');
      shownAt = null;
    },
  };
}
