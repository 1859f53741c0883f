/** A game after some turns. It is a value, so Undo and the search can go on from any earlier one. */
import type { ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import { formatCount } from '../../../../core/text/names.ts';
import type { ScriptState } from '../../script/service/script-state.ts';
import type { Challenge, ChallengeAct } from '../model/challenge.ts';
import type { ChecklistItem, LiarEvidence, PlayerTurn, TryOutcome, Words } from '../model/challenge-state.ts';
import type { Score } from '../model/score.ts';
import type { ComposedDeception } from './deceit.ts';

export interface GameState extends Try {
  readonly challenge: Challenge;
  /** Where each try begins. */
  readonly start: ScriptState;
  readonly words: Words;
  readonly turns: readonly PlayerTurn[];
  /** The events of all its tries. */
  readonly events: number;
  /** The tries that have reached the goal. `turns` is the number of turns at the end of each. */
  readonly counted: readonly (Score & { readonly acts: string; readonly turns: number })[];
}

export interface Try extends LiarEvidence {
  readonly scene: ScriptState;
  /** The time since the start. */
  readonly elapsed: TimeUs;
  readonly ticks: readonly ChecklistItem['state'][];
  /** The player's acts. */
  readonly moves: readonly PlayerTurn[];
  /** Each act of the player or the adversary, as often as it was done. */
  readonly used: readonly ChallengeAct[];
  readonly liars: readonly ReplicaId[];
  readonly deceit: ComposedDeception;
  /** The sentence about the first lie that began too late. */
  readonly lateLie: string | undefined;
  readonly isCaught: boolean;
  /** A limit on events has ended it, and `says` names that limit. */
  readonly isCutOff: boolean;
  readonly outcome: TryOutcome | null;
  readonly says: string | null;
  /** The last `says` that came from the engine instead of the file. */
  readonly englishSays?: string | undefined;
}

export function newTry(scene: ScriptState): Try {
  const nothing = { moves: [], used: [], liars: [], deceit: new Map(), asked: [], statements: [] };
  return {
    scene,
    elapsed: 0,
    ticks: [],
    ...nothing,
    lateLie: undefined,
    isCaught: false,
    isCutOff: false,
    outcome: null,
    says: null,
  };
}

export function isSpent({ used }: Try, act: ChallengeAct): boolean {
  return used.filter((other) => other === act).length >= act.most;
}

export function hasMovesLeft({ challenge, moves }: GameState): boolean {
  return moves.length < challenge.budget.moves;
}

/** Why the player may not make another move, after which these replicas would be liars. Null if they may. */
export function whyOverBudget(game: GameState, liars: readonly ReplicaId[]): string | null {
  const { budget } = game.challenge;
  if (!hasMovesLeft(game)) return `A try has at most ${formatCount(budget.moves, 'move')}.`;
  return liars.length > budget.liars ? `You may have only ${formatCount(budget.liars, 'liar')}.` : null;
}

export function computeScore({ counted, liars, moves, outcome }: GameState): Score {
  const isCounted = outcome === 'solved' || outcome === 'tried';
  return counted.reduce<Score>(
    (sum, score) => ({ liars: Math.max(sum.liars, score.liars), moves: sum.moves + score.moves }),
    { liars: liars.length, moves: isCounted ? 0 : moves.length },
  );
}

export function hidesLiar({ scene }: Try): boolean {
  return scene.run.session.scenario.hidden !== undefined;
}
