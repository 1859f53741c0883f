/** A button that lets the visitor choose files. */
import { type ComponentProps, useRef } from 'react';
import { Button } from '../button.tsx';

interface FileButtonProps extends Pick<ComponentProps<'input'>, 'accept' | 'multiple' | 'aria-label'> {
  readonly label: string;
  readonly look?: string;
  readonly onPick: (first: File, ...others: File[]) => unknown;
}

export function FileButton({ label, look = '', onPick, ...input }: FileButtonProps) {
  const picker = useRef<HTMLInputElement>(null);
  const pick = (field: HTMLInputElement): void => {
    const [first, ...others] = field.files ?? [];
    if (first !== undefined) onPick(first, ...others);
    // Otherwise the same file could not be chosen again.
    field.value = '';
  };
  return (
    <>
      <Button look={look} onClick={() => picker.current?.click()}>
        {label}
      </Button>
      <input ref={picker} type="file" hidden {...input} onChange={({ target }) => pick(target)} />
    </>
  );
}
