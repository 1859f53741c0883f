/** The sandbox's tools in a challenge. A click on a target becomes the turn that the engine offers for it. */
import { type ReactNode, useState } from 'react';
import { ToolButton, ToolRow } from '../../../../app/controls/fault-tools/tool-buttons.tsx';
import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import { LIVE_TEXT } from '../../../../app/widgets/live-text.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { formatCount } from '../../../../core/text/names.ts';
import { type Fault, type FaultTool, whyNotTarget } from '../../../../session/frames/fault-tools.ts';
import type { Problem } from '../../../../session/open/call.ts';
import type { PlayState } from '../../frame/ui/use-play.ts';
import { gesturesOf } from '../../lessons/model/gestures.ts';
import { TOOL_HINTS, useHeldTool } from '../../lessons/ui/tools/use-held-tool.ts';
import { singleLine } from '../../script/model/lines.ts';
import { findSide, formatPartition, parsePartition } from '../model/tools.ts';
import { type GameView, isJudged, replaceTurns, takeTurn } from './game.ts';
import '../../lessons/ui/tools/task-tools.css';

interface ChallengeToolsProps {
  readonly game: GameView;
  /** False while the last turn still plays. */
  readonly isReady: boolean;
  readonly change: PlayState<GameView>['change'];
}

export function ChallengeTools({ game, isReady, change }: ChallengeToolsProps): ReactNode {
  const { tools, acts } = game.challenge;
  const [picked, pick] = useState<FaultTool | null>(tools[0] ?? null);
  const allowed = game.standing.offers.flatMap(({ gesture, refused }) => (refused === null && gesture) || []);
  const side = picked === 'partition' ? findOpenSide(game) : [];
  // Another click on a replica changes the last partition, and so needs no move.
  const targets =
    side.length > 0
      ? game.standing.offers.flatMap(({ gesture }) => (gesture?.tool === picked ? gesture : []))
      : allowed.filter(({ tool }) => tool === picked);
  const replicas = isReady ? targets.map(({ target }) => Number(target)) : [];
  const onFault = (fault: Fault): void => change((page, now) => applyClick(page, now, fault));
  const tool = allowed.length + side.length > 0 ? picked : null;
  useHeldTool(tool && { tool, side, task: { replicas, onFault } });
  return (
    <div className="task-tools challenge-tools">
      <ToolRow>
        {[...(acts.length > 0 ? [null] : []), ...tools].map((offered) => (
          <ToolButton
            key={offered}
            tool={offered}
            isActive={offered === picked}
            onPick={() => pick(offered)}
            leadsToTargets={offered !== null}
          />
        ))}
      </ToolRow>
      <p className="task-hint" {...LIVE_TEXT}>
        {`${describeTool(game, picked, side)} ${describeBudget(game)}`}
      </p>
    </div>
  );
}

/** It is said before the first turn, so that the player can plan. */
function describeBudget({ challenge: { head, budget }, turns }: GameView): string {
  const isLimited = singleLine(head.lines, 'moves') !== undefined;
  return isLimited && turns.length === 0 ? `You have ${formatCount(budget.moves, 'move')}.` : '';
}

function describeTool({ standing }: GameView, tool: FaultTool | null, side: readonly ReplicaId[]): string {
  if (tool === null) return 'Choose a replica in the picture to see its other actions.';
  if (side.length > 0) return 'Choose another replica to move it to the other side. That costs no move.';
  const refusals = standing.offers
    .filter(({ gesture }) => gesture?.tool === tool)
    .map(({ refused }) => refused);
  return refusals.includes(null) ? TOOL_HINTS[tool] : (refusals[0] ?? 'This tool has no target now.');
}

/** The replicas that the last turn has cut off. */
function findOpenSide({ turns }: GameView): readonly ReplicaId[] {
  return parsePartition(turns.at(-1) ?? '');
}

async function applyClick(page: PageServices, game: GameView, fault: Fault): Promise<GameView | Problem> {
  const { frame } = page.store.getState();
  if (frame === null || isJudged(game)) return game;
  const refuse = (problem: string): GameView => ({ ...game, aside: { problem } });
  const { length } = frame.replicas;
  if ('commands' in fault) {
    const side = findSide(fault.commands, length);
    if (side.length === 0) return refuse('Draw the line all the way through the ring, to make two sides.');
    return cutOff(page, game, side);
  }
  const { tool, target } = fault;
  const open = tool === 'partition' ? findOpenSide(game) : [];
  if (open.length > 0 && target.kind === 'replica') {
    const { replica } = target;
    const side = open.includes(replica) ? open.filter((id) => id !== replica) : [...open, replica];
    return side.length < length
      ? cutOff(page, game, side)
      : refuse('One replica must stay on the other side.');
  }
  const [click] = gesturesOf(fault);
  const offer = game.standing.offers.find(
    ({ gesture }) => gesture?.tool === tool && gesture.target === click?.target,
  );
  if (offer === undefined) return refuse(whyNotTarget(tool, target, frame) ?? 'That target is gone by now.');
  return offer.refused === null ? takeTurn(page, game, offer.turn) : refuse(offer.refused);
}

/** It replaces a partition that the last turn has made. */
function cutOff(page: PageServices, game: GameView, side: readonly ReplicaId[]): Promise<GameView | Problem> {
  const turns = side.length > 0 ? [formatPartition(side)] : [];
  if (findOpenSide(game).length === 0) return takeTurn(page, game, ...turns);
  return replaceTurns(page, game, [...game.turns.slice(0, -1), ...turns]);
}
