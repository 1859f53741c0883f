/** Picks edited versions for the ring: the second value of a lie, further votes, and a report that hides. */
import { isSameStatement, statementOf } from '../../core/kernel/choice.ts';
import type { Digest } from '../../core/kernel/ids.ts';
import type { LieEdits, LieField } from '../../core/kernel/lie.ts';
import type { Message } from '../../core/kernel/message.ts';
import { requestName } from '../../core/replica/say/seen.ts';
import type { ContestedValue } from '../frames/frame.ts';
import { NO_OP } from '../frames/letters.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { listCommandsBefore } from './control.ts';
import type { Draft } from './draft.ts';
import { INVENTED } from './invented.ts';
import { StageValues } from './stage-values.ts';
import type { Spoken } from './statements.ts';
import { findCarried, findValue } from './values.ts';
import { listVersions, tryVersion, type Version } from './versions.ts';

/** A field that names an earlier view has this number if there is none. */
const NO_VIEW = -1;

/**
 * A version with another value that the liar can sign. It prefers a rival of the same slot, then a new
 * payment, and then an old one. An empty block is the last resort.
 * @param coming the value that the lie will tell its other side a little later. It goes before all others.
 */
export function findOtherValue(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  draft: Draft,
  coming: Digest | null,
): Version | null {
  const own = findValue(run, draft.message);
  const known = listRivals(run, cursor, spoken, own);
  const rivals = coming === null ? known : [coming, ...known];
  const isProposal = spoken.style.hue === 'proposal';
  const others = listVersions(draft, run.assembly.manifest, isProposal ? [] : rivals).filter(
    ({ message }) => ![own, null].includes(findValue(run, message)),
  );
  const isEmptied = ({ edits }: Version): boolean => Object.values(edits).flat().length === 0;
  // What the liar has seen in an earlier view backs only the first value, so the other one cannot cite it.
  const uncited = Object.fromEntries(draft.fields.filter(citesView).map(({ field }) => [field, NO_VIEW]));
  // Stored choices name a block by its digest, and not by the lie kit's word for it.
  const versions = others
    .filter(({ request, text }) => request !== undefined || text === undefined)
    .flatMap((version) => tryVersion(draft, { ...version, edits: { ...version.edits, ...uncited } }));
  const emptyBlocks = isProposal ? others.filter(isEmptied) : [];
  const proposed = listProposed(run, spoken);
  return (
    [...versions, ...emptyBlocks].find(({ message }) => findValue(run, message) === coming) ??
    versions.find(({ message }) => rivals.some((rival) => rival === findValue(run, message))) ??
    versions.find(({ request }) => request !== undefined && !proposed.has(requestName(request))) ??
    versions.find(({ request }) => request !== undefined) ??
    emptyBlocks[0] ??
    null
  );
}

/** A further vote that the user has just selected makes no rival, because the options would then change. */
function listRivals(run: PageRun, cursor: number, { event }: Spoken, own: Digest | null): readonly Digest[] {
  const chosen = listCommandsBefore(run, cursor).flatMap(({ command }) =>
    command.do === 'choose' && command.at === event.at ? command : [],
  );
  const isSelected = ({ slot, digest }: ContestedValue): boolean =>
    chosen
      .flatMap((choice) => ((choice.slot ?? choice.view) === slot ? choice.versions : []))
      .some(({ side, edits = {} }) => side === undefined && Object.values(edits).includes(digest));
  const contested = run.recording.log.values
    .contestedAt(cursor, run.assembly.application.readOperation)
    .filter((value) => !isSelected(value));
  const place = contested.findLast(({ digest }) => digest === own);
  return contested
    .filter(({ slot, author, digest }) => slot === place?.slot && author === place.author && digest !== own)
    .map(({ digest }) => digest)
    .filter((digest) => digest !== INVENTED);
}

/**
 * Votes for the other values on the stage, and for nil if the protocol has it.
 * @param offered the messages that are options already
 */
export function listFurtherVotes(
  run: PageRun,
  cursor: number,
  draft: Draft,
  offered: readonly Message[],
): readonly Version[] {
  const { manifest } = run.assembly;
  const stage = new StageValues(run, run.withBoard(run.frame(cursor)));
  const nameOf = (message: Message): string | null => {
    const value = findValue(run, message);
    return manifest.summary(message).answer ?? (value && stage.letterOf(value));
  };
  // On a chain, several blocks can have one letter. The newest of them stands for it.
  const names = new Set(offered.map(nameOf));
  const votes: Version[] = [];
  for (const version of listVersions(draft, manifest, [NO_OP, ...stage.digests])) {
    const name = nameOf(version.message);
    // The lie kit also knows values that are not on the stage.
    if (version.text !== undefined || name === null || names.has(name)) continue;
    names.add(name);
    votes.push(version);
  }
  return votes.slice(0, limits.votesOnRing - offered.length);
}

/** A vote for a value that nobody has proposed. */
export function findInventedVote(run: PageRun, draft: Draft): Version | undefined {
  const versions = listVersions(draft, run.assembly.manifest, [INVENTED]);
  return versions.find(({ message }) => findValue(run, message) === INVENTED);
}

/**
 * A version of a report that carries no value any more. It prefers one that honest replicas accept: a report
 * may also name its certificate's view, and must then deny that too.
 */
export function findHiding(run: PageRun, spoken: Spoken, draft: Draft): Version | null {
  const { fields } = draft;
  const blanks = fields.flatMap(({ field, edit }): readonly LieEdits[] => {
    if (edit?.kind === 'subset') return [{ [field]: [] }];
    return edit?.kind === 'choice' ? edit.choices.map(({ value }) => ({ [field]: value })) : [];
  });
  const lowered = fields.flatMap(({ field, edit }): readonly LieEdits[] =>
    edit?.kind === 'number' ? [{ [field]: edit.least }] : [],
  );
  const denials = blanks.flatMap((blank) => lowered.map((number) => ({ ...blank, ...number })));
  const versions = [...blanks, ...denials]
    .flatMap((edits) => tryVersion(draft, { edits }))
    .filter(
      ({ message }) =>
        findCarried(run, message) === null &&
        isSameStatement(statementOf(run.assembly.manifest.summary(message)), spoken.about),
    );
  const usual = listRefusals(run, spoken, draft.message);
  const isAccepted = ({ message }: Version): boolean =>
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

/** The names of the requests that were proposed before the statement's instant. */
function listProposed({ recording: { log } }: PageRun, { event }: Spoken): ReadonlySet<string> {
  const values = log.values.names.recentAt(log.index.instantStart(event.index));
  const requests = values.flatMap((value) => value.requests ?? []);
  return new Set(requests.map(requestName));
}
