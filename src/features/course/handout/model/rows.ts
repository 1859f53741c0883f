/** Divides a step into the rows of a handout. A row is one picture, with all the beats that share it. */
import { isSameData } from '../../../../core/kernel/crypto/canonical.ts';
import type { PlayedStep, Shot } from '../../lessons/model/played.ts';

export interface Row {
  readonly shots: readonly Shot[];
  /** The last of them. */
  readonly drawn: Shot;
}

export interface StepRows {
  /** The beats up to the question or the proof. */
  readonly opening: readonly Row[];
  readonly proof: readonly Row[];
  readonly afterProof: readonly Row[];
  /** These beats would give the answer away, so they are printed with the answers. */
  readonly afterAnswer: readonly Row[];
}

export function rowsOf({ before, shot, after, proof, question }: PlayedStep): StepRows {
  return {
    opening: groupByPicture([...before, shot]),
    proof: proof?.lines.map((line) => ({ shots: [line], drawn: line })) ?? [],
    afterProof: question ? [] : groupByPicture(after),
    afterAnswer: question ? groupByPicture(after) : [],
  };
}

function groupByPicture(shots: readonly Shot[]): readonly Row[] {
  const rows: Row[] = [];
  for (const shot of shots) {
    const last = rows.at(-1);
    const shared = last && isSameData(pictureOf(last.drawn), pictureOf(shot)) ? rows.pop() : undefined;
    rows.push({ shots: [...(shared?.shots ?? []), shot], drawn: shot });
  }
  return rows;
}

/** Another focus alone is not worth a second picture. */
function pictureOf({ session, to, viewer, show, shownSince, card, slot, beside, point }: Shot): unknown {
  return [session, to, viewer, show, shownSince, card, slot, beside?.title ?? null, point ?? null];
}
