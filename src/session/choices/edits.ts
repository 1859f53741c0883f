/** Searches the lie kit for the edits that give a message another value, or hide what it carries. */
import { isSameStatement, statementOf } from '../../core/kernel/choice.ts';
import type { Digest } from '../../core/kernel/ids.ts';
import type { LieEdits, LieField, LieValue } from '../../core/kernel/lie.ts';
import type { Message } from '../../core/kernel/message.ts';
import { findValueField } from '../../core/kernel/verdicts/values.ts';
import { listOffered } from '../lies/draft.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Told } from './rehearse.ts';
import type { Spoken } from './statements.ts';
import { findCarried, findValue } from './values.ts';

/** A field that names an earlier view has this number if there is none. */
const NO_VIEW = -1;

export interface Edited {
  readonly edits: LieEdits;
  readonly message: Message;
}

/**
 * A version with another value that the liar can sign. It prefers a rival of the same slot, then a new
 * payment, and then an old one. An empty block is the last resort.
 * @param coming the value that the lie will tell its other side a little later. It goes before all others.
 */
export function findOtherValue(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  told: Told,
  coming: Digest | null,
): Edited | null {
  const { recording, assembly } = run;
  const own = findValue(run, told.message);
  const contested = recording.log.values.contestedAt(cursor, assembly.application.readOperation);
  const place = contested.findLast(({ digest }) => digest === own);
  const known = contested
    .filter(({ slot, author, digest }) => slot === place?.slot && author === place.author && digest !== own)
    .map(({ digest }) => digest);
  const rivals = coming === null ? known : [coming, ...known];
  const fields = listFields(run, spoken, told);
  // A proposal must bring its value along, so a digest alone would make no sense there.
  const isProposal = spoken.style.hue === 'proposal';
  // What the liar has seen in an earlier view backs only the first value, so the other one cannot cite it.
  const uncited = Object.fromEntries(fields.filter(citesView).map(({ field }) => [field, NO_VIEW]));
  const valueEdits = listValueEdits(run, told.message, fields, isProposal ? [] : rivals);
  const emptied = isProposal ? fields.filter(listsRequests).map(({ field }) => ({ [field]: [] })) : [];
  const findOthers = (all: readonly LieEdits[]): readonly Edited[] =>
    applyEach(run, spoken, told, all).filter(({ message }) => ![own, null].includes(findValue(run, message)));
  const versions = findOthers(valueEdits.map((edits) => ({ ...edits, ...uncited })));
  const payments = versions.filter(({ edits }) => listRequestNames(edits).length > 0);
  const proposed = listProposed(run, spoken);
  const emptyBlocks = findOthers(emptied);
  return (
    [...versions, ...emptyBlocks].find(({ message }) => findValue(run, message) === coming) ??
    versions.find(({ message }) => rivals.some((rival) => rival === findValue(run, message))) ??
    payments.find(({ edits }) => !listRequestNames(edits).some((name) => proposed.has(name))) ??
    payments[0] ??
    emptyBlocks[0] ??
    null
  );
}

/**
 * A version of a report that carries no value any more. It prefers one that honest replicas accept: a report
 * may also name its certificate's view, and must then deny that too.
 */
export function findHiding(run: PageRun, spoken: Spoken, told: Told): Edited | null {
  const fields = listFields(run, spoken, told);
  const blanks = fields.flatMap(({ field, edit }): readonly LieEdits[] => {
    if (edit?.kind === 'subset') return [{ [field]: [] }];
    return edit?.kind === 'choice' ? edit.choices.map(({ value }) => ({ [field]: value })) : [];
  });
  const lowered = fields.flatMap(({ field, edit }): readonly LieEdits[] =>
    edit?.kind === 'number' ? [{ [field]: edit.least }] : [],
  );
  const denials = blanks.flatMap((blank) => lowered.map((number) => ({ ...blank, ...number })));
  const versions = applyEach(run, spoken, told, [...blanks, ...denials]).filter(
    ({ message }) =>
      findCarried(run, message) === null &&
      isSameStatement(statementOf(run.assembly.manifest.summary(message)), spoken.about),
  );
  const usual = listRefusals(run, spoken, told.message);
  const isAccepted = ({ message }: Edited): boolean =>
    listRefusals(run, spoken, message).every((why) => usual.includes(why));
  return versions.find(isAccepted) ?? versions[0] ?? null;
}

/** Why an honest replica that is up would refuse this message if it arrived now. */
function listRefusals(run: PageRun, { liar, event }: Spoken, message: Message): readonly string[] {
  const { host, plan } = run.assembly;
  for (let id = 0; id < plan.replicas; id++) {
    const state = run.recording.stateAt(id, event.index);
    if (!state || state.behaviour) continue;
    const { effects } = host.rehearse(id, state, event.at, { kind: 'message', from: liar, message });
    return effects.flatMap((effect) => (effect.kind === 'refuse' ? effect.why : []));
  }
  return [];
}

function citesView({ edit, value }: LieField): boolean {
  return edit?.kind === 'number' && edit.least === NO_VIEW && value !== NO_VIEW;
}

function listsRequests({ edit }: LieField): boolean {
  return edit?.kind === 'subset' && edit.members.some(({ value }) => isRequestName(value));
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
  for (const field of fields) {
    const isList = field.edit?.kind === 'subset';
    for (const { value } of listOffered(field))
      if (isRequestName(value))
        byName.set(value, { ...byName.get(value), [field.field]: isList ? [value] : value });
  }
  const choices = fields.filter(({ edit }) => edit?.kind === 'choice');
  const byDigest = choices.flatMap(({ field }) => digests.map((digest) => ({ [field]: digest })));
  return [...byName.values(), ...byDigest];
}

function listRequestNames(edits: LieEdits): readonly string[] {
  return Object.values(edits).flat().filter(isRequestName);
}

/** The names of the requests that were proposed before the statement's instant. */
function listProposed({ recording: { log } }: PageRun, { event }: Spoken): ReadonlySet<string> {
  const values = log.values.names.recentAt(log.index.instantStart(event.index));
  const requests = values.flatMap((value) => value.requests ?? []);
  return new Set(requests.map(({ client, timestamp }) => `${client}/${timestamp}`));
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
