/** What a liar can change in one of its messages: the value, and the other fields of the lie kit. */

import { isSameStatement, type Statement } from '../../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { LieEdits, LieField } from '../../../core/kernel/lie.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Message } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { OptionId } from '../../frames/liar-choice.ts';
import { findEnvelope } from '../../history/find-envelope.ts';
import { valuesInWords } from '../../history/text/values.ts';
import { notSent } from '../../inspection/inspect-message.ts';
import { limits } from '../../limits.ts';
import { frameAt } from '../../local-view/shown.ts';
import type { Problem } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import type { PageRun } from '../../run/page-run.ts';
import { createDraft, type Draft, type Signer } from '../draft.ts';
import { findUnedited, listOpenChoices } from '../open-choices.ts';
import { StageValues } from '../stage-values.ts';
import { sortByLetter } from '../values.ts';
import { findFieldOfValue, listVersions, tryVersion, type Version } from '../versions.ts';
import { planWait } from '../wait.ts';
import { withBlocksOnStage, withLetters } from './fields.ts';
import { listReuses } from './reuses.ts';

/** What the editor of lies works on. It has either `about` or `message`. */
export interface LieTarget {
  readonly liar: ReplicaId;
  /** The statement of an open choice. */
  readonly about?: Statement;
  /** The id of one of the liar's messages in flight. */
  readonly message?: string;
}

/** What the user has entered in the editor. */
export interface LieInput {
  /** The digest of the chosen value. Absent: the message keeps its value. */
  readonly value?: Digest | null;
  readonly edits: LieEdits;
}

export interface ValueOption {
  readonly digest: Digest | null;
  /** Its letter, or the name of an input. Null if the stage has none for it. */
  readonly letter: string | null;
  /** What it pays, or what else it is. Null if the letter says all. */
  readonly words: string | null;
  /** The edits that put this value into the message. */
  readonly edits: LieEdits;
  /** The option of the open choice that has this value. It then needs no edits. */
  readonly option?: OptionId;
}

export interface LieSheet {
  /** Those with a letter come first. Empty if the liar cannot change the value. */
  readonly values: readonly ValueOption[];
  /** The digest of the value that the message has before any edit. */
  readonly original: Digest | null;
  /** The other fields of the message with the chosen value. */
  readonly fields: readonly LieField[];
  /** True if the leader can wait for a later request instead. */
  readonly canWait: boolean;
  /** Why the liar cannot make the entered edits; null if it can. */
  readonly refused: string | null;
}

type SheetVersion = Version & Pick<ValueOption, 'option'> & { readonly isReuse?: true };

/** The message that is edited. */
interface Original {
  readonly signer: Signer;
  readonly message: Message;
  /** The versions that an open choice offers anyway. */
  readonly offered: readonly SheetVersion[];
  readonly canWait: boolean;
}

export function buildLieSheet(
  session: OpenSession,
  cursor: number,
  target: LieTarget,
  input: LieInput,
): LieSheet | Problem {
  const { run } = session;
  const { manifest } = run.assembly;
  const { liar, about, message = '' } = target;
  const original = about ? findAtChoice(run, cursor, liar, about) : findInFlight(run, cursor, liar, message);
  if ('problem' in original) return original;
  const stage = new StageValues(run, frameAt(session, cursor, false));
  const draft = createDraft(run, original.signer, original.message);
  const valueField = findFieldOfValue(draft, manifest);
  const versions: readonly SheetVersion[] = [
    ...original.offered,
    { message: draft.message, edits: {} },
    ...listVersions(draft, manifest, stage.digests),
    ...listSwaps(run, draft, stage),
    ...listReuses(run, draft).map((version) => ({ ...version, isReuse: true as const })),
  ];
  const byValue = groupBy(versions, (version) => manifest.summary(version.message).digest);
  const { digest } = manifest.summary(draft.message);
  const chosen = input.value === undefined ? digest : input.value;

  const withValue = createDraft(run, original.signer, byValue.get(chosen)?.[0].message ?? draft.message);
  const isChain = manifest.board?.kind === 'tree';
  const fields = withValue.fields
    .filter(({ field }) => field !== valueField?.field)
    .map((field) => (isChain ? withBlocksOnStage(field, withValue, stage) : field))
    .map((field) => withLetters(field, withValue, stage));
  const edited = withValue.edit(input.edits);
  return {
    values: byValue.size < 2 ? [] : describeValues(run, stage, byValue),
    original: digest,
    fields,
    canWait: original.canWait,
    refused: 'refused' in edited ? edited.refused : null,
  };
}

