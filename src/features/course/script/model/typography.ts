/** Undoes what word processors and input methods do to a claim, a value, an act or JSON. */

const PLAIN: Readonly<Record<string, string>> = {
  '–': '-',
  '−': '-',
  '×': '*',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
};

/** A text in quotes, or one sign. French puts spaces inside its quotes. */
const TYPESET =
  /("(?:[^"\\]|\\.)*")|(?:« |[“”„«»「＂])([^"“”«»」＂]{0,1000}?)(?: »|["“”«»」＂])|[–−×≤≥≠]|， ?/g;

/** What stands between quotes stays as it is. */
export function normaliseTypography(text: string): string {
  return text.replace(TYPESET, (sign, straight?: string, curly?: string) => {
    if (curly !== undefined) return `"${curly}"`;
    return straight ?? PLAIN[sign] ?? ', ';
  });
}
