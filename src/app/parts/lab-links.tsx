/** The links from the verdicts of a run to the labs. */
import { labUis } from '../routes/labs.ts';

export function VerdictLinks(run: { readonly protocol: string; readonly bugs: readonly string[] }) {
  const offered = [...labUis.values()].flatMap((ui) => ui.besideVerdicts?.(run) ?? []);
  return offered.map(({ text, hash }) => (
    <p key={hash}>
      <a className="button" href={hash}>
        {text}
      </a>
    </p>
  ));
}
