/** Some course sites add a table to their download that lists the submissions. It is no student's work. */
import { ignoredAt, NO_HAND_IN, type Submission } from './submission.ts';

const TABLE = /\.([ct]sv|xlsx?)$/i;

/** Ignores each table without links that lies outside the students' folders. */
export function ignoreOverviews(all: readonly Submission[]): readonly Submission[] {
  const work = all.filter(({ file, code }) => file.ok || code !== undefined);
  const sharedFolders = new Set(work.flatMap(listSharedFolders));
  return all.map((item) => {
    const { source, sender, file } = item;
    const isTable = !file.ok && file.problem === NO_HAND_IN && TABLE.test(source);
    const isOutside =
      sender.label === undefined && sharedFolders.has(splitPath(source).slice(0, -1).join('/'));
    return isTable && isOutside ? ignoredAt(source, 'a table without links') : item;
  });
}

/**
 * The folders of the download above a submission's own. If a site names the sender in the name of the file,
 * the file has no folder of its own. What lies beside the download is not part of it.
 */
function listSharedFolders({ source, sender }: Submission): readonly string[] {
  const parts = splitPath(source);
  const folders = parts.slice(0, sender.site === undefined ? -2 : -1);
  const outerZip = parts.findIndex((part) => /\.zip$/i.test(part));
  return folders.map((_, at) => folders.slice(0, at + 1).join('/')).slice(Math.max(0, outerZip));
}

function splitPath(path: string): readonly string[] {
  return path.split(/[/\\]/);
}
