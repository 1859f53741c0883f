/** Fetches the files of the manual, which scripts/page/manual/site.mjs writes as compressed JSON. */
import { useEffect, useState } from 'react';
import { extensions } from '../extensions/extensions.ts';

export interface Contents {
  /** The title of every page, by its id. */
  readonly titles: Readonly<Record<string, string>>;
  /** The side bar. */
  readonly groups: readonly {
    readonly title: string;
    readonly pages: readonly { readonly id: string; readonly label: string }[];
  }[];
}

export interface Heading {
  /** The heading's name in links. */
  readonly part: string;
  readonly heading: string;
}

export interface MarkdownPage {
  readonly html: string;
  readonly headings: readonly Heading[];
}

/** Another file of the project that the manual links to. */
export interface FilePage {
  readonly path: string;
  readonly text: string;
}

export interface Section extends Heading {
  /** The words in bold, and the first cells of its tables. */
  readonly terms: readonly string[];
  /** Its paragraphs, list items and table rows, as plain text. */
  readonly passages: readonly string[];
}

export type SearchIndex = readonly {
  readonly id: string;
  readonly title: string;
  readonly sections: readonly Section[];
}[];

interface Files {
  contents?: Contents;
  search?: SearchIndex;
  [page: `pages/${string}`]: MarkdownPage | FilePage;
}

interface Fetched<Value> {
  readonly value: Value | undefined;
  /** Only present after a failure. */
  readonly retry: (() => void) | undefined;
}

const TIMEOUT_MS = 60_000;
const loaded: Files = {};

/** A page with a Help of its own leaves the manual out. */
export function hasManual(): boolean {
  return extensions.Help === undefined;
}

/** @param name null while no file is needed */
export function useManualFile<Name extends keyof Files>(name: Name | null): Fetched<Files[Name]> {
  const [last, setLast] = useState<{ readonly name: Name; readonly ok: boolean } | null>(null);
  if (last !== null && last.name !== name) setLast(null);
  useEffect(() => {
    if (name === null || last !== null) return;
    let isCurrent = true;
    void fetchFile(name).then((ok) => isCurrent && setLast({ name, ok }));
    return () => {
      isCurrent = false;
    };
  }, [name, last]);
  return {
    value: name === null ? undefined : loaded[name],
    retry: last?.ok === false ? () => setLast(null) : undefined,
  };
}

async function fetchFile<Name extends keyof Files>(name: Name): Promise<boolean> {
  if (name in loaded) return true;
  try {
    // The names contain no digest, so the browser must check whether its copy is still current.
    const options = { cache: 'no-cache', signal: AbortSignal.timeout(TIMEOUT_MS) } as const;
    const address = `./manual/${name}.bin`;
    // After an update, Chromium may bypass the service worker until a reload, so we read its cache.
    const response = await fetch(address, options).catch(() => caches.match(address));
    if (!response?.ok) return false;
    loaded[name] = await new Response(response.body?.pipeThrough(new DecompressionStream('gzip'))).json();
    return true;
  } catch {
    return false;
  }
}
