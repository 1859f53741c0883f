/**
 * The text area. A copy of its text lies behind it with the same line breaks, and shows the numbers of the
 * lines, the keys, and the lines that have a finding.
 */
import { memo, type RefObject } from 'react';
import { limits } from '../../../course/script/model/limits.ts';
import { useSharedText } from '../../../deck/ui/use-shared-text.ts';
import type { Edit, Writing } from '../model/edits.ts';
import { linePrefix, parseLanguage } from '../model/places.ts';
import type { ReviewFinding } from '../model/review.ts';

interface TextPaneProps {
  readonly area: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
  readonly findings: readonly ReviewFinding[];
  readonly onWrite: (writing: Writing) => void;
}

export function TextPane({ area, text, findings, onWrite }: TextPaneProps) {
  const tell = ({ currentTarget }: { readonly currentTarget: HTMLTextAreaElement }) =>
    onWrite(readTextArea(currentTarget));
  useSharedText(area, text);
  return (
    <div className="write-text" translate="no" lang={parseLanguage(text)}>
      <div aria-hidden="true">
        {text.split('\n').map((line, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is known by its number.
          <Line key={at} text={line} isMarked={findings.some((finding) => finding.line === at + 1)} />
        ))}
      </div>
      <textarea
        ref={area}
        aria-labelledby="write-label"
        aria-describedby="write-findings"
        spellCheck={false}
        autoCapitalize="off"
        maxLength={limits.fileCharacters}
        onInput={tell}
        onSelect={tell}
      />
      <span id="write-label" lang="en" hidden>
        The file
      </span>
    </div>
  );
}

const Line = memo(({ text, isMarked }: { readonly text: string; readonly isMarked: boolean }) => {
  const key = linePrefix(text);
  const look = /^\s*\/\//.test(text) ? 'is-comment' : /^(#|===)/.test(text) ? 'is-title' : undefined;
  return (
    <div className={look} data-marked={isMarked}>
      <b>{key}</b>
      {text.slice(key.length)}
    </div>
  );
});

export function readTextArea({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): Writing {
  return { text: value, from: selectionStart, to: selectionEnd };
}

/** Types the change, so that the browser's Undo takes it back. */
export function applyTo(area: HTMLTextAreaElement, { from, to, text, select }: Edit): void {
  area.focus({ preventScroll: true });
  area.setSelectionRange(from, to);
  if (!document.execCommand('insertText', false, text)) area.setRangeText(text, from, to, 'end');
  const start = from + (select === undefined ? text.length : text.indexOf(select));
  selectRange(area, start, start + (select?.length ?? 0));
}

export function selectRange(area: HTMLTextAreaElement, from: number, to: number): void {
  area.focus({ preventScroll: true });
  area.setSelectionRange(from, to);
  const line = area.value.slice(0, from).split('\n').length - 1;
  requestAnimationFrame(() =>
    area.previousElementSibling?.children[line]?.scrollIntoView({ block: 'nearest' }),
  );
}
