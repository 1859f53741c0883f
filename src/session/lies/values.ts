/**
 * Finds the values that a liar can put into a message. A lie kit knows only fields, so this tries what the
 * kit offers, and reads the value from the edited message.
 */

import type { Digest } from '../../core/kernel/ids.ts';
import type { LieEdits, LieField } from '../../core/kernel/lie.ts';
import type { Message, Request } from '../../core/kernel/message.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { findValueField } from '../../core/kernel/verdicts/values.ts';
import { requestName } from '../../core/replica/say/seen.ts';
import type { OptionId } from '../frames/liar-choice.ts';
import { requestsFor } from '../history/carried-values.ts';
import { type Draft, listOffered } from './draft.ts';
import type { StageValues } from './stage-values.ts';

/** The message with one of the values. */
export interface Version {
  readonly message: Message;
  /** The edits that make it from the draft. */
  readonly edits: LieEdits;
  /** The option of the open choice that sends it. It then needs no edits. */
  readonly option?: OptionId;
  /** The lie kit's own words for the value. */
  readonly text?: string;
  /** The request that the edits name. */
  readonly request?: Request | undefined;
}

const PROBE: Digest = 'f'.repeat(64);

/** The field that decides the message's value: an input, the digest that it votes for, or its requests. */
export function findFieldOfValue(draft: Draft, { spec, grammar, summary }: Manifest): LieField | undefined {
  const editable = draft.fields.filter(({ edit }) => edit !== null);
  const inputs = spec?.values;
  if (inputs) {
    const shape = grammar?.types.find(({ type }) => type === draft.message.type);
    return editable.find(({ field }) => field === findValueField(shape, inputs));
  }
  const takesDigest = ({ field }: LieField): boolean => {
    const edited = draft.edit({ [field]: PROBE });
    return !('refused' in edited) && summary(edited).digest === PROBE;
  };
  const namesRequests = (field: LieField): boolean =>
    [field, ...listOffered(field)].some(({ value }) => draft.requests.has(value));
  return editable.find(takesDigest) ?? editable.find(namesRequests);
}

/** The message as it is, and a version for each value that the lie kit lists. */
export function listKitVersions(draft: Draft, field: LieField | undefined): readonly Version[] {
  const unchanged = { message: draft.message, edits: {} };
  if (field === undefined) return [unchanged];
  const { field: name, edit } = field;
  if (edit?.kind === 'number') {
    const inputs = Array.from({ length: edit.most + 1 }, (_, value) => ({ edits: { [name]: value } }));
    return [unchanged, ...inputs.flatMap((input) => tryVersion(draft, input))];
  }
  const isList = edit?.kind === 'subset';
  const offered = listOffered(field).map(({ value, text }) => ({
    edits: { [name]: isList ? [value] : value },
    text: value === null ? 'no payment' : text,
    request: draft.requests.get(value),
  }));
  const empty = isList ? [{ edits: { [name]: [] }, text: 'no payment' }] : [];
  return [unchanged, ...[...offered, ...empty].flatMap((choice) => tryVersion(draft, choice))];
}

/** A vote needs only the digest of its value, so the liar can vote for any value on the stage. */
export function listVotes(
  draft: Draft,
  field: LieField | undefined,
  stage: StageValues,
  { summary }: Manifest,
): readonly Version[] {
  const { digest, view } = summary(draft.message);
  // A digest without a view belongs to a state.
  if (field === undefined || view === null || requestsFor(digest, draft.message).length > 0) return [];
  return stage.digests.flatMap((value) => tryVersion(draft, { edits: { [field.field]: value } }));
}

/** The values on the stage whose requests the liar holds, even if the lie kit does not know them. */
export function listProposals(draft: Draft, stage: StageValues, { summary }: Manifest): readonly Version[] {
  return stage.digests.flatMap((value) => {
    const edits = { withRequests: stage.requestsOf(value)?.map(requestName) ?? [] };
    return tryVersion(draft, { edits }).filter(({ message }) => summary(message).digest === value);
  });
}

/** Empty if the liar cannot make it. */
function tryVersion(draft: Draft, wanted: Omit<Version, 'message'>): readonly Version[] {
  const message = draft.edit(wanted.edits);
  return 'refused' in message ? [] : [{ ...wanted, message }];
}
