/** The kinds of files that teachers and students save. */
import { type FileKind, hasJsonKey } from '../../../../cli/file-kinds.ts';
import { kindOfText } from '../../../course/path/model/custom-file.ts';
import { isStageFile } from '../../../course/path/model/stage-file.ts';
import { isHomeworkText } from '../../banks/model/homework.ts';

export const courseFile: FileKind = {
  name: 'a lesson, a challenge or a course',
  use: 'the command "play" plays',
  matches: (text) => kindOfText(text) !== null,
};

export const homeworkFile: FileKind = {
  name: 'personal homework',
  use: 'opens on the page under Teach, Assign',
  matches: isHomeworkText,
};

export const fileKinds: readonly FileKind[] = [
  { name: 'a deck', use: 'opens if you drop it on the page', matches: (text) => hasJsonKey(text, 'deck') },
  {
    name: 'a student’s progress',
    use: 'you can import on the page under Learn',
    matches: (text) => hasJsonKey(text, 'progress'),
  },
  { name: 'a submission', use: 'the command "grade" grades', matches: (text) => hasJsonKey(text, 'handIn') },
  courseFile,
  homeworkFile,
  {
    name: 'a stage of the workshop',
    use: 'opens if you drop it on the page',
    matches: (text) => isStageFile('', text),
  },
];
