/** Takes the files and folders that are dropped on a screen. */

import { useFileDrop } from '../../../../app/widgets/use-window-event.ts';
import { limits } from '../model/limits.ts';

export interface DroppedFile {
  /** With the folders that were dropped. */
  readonly path: string;
  /** Null for a folder that lies too deep. */
  readonly file: Blob | null;
}

/** On this screen, a drop is not for the rest of the page. */
export function useDrop(add: (files: Promise<readonly DroppedFile[]>) => void): boolean {
  return useFileDrop((data) => add(readDrop(data)), { capture: true });
}

/** The files of a drop, with those in its folders. A browser gives them only during the event. */
async function readDrop({ items }: DataTransfer): Promise<readonly DroppedFile[]> {
  const dropped = [...items].map((item) => [item.webkitGetAsEntry(), item.getAsFile()] as const);
  const given: DroppedFile[] = [];
  for (const [entry, file] of dropped) {
    if (entry?.isDirectory) await collectFolder(entry, given, 0);
    else if (file !== null) given.push({ path: file.name, file });
  }
  return given;
}

async function collectFolder(entry: FileSystemEntry, given: DroppedFile[], depth: number): Promise<void> {
  if (given.length > limits.items) return;
  // The casts hold because an entry is a file or a folder.
  if (entry.isFile) {
    const file = await new Promise<File>((done, fail) => (entry as FileSystemFileEntry).file(done, fail));
    given.push({ path: entry.fullPath.slice(1), file });
    return;
  }
  if (depth > limits.folderDepth) return void given.push({ path: entry.fullPath.slice(1), file: null });
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const next = () => new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
  for (let some = await next(); some.length > 0 && given.length <= limits.items; some = await next())
    for (const child of some) await collectFolder(child, given, depth + 1);
}
