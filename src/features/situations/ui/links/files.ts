/** A situation that is picked or dropped is shown. */
import type { FileLinks } from '../../../../app/shell/bar/open-files.ts';
import { openSituationFile } from '../files.ts';

export const links: FileLinks = { open: ({ engine }, file, tell) => openSituationFile(engine, file, tell) };
