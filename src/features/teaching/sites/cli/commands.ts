/** Declares `scorm` and `zip`. */
import type { Flag } from '../../../../cli/arguments.ts';
import type { Command } from '../../../../cli/command.ts';

const DEFAULT_ZIP = 'quorumscope.zip';
const outFlag: Flag = { value: 'FILE', help: 'The zip file to write.' };

export const scorm: Command = {
  name: 'scorm',
  positional: 'FILE',
  summary: 'Write a SCORM 1.2 package for a course site.',
  help:
    'FILE is the file of a lesson, a challenge, a course or personal homework. It can also be the id of a ' +
    'built-in lesson, challenge or round, a unit such as unit-quorums, or "all". A round or personal ' +
    "homework gets a new key, and the teacher's link with that key is printed. To keep an earlier key, " +
    'give its link as FILE.',
  example: 'scorm unit-quorums',
  exitCodes: { 0: 'The package was written.' },
  flags: { '--out': { ...outFlag, default: 'NAME-scorm.zip, named after the input' } },
  run: async (cli, given) => (await import('./packages.ts')).writeScorm(cli, given),
};

export const zip: Command = {
  name: 'zip',
  summary: 'Write the whole page as a zip file.',
  help: 'Unpack it on a web server, for example in a network without access to the internet.',
  example: 'zip --out site.zip',
  exitCodes: { 0: 'The zip file was written.' },
  flags: { '--out': { ...outFlag, default: DEFAULT_ZIP } },
  skipsPreload: true,
  run: async (cli, given) =>
    (await import('./packages.ts')).writePageZip(cli, given.value('--out') ?? DEFAULT_ZIP),
};
