/** CodeMirror as a component: the code, the lines that are marked in it, and the line to scroll to. */

import {
  acceptCompletion,
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  closeBracketsKeymap,
  insertBracket,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { localCompletionSource, typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { Annotation, Compartment, EditorState } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { apiReference } from '../../model/api-reference.ts';
import './editor.css';

export interface MarkedLine {
  readonly line: number;
  readonly look: 'fatal' | 'pointed';
}

interface CodeEditorProps {
  readonly label: string;
  readonly code: string;
  readonly marks: readonly MarkedLine[];
  readonly scrollTo: number | null;
  /** Without it, the code can only be read. */
  readonly onChange?: (code: string) => void;
  readonly onRun?: () => void;
}

const fromProps = Annotation.define<true>();
const markedLines = new Compartment();

/** Tab does not indent, so it leaves the editor as it leaves any field. */
const EDITING = [
  lineNumbers(),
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
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
  EditorView.domEventHandlers({ beforeinput: typeOverSelection }),
  markedLines.of([]),
];

export function CodeEditor({ label, code, marks, scrollTo, onChange, onRun }: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView | null>(null);
  const report = useEffectEvent((text: string) => onChange?.(text));
  const run = useEffectEvent(() => {
    onRun?.();
    return true;
  });
  const createView = useEffectEvent((parent: Element) => {
    const extensions = [
      keymap.of([{ key: 'Mod-Enter', run: () => run() }]),
      EDITING,
      EditorState.readOnly.of(onChange === undefined),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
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
    const changes = { from: 0, to: view.state.doc.length, insert: code };
    view.dispatch({ changes, annotations: fromProps.of(true) });
  }, [view, code]);
  useEffect(() => view?.dispatch({ effects: markedLines.reconfigure(decorate(marks)) }), [view, marks]);
  useEffect(() => {
    // Only the editor scrolls. On a phone, the page stays at the diagram.
    view?.requestMeasure({
      read: () => (scrollTo === null ? null : view.lineBlockAt(lineStart(view.state, scrollTo)).top),
      write: (top) => top !== null && view.scrollDOM.scrollTo({ top: top - view.dom.clientHeight / 2 }),
    });
  }, [view, scrollTo]);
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

function decorate(marks: readonly MarkedLine[]) {
  return EditorView.decorations.compute(['doc'], (state) => {
    const toRange = ({ line, look }: MarkedLine) =>
      Decoration.line({ class: `is-${look}` }).range(lineStart(state, line));
    return Decoration.set(marks.map(toRange), true);
  });
}

function lineStart({ doc }: EditorState, line: number): number {
  return doc.line(Math.max(1, Math.min(line, doc.lines))).from;
}

/** Completes the names of the API, and the types of messages that the code declares. */
export function completeApi(context: CompletionContext): CompletionResult | null {
  const { from, text: word } = context.matchBefore(/\w*/) ?? { from: context.pos, text: '' };
  const code = context.state.doc.toString();
  const before = code.slice(context.state.doc.lineAt(from).from, from);
  const offer = (options: readonly Completion[]) => ({ from, options, validFor: /^\w*$/ });
  if (before.includes('//')) return null;
  if (/\bme\.$/.test(before)) return offer(membersOf('me'));
  if (/[([]['"]$/.test(before)) {
    const types = new Set(code.match(/\b[A-Z][A-Z_]+(?=\s*:)/g));
    return offer([...types].map((label) => ({ label })));
  }
  if (/\b(msg|message)\.$/.test(before)) return offer(membersOf('message'));
  if (before.endsWith('.') || (word === '' && !context.explicit)) return null;
  return offer(membersOf(/^ {1,2}$/.test(before) ? 'protocol' : 'kit'));
}

function membersOf(owner: (typeof apiReference)[number]['owner']): readonly Completion[] {
  return apiReference
    .filter((entry) => entry.owner === owner)
    .map(({ name, signature, text }) => ({ label: name, info: `${signature}\n${text.replaceAll('`', '')}` }));
}
