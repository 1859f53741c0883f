/** Decides for which choice "Try every lie" is offered. */
import { isVaried } from '../../../session/every-lie/model/lies.ts';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import { selectCanChoose } from '../../store/state/choosing.ts';
import type { UiState } from '../../store/state/state.ts';

/** The shown choice, if it is a proposal with two values. Only the sandbox's full view has one. */
export function selectVariedChoice(state: UiState): LiarChoice | null {
  if (!selectCanChoose(state) || !state.info?.protocol.offersEveryLie) return null;
  // After a violation, every lie would be blamed for it.
  if (state.frame?.broken !== undefined) return null;
  const choices = state.frame?.choices ?? [];
  const shown = choices[Math.min(state.choosing.index, choices.length - 1)];
  if (shown !== undefined && isVaried(shown)) return shown;
  // A further liar changes the choices behind the open table, and a vote may then come before the proposal.
  return state.cover === 'lies' ? (choices.find(isVaried) ?? null) : null;
}
