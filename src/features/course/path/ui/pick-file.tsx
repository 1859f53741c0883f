/** A button that reads a lesson, a challenge, a course or a protocol from the disk. */

import { useState } from 'react';
import { readUserText } from '../../../../app/controls/files/file-kind.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { FileButton } from '../../../../app/widgets/fields/file-button.tsx';
import { type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { limits } from '../../script/model/limits.ts';

interface PickFileProps {
  readonly label: string;
  readonly look?: string;
  readonly accept?: string;
  readonly onText: (text: string) => void;
}

export function PickFile({ label, look = '', accept = '.txt', onText }: PickFileProps) {
  const [problem, setProblem] = useState<string | null>(null);
  const take = async (file: File) => {
    const read = await readPicked(file);
    setProblem(read.ok ? null : read.problem);
    if (read.ok) onText(read.value);
  };
  return (
    <>
      <FileButton label={label} look={look} accept={accept} onPick={take} />
      <Alert text={problem} />
    </>
  );
}

/** The problem is a whole sentence. */
export async function readPicked(file: File): Promise<Checked<string>> {
  const read = await readUserText(file);
  if (read.kind === 'problem') return refuse(read.text);
  return read.text.length > limits.fileCharacters
    ? refuse(`${file.name} has more than ${groupDigits(limits.fileCharacters)} characters.`)
    : { ok: true, value: read.text };
}
