/** Searches the lie kit for the edits that give a message another value, or hide what it carries. */
import type { Digest } from '../../core/kernel/ids.ts';
import type { LieEdits, LieField, LieValue } from '../../core/kernel/lie.ts';
import type { Message } from '../../core/kernel/message.ts';
import { findValueField } from '../../core/kernel/verdicts/values.ts';
import { hasValue } from '../frames/letters.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Told } from './rehearse.ts';
import type { Spoken } from './statements.ts';

export interface Edited {
  readonly edits: LieEdits;
  readonly message: Message;
}

/**
 * A version with another value that the liar can sign. It prefers a rival of the same slot, and never takes
 * a value that stands for nothing.
 */
export function findOtherValue(run: PageRun, cursor: number, spoken: Spoken, told: Told): Edited | null {
  const { recording, assembly } = run;
  const { summary } = assembly.manifest;
  const { values } = recording.log;
  const own = summary(told.message).digest;
  const contested = values.contestedAt(cursor, assembly.application.readOperation);
  const place = contested.findLast(({ digest }) => digest === own);
  const rivals = contested
    .filter(({ slot, author, digest }) => slot === place?.slot && author === place.author && digest !== own)
    .map(({ digest }) => digest);
  const fields = listFields(run, spoken, told);
  // A proposal must bring its value along, so a digest alone would make no sense there.
  const digests = spoken.style.hue === 'proposal' ? [] : rivals;
  const versions = applyEach(run, spoken, told, listValueEdits(run, told.message, fields, digests));
  const otherValueOf = ({ message }: Edited): Digest | null => {
    const said = summary(message);
    return hasValue(said) && said.digest !== own ? said.digest : null;
  };
  const isRequest = ({ edits }: Edited): boolean => Object.values(edits).flat().some(isRequestName);
  return (
    versions.find((version) => rivals.some((rival) => rival === otherValueOf(version))) ??
    versions.find((version) => otherValueOf(version) !== null && isRequest(version)) ??
    null
  );
}

/** A version of a report that carries no value any more. */
export function findHiding(run: PageRun, spoken: Spoken, told: Told): Edited | null {
  const blanks = listFields(run, spoken, told).flatMap(({ field, edit }): readonly LieEdits[] => {
    if (edit?.kind === 'subset') return [{ [field]: [] }];
    return edit?.kind === 'choice' ? edit.choices.map(({ value }) => ({ [field]: value })) : [];
  });
  const versions = applyEach(run, spoken, told, blanks);
  return versions.find(({ message }) => findCarried(run, message) === null) ?? null;
}

/** The value that a message speaks for, or else the first one in its certificates. */
export function findCarried({ assembly }: PageRun, message: Message): Digest | null {
  const said = assembly.manifest.summary(message);
  const value = hasValue(said) ? said.digest : said.carried?.[0];
  return value === undefined || /^0+$/.test(value) ? null : value;
}

function listFields(run: PageRun, { liar }: Spoken, { message, state }: Told): readonly LieField[] {
  return run.assembly.manifest.lies?.fields(message, state.protocol, run.contextOf(liar)) ?? [];
}

/** A value is written into every field that offers it, such as a request and its digest. */
function listValueEdits(
  { assembly: { manifest } }: PageRun,
  message: Message,
  fields: readonly LieField[],
  digests: readonly Digest[],
): readonly LieEdits[] {
  const inputs = manifest.spec?.values;
  if (inputs) {
    const field = findValueField(
      manifest.grammar?.types.find(({ type }) => type === message.type),
      inputs,
    );
    return field === undefined ? [] : inputs.map((name) => ({ [field]: name }));
  }
  const byName = new Map<unknown, Record<string, LieValue>>();
  for (const { field, edit } of fields) {
    const offered = edit?.kind === 'choice' ? edit.choices : edit?.kind === 'subset' ? edit.members : [];
    for (const { value } of offered)
      if (isRequestName(value))
        byName.set(value, { ...byName.get(value), [field]: edit?.kind === 'subset' ? [value] : value });
  }
  const choices = fields.filter(({ edit }) => edit?.kind === 'choice');
  const byDigest = choices.flatMap(({ field }) => digests.map((digest) => ({ [field]: digest })));
  return [...byName.values(), ...byDigest];
}

function isRequestName(value: unknown): value is string {
  return typeof value === 'string' && /^c\d+\/\d+$/.test(value);
}

function applyEach(run: PageRun, { liar }: Spoken, told: Told, all: readonly LieEdits[]): readonly Edited[] {
  return all.flatMap((edits) => {
    const message = run.assembly.host.rehearseEdits(liar, told.state, told.at, told.message, edits);
    return 'refused' in message ? [] : { edits, message };
  });
}
