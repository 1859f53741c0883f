/** What the editor takes from the manual: the example of each kind of file, and what a key means. */
import type { CustomKind } from '../../../course/path/model/custom-file.ts';
import { findMeaning, parseExample } from '../model/manual.ts';

const pages = import.meta.glob<string>('../../../course/docs/reference/{lessons,challenges,courses}.md', {
  eager: true,
  query: '?raw',
  import: 'default',
});

export function findExample(kind: CustomKind): string {
  return parseExample(manualPage(kind));
}

/** A challenge has many keys of a lesson. */
export function describeKey(kind: CustomKind, key: string): string {
  return findMeaning(
    kind === 'challenge' ? [manualPage(kind), manualPage('lesson')] : [manualPage(kind)],
    key,
  );
}

function manualPage(kind: CustomKind): string {
  return pages[`../../../course/docs/reference/${kind}s.md`] ?? '';
}
