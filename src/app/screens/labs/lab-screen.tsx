/** The page of a lab. It loads when it is first shown. */

import { labPages, parseLabId } from '../../routes/features.ts';
import { useHash } from '../../routes/use-route.ts';
import { lazyScreen } from '../../widgets/lazy-part.tsx';

const pages = new Map([...labPages].map(([path, page]) => [path, lazyScreen(page, (Page) => Page)]));

export function LabScreen() {
  const Page = pages.get(parseLabId(useHash()) ?? '');
  return Page && <Page />;
}