function findInFlight(run: PageRun, cursor: number, liar: ReplicaId, id: string): Original | Problem {
  const { recording } = run;
  const envelope = findEnvelope(recording, cursor, id)?.envelope;
  if (envelope === undefined) return notSent(run, id);
  if (envelope.from !== liar) return { problem: `This is not a message of R${liar}.` };
  const state = recording.stateAt(liar, cursor);
  if (state === null) return { problem: `R${liar} is down, so it cannot sign anything.` };
  const signer = { liar, state, at: recording.pictureAt(cursor).at };
  return { signer, message: envelope.message, offered: [], canWait: false };
}

function findAtChoice(run: PageRun, cursor: number, liar: ReplicaId, about: Statement): Original | Problem {
  const choice = listOpenChoices(run, cursor).find(
    ({ spoken }) => spoken.liar === liar && isSameStatement(spoken.about, about),
  );
  const state = choice && run.recording.stateAt(liar, choice.spoken.event.index + 1);
  if (!state) return { problem: `R${liar} is not about to send this ${about.type}.` };
  const { kind, options, spoken } = choice;
  const offered = options.flatMap(({ id, message }) => (message ? [{ message, edits: {}, option: id }] : []));
  return {
    signer: { liar, state, at: spoken.event.at },
    message: findUnedited(options)?.message ?? spoken.message,
    offered: kind === 'report' ? [] : offered,
    canWait: planWait(run, choice) !== null,
  };
}

/** @param byValue the versions of each value, of which the first is used */
function describeValues(
  run: PageRun,
  stage: StageValues,
  byValue: ReadonlyMap<Digest | null, readonly [SheetVersion, ...SheetVersion[]]>,
): readonly ValueOption[] {
  // A liar may know hundreds of old values. A kit lists the newest first, and those that it makes up last.
  const offStage = [...byValue]
    .filter(([, versions]) => !versions.some(({ isReuse }) => isReuse))
    .map(([digest]) => digest)
    .filter((digest) => !stage.digests.includes(digest ?? ''));
  const leftOut = offStage.slice(limits.valuesOffStage, -limits.valuesOffStage);
  const kept = [...byValue].filter(([digest]) => !leftOut.includes(digest));
  const batches = kept.map(([digest, versions]) => {
    const named = versions.find(({ request }) => request !== undefined)?.request;
    const requests = stage.requestsOf(digest ?? '') ?? (named && [named]);
    return { digest: digest ?? '', requests: requests?.length ? requests : null };
  });
  const payments = valuesInWords(batches, run.assembly.application.readOperation);
  const values = kept.map(([digest, versions], index): ValueOption => {
    const [{ edits, option }] = versions;
    const letter = digest === null ? null : stage.letterOf(digest);
    const kitText = versions.find(({ text }) => text !== undefined)?.text;
    // A value on the stage has its own words.
    const reuse = letter === null ? versions.find(({ isReuse }) => isReuse)?.text : undefined;
    const words = reuse ?? payments[index] ?? kitText ?? (letter === null ? 'no value' : null);
    return { digest, letter, words, edits, ...(option && { option }) };
  });
  return sortByLetter(values, ({ letter }) => letter);
}

/** The values on the stage whose requests the liar holds, even if the lie kit does not know them. */
function listSwaps({ assembly }: PageRun, draft: Draft, stage: StageValues): readonly Version[] {
  return stage.digests.flatMap((value) => {
    const edits = { withRequests: stage.requestsOf(value)?.map(requestName) ?? [] };
    return tryVersion(draft, { edits }).filter(
      ({ message }) => assembly.manifest.summary(message).digest === value,
    );
  });
}
