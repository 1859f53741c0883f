/** What the page shows of an audit, and what it must leave out. */
import type { Shot } from '../../../lessons/model/played.ts';
import { frameAt } from '../../../script/service/reading.ts';
import { stretchOf } from '../../../script/service/script-state.ts';
import type { Audit, Presentation } from '../../model/presentation.ts';
import { listAuditedRules } from '../flaw.ts';
import type { GameState } from '../state.ts';

/** Null unless the challenge has a flaw. */
export function describeAudit(game: GameState): Audit | null {
  if (game.challenge.flaw === undefined) return null;
  const { replicas } = frameAt(stretchOf(game.start));
  const liars = replicas.filter(({ behaviour }) => behaviour !== 'honest').map(({ id }) => id);
  return { rules: listAuditedRules(game), liars };
}

/** A tally shows its threshold, and a bubble shows a rule at work, so the pictures have neither. */
export function concealRule(presentation: Presentation): Presentation {
  const { shot, answer } = presentation;
  return {
    ...presentation,
    shot: concealInShot(shot),
    answer: answer && { ...answer, shot: concealInShot(answer.shot) },
  };
}

function concealInShot(shot: Shot): Shot {
  const { focus } = shot;
  if (focus === null) return shot;
  const unused = [...focus.unused, 'votes', 'refusals'];
  return { ...shot, focus: { ...focus, unused, stepHasPoint: true } };
}
