/** The page in the editor's frame. It keeps its progress apart, and tells the editor of a solution. */

export interface Solved {
  readonly turns: readonly string[];
  readonly score: Readonly<Record<'liars' | 'moves', number>>;
}

/** The name of the frame, and of the event. */
export const PREVIEW = 'quorumscope-preview';

export function isPreview(): boolean {
  return globalThis.window?.name === PREVIEW;
}

export function notifyEditor(detail: Solved): void {
  if (isPreview()) window.frameElement?.dispatchEvent(new CustomEvent(PREVIEW, { detail, bubbles: true }));
}
