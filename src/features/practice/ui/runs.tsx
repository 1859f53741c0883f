/** The two runs that a round shows in full: one that refutes a wrong step, and at the end its own. */

import { useMemo } from 'react';
import { Picture } from '../../../app/picture/picture.tsx';
import { Player } from '../../../app/player/player.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { Loading } from '../../../app/widgets/loading.tsx';
import { wholeSentence } from '../../../core/text/names.ts';
import { Frame, type Press } from '../../course/frame/ui/frame.tsx';
import { usePlay } from '../../course/frame/ui/use-play.ts';
import { getClipPlayer } from '../../course/picture/ui/clip-player.ts';
import { useKeys } from '../../course/picture/ui/use-keys.ts';
import { countRight } from '../model/assigned.ts';
import type { PracticeRound, RefutingRun } from '../model/round.ts';
import { AnswerMark, type RoundFrame, RoundHead } from './parts.tsx';

interface RefutationProps {
  readonly frame: RoundFrame;
  readonly run: RefutingRun;
  readonly onClose: () => void;
}

export function Refutation({ frame, run: { scenario, why }, onClose }: RefutationProps) {
  const source = useMemo(() => ({ kind: 'catalogue', id: scenario }) as const, [scenario]);
  useKeys({ ArrowLeft: onClose, ArrowRight: onClose });
  return (
    <Frame
      {...frame}
      head={<RoundHead title="What happens if replicas make this mistake">{why}</RoundHead>}
      task={null}
      buttons={[]}
      main={{ label: 'Back to your round', act: onClose }}
      busy={false}
      hasRun={false}
    >
      <Player source={source} autoplay />
    </Frame>
  );
}

interface WholeRunProps {
  readonly frame: RoundFrame;
  readonly round: PracticeRound;
  readonly answers: readonly number[];
  readonly onwards: Press;
  readonly onGo: (decision: number) => void;
}

/** The run slows down at each decision. */
export function WholeRun({ frame, round, answers, onwards, onGo }: WholeRunProps) {
  const { session, decisions, events, happened } = round;
  const clip = { session, from: 0, to: events, highlights: decisions.map(({ cursor }) => cursor) };
  const { state, problem, busy } = usePlay<object>(
    JSON.stringify(clip),
    async (page) => (await getClipPlayer(page).start(clip)) ?? clip,
    'practice',
  );
  const back = { label: 'Previous', act: () => onGo(decisions.length - 1) };
  useKeys({ ArrowLeft: back.act, ArrowRight: onwards.act });
  const self = decisions[0]?.shown.self ?? 0;
  return (
    <Frame
      {...frame}
      head={<RoundHead title="What really happened">{`You were R${self}. ${happened.join(' ')}`}</RoundHead>}
      task={
        <div className="practice-result">
          <h2>{`You got ${countRight(round, answers)} of ${decisions.length} right`}</h2>
          {decisions.map(({ cursor, rule, key }, at) => (
            <Button key={cursor} data-right={answers[at] === key} onClick={() => onGo(at)}>
              <AnswerMark isRight={answers[at] === key} /> <span>{rule.title}</span>
            </Button>
          ))}
        </div>
      }
      buttons={[back]}
      main={onwards}
      busy={busy}
      hasRun={state !== null}
    >
      {problem !== null && <p role="alert">{wholeSentence(problem)}</p>}
      {state === null ? busy && <Loading /> : <Picture marked={[self]} />}
    </Frame>
  );
}
