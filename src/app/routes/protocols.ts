/** The protocols that have a page. The page finds each `about.ts` by its folder, and loads no protocol. */
import type { About } from '../../protocols/about.ts';
import { extensions } from '../extensions/extensions.ts';

const files = import.meta.glob<About>('../../protocols/*/about.ts', { eager: true, import: 'about' });

/** By id, in the order of the packs. */
export const abouts: ReadonlyMap<string, About> = new Map(
  Object.entries(files)
    .sort(([, a], [, b]) => a.order - b.order)
    .map(([file, about]) => [file.split('/').at(-2) ?? '', about]),
);

/** The heading of the protocols without a log. */
export const CLASSICS = 'The classics: one value, and no log';

/** Those of these protocols that have a page, in the order of the packs. */
export function listProtocols(
  ids: readonly string[],
): readonly { readonly id: string; readonly title: string }[] {
  return [...abouts].flatMap(([id, { title }]) => (ids.includes(id) ? { id, title } : []));
}

export function hasProof(protocol: string): boolean {
  return extensions.provedProtocols?.includes(protocol) === true;
}
