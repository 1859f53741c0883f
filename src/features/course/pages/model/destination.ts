/** Where the page says what became of an opened file. */
import type { FileKind } from './file-kind.ts';

export function destinationFor(kind: FileKind) {
  return kind === 'progress'
    ? ({ hash: '#/learn', control: 'progress' } as const)
    : ({ hash: '#/teach', control: 'files' } as const);
}
