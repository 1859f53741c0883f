/**
 * The options of one statement. The first version is what the liar says anyway. The second is what its lie
 * tells the other side or, if that side gets nothing, an edit of the first. A vote can also name any other
 * value on the stage.
 */
import type { ChosenVersion, Side } from '../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { Message, Request } from '../../core/kernel/message.ts';
import { type ChoiceOption, type LiarChoice, SILENCE } from '../frames/liar-choice.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { createDraft, type Draft } from './draft.ts';
import { findHiding, findInventedVote, findOtherValue, listFurtherVotes } from './edits.ts';
import { findNamedSides } from './named-sides.ts';
import { type Rehearsal, rehearse, type Told } from './rehearse.ts';
import { findBehaviour, type Spoken } from './statements.ts';
import { optionLabels, whyImpossible } from './text/options.ts';
import { describeValue, findCarried, findValue } from './values.ts';

/** An option with the means to carry it out. */
export interface Option extends ChoiceOption {
  /** Absent for silence, and for an option that is impossible. */
  readonly version?: Omit<ChosenVersion, 'to'>;
  /** One of the messages that it sends. */
  readonly message?: Message;
  /** The payment that an edit has put into it. */
  readonly request?: Request | undefined;
}

export interface Options extends Pick<LiarChoice, 'situation'> {
  readonly kind: LiarChoice['kind'];
  readonly receivers: readonly ReplicaId[];
  readonly options: readonly Option[];
}

/** What one side of the lie is told. */
interface SideVersion {
  readonly side: Side;
  readonly told: Told;
}

/** The version that edits start from. */
interface FirstVersion extends SideVersion {
  readonly draft: Draft;
}

const SIDES = ['a', 'b'] as const;

export function findOptions(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  honest: readonly ReplicaId[],
): Options {
  const named = findNamedSides(run, spoken.event, spoken.message);
  if (named !== null) return { ...named, receivers: honest };
  const rehearsals = SIDES.map((side) => rehearse(run, cursor, spoken, honest, side));
  const receivers = honest.filter((id) => rehearsals.some((told) => told.has(id)));
  const [earliest, second] = orderVersions(run, rehearsals);
  const { hue } = spoken.style;
  const kind = hue === 'change' ? 'report' : hue === 'proposal' ? 'proposal' : 'vote';
  if (earliest === undefined) return { kind, receivers, options: [] };
  const { state, at, message } = earliest.told;
  const first = { ...earliest, draft: createDraft(run, { liar: spoken.liar, state, at }, message) };
  const sides =
    kind === 'report'
      ? listReports(run, spoken, first, second)
      : listValues(run, cursor, spoken, first, second);
  const versions = kind === 'vote' ? addFurtherVotes(run, cursor, first, sides) : sides;
  const situation = findBehaviour(run, spoken.event)?.describeClaim?.(message);
  return { kind, receivers, options: [...versions, SILENCE], ...(situation && { situation }) };
}

/** A version that can leave at once comes first, and then one that carries a value. */
function orderVersions(run: PageRun, rehearsals: readonly Rehearsal[]): readonly SideVersion[] {
  const versions = SIDES.flatMap((side, index) => {
    const [told] = rehearsals[index]?.values() ?? [];
    return told === undefined ? [] : { side, told };
  });
  const isEmpty = ({ told }: SideVersion): number => Number(findCarried(run, told.message) === null);
  return versions.sort((one, other) => one.told.at - other.told.at || isEmpty(one) - isEmpty(other));
}

/** Proposals and votes: two values, each of which moves its receivers to one side of the lie. */
function listValues(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  first: FirstVersion,
  second: SideVersion | undefined,
): readonly Option[] {
  const toOption = ({ side, told: { message } }: SideVersion): Option => ({
    id: side,
    ...describeValue(run, message),
    version: { side },
    message,
  });
  const own = toOption(first);
  const id = otherSide(first.side);
  const rival = second && toOption(second);
  const differs = rival !== undefined && rival.value !== own.value;
  if (differs && second?.told.at === first.told.at) return [own, rival];
  // A late vote for a value without a letter is for a proposal that has reached nobody.
  const isPublic = (value: Digest | null): boolean =>
    spoken.style.hue === 'proposal' || value === null || !!run.recording.log.values.names.find(value, cursor);
  const isLate = differs && isPublic(rival.value) && isComing(run, cursor, spoken, rival.value);
  const edited = findOtherValue(run, cursor, spoken, first.draft, isLate ? rival.value : null);
  if (differs && edited === null) return [own, rival];
  // An edit leaves at once, but it may stand in for a late version only if it has the same value.
  if (isLate && edited !== null && findValue(run, edited.message) !== rival.value) return [own, rival];
  if (edited === null)
    return [
      own,
      { id, value: null, label: optionLabels.other, cannot: whyNoOther(run, spoken, first.draft) },
    ];
  const { edits, message, request } = edited;
  const other = {
    id,
    ...describeValue(run, message),
    version: { side: id, copyOf: first.side, edits },
    message,
    request,
  };
  return first.side === 'a' ? [own, other] : [other, own];
}

