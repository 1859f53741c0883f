/** The choices at the playhead: their options, and the option that each receiver has at present. */
import { type Choice, type ChosenVersion, isSameStatement } from '../../core/kernel/choice.ts';
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { LieEdits } from '../../core/kernel/lie.ts';
import type { LiarChoice, OptionId } from '../frames/liar-choice.ts';
import type { PageRun } from '../run/page-run.ts';
import { listCommandsBefore } from './control.ts';
import { findOptions, type Option, type Options } from './options.ts';
import { rehearse } from './rehearse.ts';
import { listSpokenAt, type Spoken } from './statements.ts';
import { optionLabels } from './text/options.ts';
import { findValue } from './values.ts';

export interface OpenChoice extends Omit<Options, 'receivers'>, Pick<LiarChoice, 'receivers' | 'edits'> {
  readonly spoken: Spoken;
}

/** The options are costly to find, and the move, the frame and the answer all ask for the same ones. */
const lastFound = new WeakMap<PageRun, { readonly cursor: number; readonly open: readonly OpenChoice[] }>();

export function listOpenChoices(run: PageRun, cursor: number): readonly OpenChoice[] {
  const known = lastFound.get(run);
  if (known?.cursor === cursor) return known.open;
  const open = findOpenChoices(run, cursor);
  if (open.length > 0) lastFound.set(run, { cursor, open });
  return open;
}

/** A statement that only goes to other liars needs no choice. */
function findOpenChoices(run: PageRun, cursor: number): readonly OpenChoice[] {
  const statements = listSpokenAt(run, cursor);
  if (statements.length === 0) return [];
  const { replicas } = run.recording.pictureAt(cursor);
  const honest = [...replicas.keys()].filter((id) => replicas[id]?.behaviour === 'honest');
  return statements
    .map((spoken) => describeChoice(run, cursor, spoken, honest))
    .filter(({ receivers }) => receivers.length > 0);
}

/** The first option whose message the liar's lie makes by itself. */
export function findUnedited(options: readonly Option[]): Option | undefined {
  return options.find(({ version }) => version !== undefined && version.edits === undefined);
}

/** The option that sends the user's edits of a version. */
export function createEditedOption(base: Option['version'], edits: LieEdits): Option {
  const version = { copyOf: base?.copyOf ?? base?.side ?? 'a', edits: { ...base?.edits, ...edits } };
  return { id: 'edited', value: null, label: optionLabels.edited, version };
}

function describeChoice(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  honest: readonly ReplicaId[],
): OpenChoice {
  const found = findOptions(run, cursor, spoken, honest);
  const { kind, receivers, options } = found;
  const chosen = findChosen(run, spoken);
  if (chosen === undefined) {
    const told = rehearse(run, cursor, spoken, receivers, null);
    const hears = (replica: ReplicaId): OptionId => {
      const message = told.get(replica)?.message;
      if (kind === 'block') return told.get(replica)?.at === spoken.event.at ? 'a' : 'b';
      if (message === undefined) return 'silence';
      const value = findValue(run, message);
      return (options.find((option) => option.version && option.value === value) ?? options[0])?.id ?? 'a';
    };
    return {
      ...found,
      spoken,
      receivers: receivers.map((replica) => ({ replica, hears: hears(replica) })),
    };
  }
  const optionFor = ({ to: _to, ...version }: ChosenVersion): OptionId =>
    options.find((option) => option.version && isSameData(option.version, version))?.id ?? 'edited';
  const selected = receivers.map((replica) => {
    const version = chosen.versions.find(({ to }) => to.includes(replica));
    return { replica, hears: version === undefined ? 'silence' : optionFor(version) };
  });
  const edited = chosen.versions.find((version) => optionFor(version) === 'edited');
  const edits = edited?.edits;
  if (edits === undefined) return { ...found, spoken, receivers: selected };
  const withEdited = options.toSpliced(-1, 0, createEditedOption(edited, edits));
  return { ...found, spoken, options: withEdited, receivers: selected, edits };
}

/** What has been chosen for this statement in its instant. */
export function findChosen(run: PageRun, { liar, about, event }: Spoken): Choice | undefined {
  return listCommandsBefore(run, event.index)
    .flatMap(({ command }) => (command.do === 'choose' && command.replica === liar ? command : []))
    .findLast((choice) => choice.at === event.at && isSameStatement(choice, about));
}
