/** Recognises a stage of the workshop without loading its parser. No other file has a `headline:`. */

export function isStageFile(name: string, text: string): boolean {
  return /^headline ?[:：]/im.test(text) || /\.stage\b.*\.txt$/i.test(name);
}
