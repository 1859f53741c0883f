/** The parts of a challenge's goal, and which of them the run has reached. */
import type { Frame } from '../../../session/frames/frame.ts';
import { PLAYED_MS } from '../model/judge.ts';
import { hasContradiction } from '../model/statements.ts';
import type { Game } from './game.ts';

export type Item = readonly [text: string, isDone: boolean];

export function checklist(game: Game, frame: Frame): readonly Item[] {
  const { goal } = game.challenge;
  const isSolved = game.outcome === 'solved';
  switch (goal.goal) {
    case 'stall': {
      const waits = frame.clients.some(({ request }) => request?.state === 'waiting');
      const ms = Math.min(PLAYED_MS, Math.floor(frame.at / 1000));
      return [
        [
          `A client still waits at ${PLAYED_MS} ms${ms < PLAYED_MS ? ` (now ${ms})` : ''}`,
          waits && ms === PLAYED_MS,
        ],
        ['No answer will come', isSolved],
        ['Nothing wrong is paid', frame.broken?.kind !== 'always'],
      ];
    }
    case 'name-liar':
      return [
        ['Ask two replicas', game.asked.length >= 2],
        ['Find a contradiction', hasContradiction(game.statements)],
        ['Accuse the liar', isSolved],
      ];
    case 'cannot-violate':
      return Array.from({ length: goal.tries }, (_, at) => [`Try ${at + 1}`, at < game.tries.length]);
    case 'violate':
      return [
        [
          'An honest replica decides a payment',
          frame.replicas.some(({ behaviour, glyph }) => behaviour === 'honest' && !!glyph?.executedSlot),
        ],
        ['Another decides a different one in that slot', frame.broken?.property === goal.property],
      ];
  }
}
