/** What the editor says about a file after the engine has played it. */
import { formatCount, wholeSentence } from '../../../../core/text/names.ts';
import { DELIVER, type PlayerTurn, WAIT } from '../../../course/challenges/model/challenge-state.ts';
import { Mistake } from '../../../course/script/model/mistake.ts';
import type { PhraseKind } from './edits.ts';

export interface ReviewFinding {
  /** A mistake stops the file from being played. A missing goal stops it from being handed out. */
  readonly kind:
    | 'mistake'
    | 'no goal'
    | 'nothing solves'
    | 'solution'
    | 'par'
    | 'misconception'
    | 'limit'
    | 'detail'
    | 'seed';
  readonly line: number;
  readonly text: string;
  /** The line of the head that would mend it. */
  readonly mend?: string;
}

export interface Review {
  readonly findings: readonly ReviewFinding[];
  /** What was checked. */
  readonly says: string;
  readonly pictures?: readonly PictureNote[];
}

/** The first finding that keeps the file from being handed out. All others are only warnings. */
export function findBlocker({ findings }: Review): ReviewFinding | undefined {
  return findings.find(({ kind }) => kind === 'mistake' || kind === 'no goal');
}

/** Says which details the picture of a caption keeps. */
export interface PictureNote {
  /** The line `say:` or `task:`. */
  readonly line: number;
  readonly text: string;
}

export function findNearestPicture({ pictures = [] }: Review, line: number): PictureNote | undefined {
  return pictures.toSorted((a, b) => Math.abs(a.line - line) - Math.abs(b.line - line))[0];
}

export interface Example {
  readonly kind: Exclude<PhraseKind, 'scenario'>;
  readonly text: string;
  readonly means: string;
}

/** Any error but a `Mistake` is thrown again. */
export function toFinding(kind: ReviewFinding['kind'], error: unknown): ReviewFinding {
  if (!(error instanceof Mistake)) throw error;
  return { kind, line: error.line ?? 1, text: wholeSentence(error.message) };
}

/** The lines of `## Solution` that press these turns. */
export function solutionLines(turns: readonly PlayerTurn[]): string {
  const last = turns.findLastIndex((turn) => turn !== WAIT);
  const lines = turns.slice(0, last + 1).flatMap((turn, at, all) => {
    if (turn !== DELIVER && turn !== WAIT) return `move: ${turn}`;
    if (all[at + 1] === turn) return [];
    const count = at - all.findLastIndex((other, before) => before < at && other !== turn);
    return `until: ${turn === WAIT ? formatCount(count, 'wait') : formatDeliveries(count)}`;
  });
  return lines.join('\n');
}

function formatDeliveries(count: number): string {
  return `${count} ${count === 1 ? 'delivery' : 'deliveries'}`;
}
