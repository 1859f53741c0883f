/** Saves the code as the file that `grade` takes, or puts other code into the editor. It runs none of it. */

import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { Alert } from '../../../app/widgets/alert.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { download, fileName } from '../../../app/widgets/download.ts';
import { DropDown } from '../../../app/widgets/drop-down.tsx';
import { useFileDrop } from '../../../app/widgets/use-window-event.ts';
import { refuse } from '../../../core/scenario/problem.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import { isStageFile } from '../../course/path/model/stage-file.ts';
import { KeptWhere } from '../../course/path/ui/kept-where.tsx';
import { PickFile, readPicked } from '../../course/path/ui/pick-file.tsx';
import { replaceCode, useDrafts } from './drafts.ts';
import { EarlierDrafts } from './earlier-drafts.tsx';
import { type OpenedStage, openStageFile } from './stages.ts';
import '../../../app/widgets/controls.css';

const FACE = (
  <>
    File <ChevronDown size={14} aria-hidden="true" />
  </>
);

export function FileMenu({ opened, code }: { readonly opened: OpenedStage; readonly code: string }) {
  const { stage, draftKey, start } = opened;
  const draft = useDrafts((drafts) => drafts[draftKey]);
  const passed = draft?.passed;
  const [isOpen, setOpen] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const replace = (text: string) => {
    replaceCode(draftKey, text);
    setOpen(false);
    setProblem(null);
  };
  const report = (sentence: string) => {
    setProblem(sentence);
    setOpen(true);
  };
  const open = (text: string) => {
    if (!isStageFile('', text)) return replace(text);
    const mistake = openStageFile(text);
    if (mistake !== null) report(wholeSentence(mistake.problem));
  };
  const take = async ({ files, items }: DataTransfer) => {
    const [first, ...others] = files;
    const isOneFile =
      first !== undefined && others.length === 0 && !items[0]?.webkitGetAsEntry()?.isDirectory;
    const read = isOneFile ? await readPicked(first) : refuse('Drop one file at a time.');
    if (read.ok) open(read.value);
    else report(read.problem);
  };
  // On this screen, a drop is not for the rest of the page.
  useFileDrop(take, { capture: true });
  const offer = (label: string, text: string) =>
    text !== code && (
      <Button key={label} look="quiet" onClick={() => replace(text)}>
        {label}
      </Button>
    );
  return (
    <DropDown
      button={{ label: 'File', face: FACE }}
      look="quiet"
      label="File"
      className="workshop-menu"
      open={isOpen}
      onOpenChange={setOpen}
    >
      <Button look="quiet" onClick={() => download(`${fileName('stage', stage.id)}.ts`, code, 'text/plain')}>
        Save as a file to submit
      </Button>
      <PickFile label="Open a file" look="quiet" accept=".ts,.js,.txt" onText={open} />
      <Alert text={problem} />
      {offer('Back to the starting code', start)}
      {passed && offer('Back to the code that passed', passed)}
      <EarlierDrafts opened={opened} code={code} onRestore={() => setOpen(false)} />
      <p className="hint">
        <KeptWhere what="Your code" isMade={draft !== undefined} /> Typed code that you attack or replace is
        listed here.
      </p>
    </DropDown>
  );
}
