/** The learner's decisions in a race with a secret chain. An address keeps them as `lie:bbb,lie:aaa`. */
import type { LiarChoice, OptionId } from '../../../../session/frames/liar-choice.ts';
import {
  formatGestures,
  type Gesture,
  gestureOfSelection,
  lastSelection,
  parseGestures,
} from './gestures.ts';

export const PUBLISH = 'a';
export const KEEP_SECRET = 'b';

/** The option of each receiver at one moment of the race. */
export type Decision = readonly OptionId[];

export interface OfferedRace {
  /** The choice at the moment that is shown. The chain is kept secret from all its receivers. */
  readonly choice: LiarChoice;
  /** One for each moment so far. The last one belongs to `choice`, and can still be changed. */
  readonly decisions: readonly Decision[];
}

export function selectionIn({ receivers }: LiarChoice): Decision {
  return receivers.map(({ hears }) => hears);
}

export function gestureOfDecision(hears: Decision): Gesture {
  return gestureOfSelection({ hears, round: null });
}

/** Carries out the last decision, and goes on to the next moment. */
export function formatNextMoment({ choice, decisions }: OfferedRace): string {
  return formatGestures([...decisions, selectionIn(choice)].map(gestureOfDecision));
}

/** Gestures that are no selection are left out. */
export function parseDecisions(did: string): readonly Decision[] {
  return parseGestures(did)
    .map((gesture) => lastSelection([gesture]))
    .flatMap((selection) => (selection?.round === null ? [selection.hears] : []));
}
