/** Marks lines of the editor, and writes their results behind them. */
import { type EditorState, type Range, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view';

export interface LineResult {
  readonly text: string;
  /** It is a condition that held. */
  readonly isTrue: boolean;
}

export interface MarkedLine {
  readonly line: number;
  /** `fatal` is a known cause, and `symptom` is only where a failure showed. */
  readonly look: 'fatal' | 'symptom' | 'pointed';
  readonly results?: readonly LineResult[];
}

export const setMarks = StateEffect.define<readonly MarkedLine[]>();

/** Marks move with their text until the next ones are set. */
export const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(old, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value;
    return marks ? Decoration.set(decorate(marks, newDoc), true) : old.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function decorate(marks: readonly MarkedLine[], doc: EditorState['doc']): Range<Decoration>[] {
  return marks.flatMap(({ line, look, results = [] }) => {
    if (line < 1 || line > doc.lines) return [];
    const { from, to } = doc.line(line);
    const widgets = results.map((result, at) =>
      Decoration.widget({ widget: new ResultWidget(result), side: at + 1 }),
    );
    return [
      Decoration.line({ class: `is-${look}` }).range(from),
      ...widgets.map((widget) => widget.range(to)),
    ];
  });
}

class ResultWidget extends WidgetType {
  private readonly result: LineResult;

  constructor(result: LineResult) {
    super();
    this.result = result;
  }

  override eq({ result }: ResultWidget): boolean {
    return result.text === this.result.text;
  }

  override ignoreEvent(): boolean {
    return false;
  }

  /** A screen reader finds the results in the tab Step, so that the code reads as it is written. */
  toDOM(): HTMLElement {
    const element = document.createElement('span');
    element.dataset.true = String(this.result.isTrue);
    return Object.assign(element, {
      className: 'code-result',
      textContent: this.result.text,
      ariaHidden: 'true',
    });
  }
}
