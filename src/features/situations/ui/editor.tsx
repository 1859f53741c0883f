/** The card in which the user sets up a situation in the table. */

import { BookOpen, ChevronsRight, Eraser, TextCursorInput } from 'lucide-react';
import { type ClipboardEvent, type ReactNode, useMemo } from 'react';
import { NOWHERE } from '../../../app/routes/place.ts';
import { encodeSessionHash } from '../../../app/routes/session-link.ts';
import { useEngine } from '../../../app/store/hooks/use-store.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { useResolved } from '../../../app/widgets/use-resolved.ts';
import { writeSituationHash } from '../model/link.ts';
import type { Situation, SituationRun } from '../model/situation.ts';
import type { LoadedForm } from '../service.ts';
import { situationCalls } from './calls.ts';
import { replaceDraft, useKeptTexts } from './drafts.ts';
import { clear, fitsIntoCells } from './edits.ts';
import { previewText } from './files.ts';
import { ListMenu } from './list-menu.tsx';
import { takeFocus } from './text-editor.tsx';

interface EditorProps extends LoadedForm {
  readonly situation: Situation;
  /** The run that ends in the situation, if one is known. */
  readonly run: SituationRun | undefined;
  /** True if it takes the place of the text, whose buttons are then gone. */
  readonly takesFocus: boolean;
  readonly onOpen: (situation: Situation) => void;
  /** The table. */
  readonly children: ReactNode;
}

export function Editor(props: EditorProps): ReactNode {
  const { form, examples, situation, run, takesFocus, onOpen, children } = props;
  const engine = useEngine();
  const address = writeSituationHash(situation);
  const ownText = useKeptTexts().find((kept) => kept.address === address);
  const openText = async (): Promise<void> =>
    replaceDraft(
      ownText ?? { text: await situationCalls(engine).printSituation(situation), address, isPrinted: true },
    );
  const onPaste = (paste: ClipboardEvent): void => {
    const text = paste.clipboardData.getData('text');
    const line = paste.target instanceof Element ? paste.target.closest('tr') : null;
    if (text.trim() === '' || (line !== null && fitsIntoCells(form, text))) return;
    paste.preventDefault();
    void previewText(engine, { text, address, row: line?.sectionRowIndex }, situation);
  };
  return (
    <section
      ref={takesFocus ? takeFocus : undefined}
      className="situation-editor surface box"
      aria-label={form.title}
      tabIndex={-1}
      onPaste={onPaste}
    >
      <h2>{form.title}</h2>
      <p>Describe a moment of a run, and find out whether it can happen and what can follow from it.</p>
      <p className="muted situation-help">{form.help}</p>
      {children}
      <details className="situation-assumptions">
        <summary>Notation and assumptions</summary>
        <ul className="bullets">
          {[form.notation ?? [], form.assumptions].flat().map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </details>
      <footer className="flex-row">
        <ListMenu
          label="Examples"
          look="quiet"
          items={form.examples.map(({ title }) => title)}
          onChoose={(index) => onOpen(examples[index] ?? situation)}
        >
          <BookOpen size={16} /> Examples
        </ListMenu>
        <Button look="quiet" onClick={() => void openText()}>
          <TextCursorInput size={16} /> Paste or edit text
        </Button>
        <Button look="quiet" onClick={() => onOpen(clear(form, situation))}>
          <Eraser size={16} /> Clear
        </Button>
        <Continue run={run} />
      </footer>
    </section>
  );
}

/** Opens the end of the run in the ordinary sandbox. */
function Continue({ run }: Pick<EditorProps, 'run'>): ReactNode {
  const encoded = useMemo(async () => {
    if (run === undefined) return null;
    const place = { ...NOWHERE, at: run.to };
    return { run, hash: await encodeSessionHash({ session: run.session, catalogue: [], place }) };
  }, [run]);
  const link = useResolved(encoded, null);
  const hash = link?.run === run ? link?.hash : null;
  const face = (
    <>
      Continue from here <ChevronsRight size={18} />
    </>
  );
  return hash ? (
    <a className="button primary large" href={hash}>
      {face}
    </a>
  ) : (
    <Button look="primary large" disabled>
      {face}
    </Button>
  );
}