/** These votes move nobody to another side. They take the place of an option that is impossible. */
function addFurtherVotes(
  run: PageRun,
  cursor: number,
  first: FirstVersion,
  sides: readonly Option[],
): readonly Option[] {
  const offered = sides.flatMap(({ message }) => message ?? []);
  const further = listFurtherVotes(run, cursor, first.draft, offered).map(({ edits, message }): Option => {
    const described = describeValue(run, message);
    return { id: `vote:${described.value}`, ...described, version: { copyOf: first.side, edits }, message };
  });
  const possible = sides.filter(({ cannot }) => cannot === undefined);
  const hasRival = possible.filter(({ label }) => label === undefined).length === 2;
  const isTrueVoteEmpty = describeValue(run, first.told.message).label !== undefined;
  const all = hasRival || isTrueVoteEmpty ? further : withInventedVote(run, first, further);
  return all.length === 0 ? sides : [...possible, ...all].slice(0, limits.votesOnRing);
}

/** True for a vote for nil, for a no-op or for an invented value. It needs no rival proposal. */
export function isForNoValue({ version, label }: Option): boolean {
  return version?.side === undefined && version?.edits !== undefined && label !== undefined;
}

/** Without a rival proposal, a liar can still vote for a value that does not exist. */
function withInventedVote(run: PageRun, first: FirstVersion, votes: readonly Option[]): readonly Option[] {
  const invented = findInventedVote(run, first.draft);
  if (invented === undefined) return votes;
  const { edits, message } = invented;
  const value = findValue(run, message);
  const version = { copyOf: first.side, edits };
  const option: Option = { id: `vote:${value}`, value, label: optionLabels.invented, version, message };
  return [option, ...votes.filter((vote) => vote.value !== value)];
}

/** True if the lie sends this value with its sides as they are, and not only with everybody on one side. */
function isComing(run: PageRun, cursor: number, spoken: Spoken, value: Digest | null): boolean {
  const everybody = Array.from({ length: run.assembly.plan.replicas }, (_, id) => id);
  const told = rehearse(run, cursor, spoken, everybody, null);
  return [...told.values()].some(({ message }) => findValue(run, message) === value);
}

/** Messages of a view change: with their certificate or without it. The receivers keep their sides. */
function listReports(
  run: PageRun,
  spoken: Spoken,
  first: FirstVersion,
  second: SideVersion | undefined,
): readonly Option[] {
  const { message } = first.told;
  const value = findCarried(run, message);
  const own = { id: 'a', value, version: { copyOf: first.side }, message } as const;
  if (value === null) {
    const cannot = whyImpossible.noCertificate(spoken.liar);
    const show: Option = { id: 'b', value, label: optionLabels.show, cannot };
    return [{ ...own, label: optionLabels.send }, ...(canHoldProof(first.draft) ? [show] : [])];
  }
  const show: Option = { ...own, label: optionLabels.show };
  const hide: Option = { id: 'b', value: null, label: optionLabels.hide };
  if (second?.told.at === first.told.at) {
    const other = findCarried(run, second.told.message);
    const rival = { version: { copyOf: second.side }, message: second.told.message };
    if (other === null) return [show, { ...hide, ...rival }];
    if (other !== value) return [own, { id: 'b', value: other, ...rival }];
  }
  const hiding = findHiding(run, spoken, first.draft);
  if (hiding === null) return [show, { ...hide, cannot: whyImpossible.noHiding(spoken.liar) }];
  return [show, { ...hide, version: { copyOf: first.side, edits: hiding.edits }, message: hiding.message }];
}

function whyNoOther(run: PageRun, { liar, style }: Spoken, draft: Draft): string {
  const isProposal = style.hue === 'proposal' && !run.assembly.manifest.spec?.values;
  if (isProposal) return whyImpossible.noSecondRequest(liar);
  return canHoldProof(draft) ? whyImpossible.noSignatures(liar) : whyImpossible.noOtherValue(liar);
}

/** True if a message of this type has room for what others have signed. */
function canHoldProof({ shape }: Draft): boolean {
  return Object.values(shape?.fields ?? {}).some(({ kind }) => ['message', 'record', 'list'].includes(kind));
}

function otherSide(side: Side): Side {
  return side === 'a' ? 'b' : 'a';
}
