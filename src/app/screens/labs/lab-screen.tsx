/** The page of a lab. It loads when it is first shown. */

import { labUis } from '../../routes/labs.ts';
import { lazyPart } from '../../widgets/lazy-part.tsx';

const pages = new Map([...labUis].map(([path, { page }]) => [path, lazyPart(page, (Page) => Page)]));

export function LabPage({ path }: { readonly path: string }) {
  const Page = pages.get(path);
  return Page && <Page />;
}
