/** The protocols that have a page. The page finds each `about.ts` by its folder, and loads no protocol. */
import type { About } from '../../protocols/about.ts';

const files = import.meta.glob<About>('../../protocols/*/about.ts', { eager: true, import: 'about' });

/** By id, in the order of the packs. */
export const abouts: ReadonlyMap<string, About> = new Map(
  Object.entries(files)
    .sort(([, a], [, b]) => a.order - b.order)
    .map(([file, about]) => [file.split('/').at(-2) ?? '', about]),
);

/** The heading of the protocols without a log. */
export const CLASSICS = 'The classics: one value, and no log';

const tables = import.meta.glob<readonly string[]>('../../features/*/protocols/served.ts', {
  eager: true,
  import: 'served',
});

/** The protocols that a feature serves. Without the feature there are none. */
export function protocolsServedBy(
  feature: string,
): readonly { readonly id: string; readonly title: string }[] {
  const served = tables[`../../features/${feature}/protocols/served.ts`] ?? [];
  return [...abouts].flatMap(([id, { title }]) => (served.includes(id) ? { id, title } : []));
}

export function hasProof(protocol: string): boolean {
  return protocolsServedBy('proofs').some(({ id }) => id === protocol);
}
