/** What a replica waits for. */
import type { ReplicaId } from '../kernel/ids.ts';
import { weightOf } from '../kernel/members.ts';
import type { Subject, Votes, Waiting } from '../kernel/shown/waiting.ts';
import type { NameOf } from './fill.ts';
import { endpointNames, pluralOf, shortDigest } from './names.ts';

/** "slot 3 needs 3 COMMITs, has 2: from R1 and R3" */
export function waitingWords(waiting: Waiting, nameOf?: NameOf): string {
  const { before, onlyLearns } = waiting;
  const parts = [
    [waitingShort(waiting, nameOf), ...describeDetails(waiting)].join(': '),
    ...(before === undefined ? [] : [`${subjectWords(before, nameOf)} has to wait for that`]),
    ...(onlyLearns === true ? ['until then it only learns what others decide'] : []),
  ];
  return parts.join('; ');
}

/** "R1: slot 3 needs 3 COMMITs, has 2: from R1 and R3" */
export function replicaWaits(replica: ReplicaId, waiting: Waiting): string {
  return `R${replica}: ${waitingWords(waiting)}`;
}

/** "slot 3 needs 3 COMMITs, has 2" */
export function waitingShort(waiting: Waiting, nameOf?: NameOf): string {
  return waitingLines(waiting, nameOf).join(' ');
}

/** The same in its parts: "slot 3 needs", "3 COMMITs,", "has 2". */
export function waitingLines(waiting: Waiting, nameOf?: NameOf): readonly string[] {
  return [`${subjectWords(waiting.subject, nameOf)} needs`, ...describeNeeds(waiting)];
}

/** What is missing, for a label in a picture: "2 of 3 COMMITs", "no PRE-PREPARE". */
export function waitingLabel(waiting: Waiting): string {
  if ('needs' in waiting) return `${votesHeld(waiting)} of ${waiting.needs} ${pluralOf(waiting.type)}`;
  if ('message' in waiting) return `no ${waiting.message}`;
  return 'part' in waiting ? `no ${waiting.part}` : `no ${waiting.blocks} blocks in a row`;
}

function describeNeeds(waiting: Waiting): readonly string[] {
  if ('needs' in waiting) return [`${votesNeeded(waiting)},`, `has ${votesHeld(waiting) || 'none'}`];
  if ('message' in waiting) return [`the ${waiting.message} of R${waiting.of}`];
  if ('part' in waiting)
    return [`its ${waiting.part}${waiting.by === undefined ? '' : ` by R${waiting.by}`}`];
  const { blocks, phase, consecutive } = waiting;
  return [`${blocks} ${phase} blocks`, `of consecutive ${consecutive}s`];
}

function votesNeeded({ needs, type, proposal, weights }: Votes): string {
  if (weights?.some((weight) => weight > 1)) return `${pluralOf(type)} worth ${needs}`;
  if (proposal !== undefined) return `${needs} replicas to agree`;
  return `${needs} ${needs === 1 ? type : pluralOf(type)}`;
}

function votesHeld(votes: Votes): number {
  return weightOf(votes, votes.from) + (votes.proposal === undefined ? 0 : 1);
}

/** "from R1 and R3"; "the PRE-PREPARE of R0 and the PREPARE of R3" */
function describeDetails(waiting: Waiting): readonly string[] {
  if ('part' in waiting) return waiting.asked === undefined ? [] : [`${waiting.asked} sent`];
  if (!('needs' in waiting)) return [];
  const { type, proposal, weights } = waiting;
  const from = [...new Set(waiting.from)].filter((replica) => weights?.[replica] !== 0);
  if (proposal === undefined) return from.length === 0 ? [] : [`from ${endpointNames(from)}`];
  const votes = `the ${from.length === 1 ? type : pluralOf(type)} of ${endpointNames(from)}`;
  const first = `the ${proposal.type} of R${proposal.from}`;
  return [from.length === 0 ? first : `${first} and ${votes}`];
}

/** "slot 3", "block 9f2c of epoch 3", "request 6 of c0". An empty subject is the replica itself. */
export function subjectWords(subject: Subject, nameOf?: NameOf): string {
  return (
    Object.entries(subject)
      .map((part) => subjectPart(part, nameOf))
      .join(' of ') || 'it'
  );
}

function subjectPart([word, value]: readonly [string, number | string], nameOf?: NameOf): string {
  if (word === 'client') return String(value);
  if (typeof value === 'number') return `${word} ${value}`;
  return nameOf?.(value, word) ?? `${word} ${shortDigest(value)}`;
}
