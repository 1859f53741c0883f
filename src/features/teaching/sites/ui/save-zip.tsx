/** A button that fetches the files of this page and saves them as a zip. Stop or leaving ends the work. */

import { type MouseEvent, type ReactNode, useEffect, useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { download } from '../../../../app/widgets/download.ts';
import { reachesServer } from '../../../../app/widgets/load-failure.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits, wholeSentence } from '../../../../core/text/names.ts';
import type { Material } from '../model/material.ts';
import { isInScorm, LIST, type PageFiles } from '../model/packages.ts';
import { connectPacker } from '../worker/client.ts';

/** The progress is told after each batch of files. */
const FILES_PER_BATCH = 100;

interface SaveZipProps {
  readonly label: string;
  readonly name: string;
  /** What a SCORM package holds. Without it, the zip has the whole page. */
  readonly material?: Material;
}

export function SaveZip({ label, name, material }: SaveZipProps): ReactNode {
  const [status, setStatus] = useState('');
  const [work, setWork] = useState<AbortController | null>(null);
  useEffect(() => () => work?.abort(), [work]);
  const save = async (): Promise<void> => {
    const started = new AbortController();
    const { signal } = started;
    setWork(started);
    setStatus('Fetching the files …');
    const zip = await makeZip(material, signal, (words) => signal.aborted || setStatus(words));
    if (signal.aborted) return;
    setWork(null);
    if (!zip.ok) return setStatus(wholeSentence(zip.problem));
    download(name, new Blob([zip.value], { type: 'application/zip' }), '');
    setStatus(`The size of ${name} is ${(zip.value.length / 1e6).toFixed(1)} MB.`);
  };
  const press = ({ detail: clicks }: MouseEvent): void => {
    // A double click must not stop what it has started.
    if (clicks > 1) return;
    if (work === null) return void save();
    setWork(null);
    setStatus('');
  };
  return (
    <div className="actions">
      <Button onClick={press}>{work === null ? label : 'Stop'}</Button>
      <p role="status">{status}</p>
    </div>
  );
}

async function makeZip(
  material: Material | undefined,
  signal: AbortSignal,
  onProgress: (words: string) => void,
): Promise<Checked<Uint8Array<ArrayBuffer>>> {
  const page = await fetchPage(material === undefined ? () => true : isInScorm, signal, onProgress);
  if (!page.ok) return page;
  onProgress('Packing …');
  const packer = connectPacker();
  signal.addEventListener('abort', packer.close);
  return packer.calls
    .pack(page.value, material)
    .catch(() => refuse('the files could not be packed, so use the command below'))
    .finally(packer.close);
}

/**
 * Fetches the files of this page from its own server. Each must have the digest that the build has listed.
 */
async function fetchPage(
  needs: (path: string) => boolean,
  signal: AbortSignal,
  onProgress: (words: string) => void,
): Promise<Checked<PageFiles>> {
  const fetchFile = async ([path, integrity]: [string, string]): Promise<[string, Uint8Array]> => {
    const answer = await fetch(`./${path}`, { integrity, cache: 'no-cache', signal });
    return [path, new Uint8Array(await answer.arrayBuffer())];
  };
  try {
    const [, list] = await fetchFile([LIST, '']);
    const digests: Readonly<Record<string, string>> = JSON.parse(new TextDecoder().decode(list));
    const needed = Object.entries(digests).filter(([path]) => needs(path));
    const files: [string, Uint8Array][] = [];
    while (files.length < needed.length) {
      onProgress(`Fetching the files: ${groupDigits(files.length)} of ${groupDigits(needed.length)} …`);
      const batch = needed.slice(files.length, files.length + FILES_PER_BATCH);
      files.push(...(await Promise.all(batch.map(fetchFile))));
    }
    return accept(new Map([...files, [LIST, list]]));
  } catch {
    if (!(await reachesServer()))
      return refuse('there is no connection to the server, so try again once you are online');
    return refuse('some files of this page are missing or changed on the server, so use the command below');
  }
}
