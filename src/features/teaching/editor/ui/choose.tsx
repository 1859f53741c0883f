/** A button with a list below it. A long list can be searched. */
import { ChevronDown } from 'lucide-react';
import { Fragment, useState } from 'react';
import { DropDown } from '../../../../app/widgets/drop-down.tsx';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import type { ItemKind } from '../../../course/path/model/custom-file.ts';
import type { CourseFile } from '../../../course/path/model/path.ts';
import { path } from '../../../course/path/ui/built-in.ts';
import './list.css';

export interface Choice {
  readonly group?: string;
  readonly label: string;
  readonly says: string;
  readonly act: () => void;
}

interface ChooseProps {
  readonly label: string;
  readonly choices: readonly Choice[];
}

const SHORT = 10;

export function Choose({ label, choices }: ChooseProps) {
  const [open, setOpen] = useState(false);
  const [sought, seek] = useState('');
  const words = sought.toLowerCase().split(' ');
  const found = choices.filter((choice) =>
    words.every((word) =>
      `${choice.group ?? ''} ${choice.label} ${choice.says}`.toLowerCase().includes(word),
    ),
  );
  const show = (isOpen: boolean) => {
    setOpen(isOpen);
    seek('');
  };
  const face = (
    <>
      {label} <ChevronDown size={14} />
    </>
  );
  return (
    <DropDown
      button={{ label, face }}
      {...{ label, open }}
      look=""
      className="write-list"
      align="start"
      onOpenChange={show}
    >
      {choices.length > SHORT && (
        <input
          className="input"
          type="search"
          aria-label="Search the list"
          placeholder="Search"
          value={sought}
          onChange={({ target }) => seek(target.value)}
        />
      )}
      {found.map((choice, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two drafts can have one title.
        <Fragment key={at}>
          {choice.group !== found[at - 1]?.group && <h2 className="hint">{choice.group}</h2>}
          <button
            type="button"
            className="bare"
            onClick={() => {
              show(false);
              choice.act();
            }}
          >
            <strong>{choice.label}</strong> <span className="muted">{choice.says}</span>
          </button>
        </Fragment>
      ))}
      {found.length === 0 && <p className="hint">Nothing matches your search.</p>}
    </DropDown>
  );
}

export function builtInChoices(take: (kind: ItemKind, file: CourseFile) => void): readonly Choice[] {
  return [
    ...path.map((outline) => ({
      ...outline,
      group: 'Lessons',
      label: outline.title,
      act: () => take('lesson', outline),
    })),
    ...challenges.map((challenge) => ({
      ...challenge,
      group: 'Challenges',
      label: challenge.title,
      act: () => take('challenge', challenge),
    })),
  ];
}
