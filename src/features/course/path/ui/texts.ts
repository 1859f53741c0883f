/**
 * The texts of the built-in files, one at a time. A lesson or a challenge loads only its own. Screens that
 * list them import built-in.ts, which brings all in one download.
 */
import { useEffect, useReducer, useState } from 'react';
import { onRetry } from '../../../../app/widgets/load-failure.ts';
import { invariant } from '../../../../core/kernel/assert.ts';
import type { Checked } from '../../../../core/scenario/problem.ts';
import type { ItemKind } from '../model/custom-file.ts';

// The word `single` gives each text a file of its own, apart from the download of all.
const loaders = import.meta.glob<string>(
  ['../../files/*/*.{lesson,challenge}.txt', '../../../*/course/*.txt'],
  {
    query: '?raw&single',
    import: 'default',
  },
);

/** By the name of the file. */
const texts = new Map<string, string>();

export function addText(path: string, text: string): void {
  texts.set(path.slice(path.lastIndexOf('/') + 1), text);
}

export function listBuiltIn(kind: ItemKind): readonly { readonly id: string }[] {
  const ending = `.${kind}.txt`;
  const paths = Object.keys(loaders).filter((path) => path.endsWith(ending));
  return paths.map((path) => ({ id: path.slice(path.lastIndexOf('/') + 1, -ending.length) }));
}

/** Undefined if there is no such file, or it has not loaded. */
export function loadedText(kind: ItemKind, id: string): string | undefined {
  return texts.get(`${id}.${kind}.txt`);
}

/** Only a teacher's link needs the code that decompresses, so that loads on demand too. */
let linkReader: ((link: string) => Checked<string>) | undefined;

export async function loadLinkReader(): Promise<void> {
  linkReader = await import('../model/file-link.ts').then((module) => module.textInLink);
}

export function linkedText(file: string): Checked<string> {
  invariant(linkReader !== undefined, 'expected that the reader of links has loaded');
  return linkReader(file);
}

/**
 * Loads the built-in file with this id, if there is one, and what reads the address's `file=`.
 */
export function useText(kind: ItemKind, id = '', file?: string): 'ready' | 'loading' | 'failed' {
  const [failed, setFailed] = useState<string | null>(null);
  const [, render] = useReducer((count: number) => count + 1, 0);
  const path = Object.keys(loaders).find((candidate) => candidate.endsWith(`/${id}.${kind}.txt`));
  const missing = loadedText(kind, id) === undefined ? path : undefined;
  const needsReader = file !== undefined && linkReader === undefined;
  useEffect(() => {
    if (missing === undefined && !needsReader) return;
    const load = (): void => {
      const text = missing && loaders[missing]?.().then((loaded) => addText(missing, loaded));
      Promise.all([text, needsReader && loadLinkReader()]).then(render, () => {
        setFailed(id);
        onRetry(load);
      });
    };
    load();
  }, [missing, needsReader, id]);
  if (missing === undefined && !needsReader) return 'ready';
  return failed === id ? 'failed' : 'loading';
}
