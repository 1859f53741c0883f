/** CodeMirror as a component: the code, the lines that are marked in it, and the line to scroll to. */

import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  insertBracket,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { Annotation, EditorState, Prec } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useSize } from '../../../../app/widgets/use-size.ts';
import { findChange } from '../../../course/path/model/text-change.ts';
import { completeApi } from './completion.ts';
import { type MarkedLine, markedLines, setMarks } from './marks.ts';
import './editor.css';

interface CodeEditorProps {
  readonly label: string;
  readonly describedBy?: string;
  readonly code: string;
  readonly marks: readonly MarkedLine[];
  readonly scrollTo: number | null;
  /** The editor scrolls whenever this changes. */
  readonly scrollKey: unknown;
  /** Is told the line to which the cursor was moved, or null after an edit. */
  readonly onCursor?: (line: number | null) => void;
  /** Without it, the code can only be read. */
  readonly onChange?: (code: string) => void;
  readonly onRun?: () => void;
}

const fromProps = Annotation.define<true>();
/** After Escape, Tab leaves the editor for this long, or until another key is pressed. */
const ESCAPE_MS = 60_000;

const EDITING = [
  Prec.highest(keymap.of([{ key: 'Escape', run: releaseTab }])),
  lineNumbers({ domEventHandlers: { click: selectLine } }),
  EditorView.lineWrapping,
  history(),
  typescriptLanguage,
  syntaxHighlighting(classHighlighter),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ override: [completeApi, localCompletionSource], icons: false }),
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    indentWithTab,
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
  EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
  markedLines,
];

export function CodeEditor(props: CodeEditorProps) {
  const { label, describedBy = '', code, marks, scrollTo, scrollKey, onChange, onCursor, onRun } = props;
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const report = useEffectEvent((text: string) => onChange?.(text));
  const reportCursor = useEffectEvent((line: number | null) => onCursor?.(line));
  const run = useEffectEvent(() => {
    onRun?.();
    return true;
  });
  const createView = useEffectEvent((parent: Element) => {
    const extensions = [
      keymap.of([{ key: 'Mod-Enter', run: () => run() }]),
      EDITING,
      EditorState.readOnly.of(onChange === undefined),
      EditorView.contentAttributes.of({
        'aria-label': label,
        'aria-describedby': describedBy,
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged, selectionSet, transactions, state }) => {
        if (docChanged) reportCursor(null);
        else if (selectionSet) reportCursor(state.doc.lineAt(state.selection.main.head).number);
        if (docChanged && !transactions[0]?.annotation(fromProps)) report(state.doc.toString());
      }),
    ];
    return new EditorView({ parent, doc: code, extensions });
  });
  useEffect(() => {
    const created = host.current && createView(host.current);
    setView(created);
    return () => created?.destroy();
  }, []);
  useEffect(() => {
    if (view === null || view.state.doc.toString() === code) return;
    const changes = findChange(view.state.doc.toString(), code);
    view.dispatch({ changes, annotations: fromProps.of(true) });
  }, [view, code]);
  useEffect(() => view?.dispatch({ effects: setMarks.of(marks) }), [view, marks]);
  const scroll = useEffectEvent(() => view && scrollTo !== null && revealLine(view, scrollTo));
  // A phone hides the editor behind its other views.
  const isShown = Boolean(useSize(host)?.height);
  useEffect(() => {
    if (view && scrollKey && isShown) scroll();
  }, [view, scrollKey, isShown]);
  return <div className="code-editor" ref={host} />;
}

/** Chromium would keep the selection's colour in a style attribute, which the page's policy forbids. */
function typeOverSelection({ inputType, data }: InputEvent, view: EditorView): boolean {
  const { state } = view;
  if (inputType !== 'insertText' || !data || state.selection.main.empty || state.readOnly) return false;
  const typed = { userEvent: 'input.type', scrollIntoView: true };
  view.dispatch(insertBracket(state, data) ?? state.update(state.replaceSelection(data), typed));
  return true;
}

function releaseTab(view: EditorView): boolean {
  view.setTabFocusMode(ESCAPE_MS);
  return false;
}

function selectLine(view: EditorView, { from }: { readonly from: number }): boolean {
  view.dispatch({ selection: { anchor: from } });
  return true;
}

/** Only the editor scrolls. It keeps the line in its upper half, below the lines that led to it. */
function revealLine(view: EditorView, line: number): void {
  // CodeMirror first makes up for the height of new marks, which would shift an earlier scroll.
  requestAnimationFrame(() => {
    const { top } = view.lineBlockAt(lineStart(view.state, line));
    const { scrollTop, clientHeight } = view.scrollDOM;
    if (top < scrollTop + clientHeight / 8 || top > scrollTop + clientHeight / 2)
      view.scrollDOM.scrollTo({ top: top - clientHeight / 4 });
  });
}

function lineStart({ doc }: EditorState, line: number): number {
  return doc.line(Math.max(1, Math.min(line, doc.lines))).from;
}
