/** The manual: a side bar, and beside it the page that the address names. */
import type { ReactNode } from 'react';
import { extensions } from '../../extensions/extensions.ts';
import { parseManualHash } from '../../manual/address.ts';
import { useManualFile } from '../../manual/files.ts';
import { UnknownAddress } from '../../routes/unknown-address.ts';
import { useHash, usePath } from '../../routes/use-route.ts';
import { Button } from '../../widgets/button.tsx';
import { EmptyState } from '../../widgets/empty-state.tsx';
import { Loading } from '../../widgets/loading.tsx';
import { useTitle } from '../../widgets/use-title.ts';
import { Article } from './article.tsx';
import { SideBar } from './side-bar.tsx';
import './manual.css';

export function ManualScreen(): ReactNode {
  const { Help } = extensions;
  if (Help === undefined) return <Manual />;
  return (
    <main className="reading">
      <h1>Help</h1>
      <Help />
    </main>
  );
}

function Manual(): ReactNode {
  const hash = useHash();
  usePath(['part', 'passage']);
  const { id } = parseManualHash(hash);
  const { value: contents, retry: retryContents } = useManualFile('contents');
  const isKnown = contents !== undefined && Object.hasOwn(contents.titles, id);
  const { value: page, retry } = useManualFile(isKnown ? (`pages/${id}` as const) : null);
  useTitle(isKnown ? contents.titles[id] : undefined);
  if (contents === undefined) return <Pending retry={retryContents} />;
  if (!isKnown) return <UnknownAddress />;
  return (
    <div className="manual" data-page={id}>
      <SideBar contents={contents} hash={hash} headings={page && 'html' in page ? page.headings : []} />
      <main>{page ? <Article key={id} page={page} hash={hash} /> : <Pending retry={retry} />}</main>
    </div>
  );
}

function Pending({ retry }: { readonly retry: (() => void) | undefined }): ReactNode {
  if (retry === undefined) return <Loading />;
  return (
    <EmptyState
      isFailure
      heading={<h1>This page of the manual could not be loaded</h1>}
      action={<Button onClick={retry}>Try again</Button>}
    >
      {origin === 'null'
        ? 'A sandboxed frame may not be allowed to load the manual. Open Quorumscope in a tab of its own.'
        : 'Check your connection, and then try again.'}
    </EmptyState>
  );
}
