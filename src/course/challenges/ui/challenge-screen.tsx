/** The screen of a challenge. The player acts on the replicas and delivers; the run is judged by itself. */
import { useState } from 'react';
import { Picture } from '../../../app/picture/picture.tsx';
import { routes } from '../../../app/routes/routes.ts';
import { useHash } from '../../../app/routes/use-route.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { counted } from '../../../core/text/names.ts';
import { Frame, NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { type Play, usePlay } from '../../frame/ui/use-play.ts';
import { challenges, findChallenge } from '../model/challenges.ts';
import type { Challenge } from '../model/types.ts';
import { ActMenu, type OpenMenu } from './act-menu.tsx';
import { type Act, actsOn, commandsIn, liesIn } from './acts.ts';
import { Evidence } from './evidence.tsx';
import { act, begin, deliver, type Game, movesOf, startAgain, undo } from './game.ts';
import { Head } from './head.tsx';
import { Task } from './task.tsx';
import '../../../app/widgets/shared.css';
import './challenge.css';

export function ChallengeScreen() {
  const hash = useHash();
  const read = routes.challenge.read(hash);
  if (!read?.ok) return <NotOpen door="challenges" what="challenge" problem={read?.problem ?? null} />;
  const { id, seed } = read.value;
  const challenge = findChallenge(id);
  if (challenge === null)
    return <NotOpen door="challenges" what="challenge" problem={`expected a challenge, found "${id}"`} />;
  return <Played key={hash} challenge={challenge} seed={seed} />;
}

function Played({ challenge, seed }: { readonly challenge: Challenge; readonly seed: number }) {
  const play = usePlay<Game>(`${challenge.id} ${seed}`, (page) => begin(page, challenge, seed), challenge.id);
  const { state: game, problem, busy, change } = play;
  const [hint, setHint] = useState({ at: -1, turn: -1 });
  const frame = useUi((state) => state.landed);
  if (game === null || frame === null)
    return <NotOpen door="challenges" what="challenge" problem={problem} />;
  const turn = game.trail.length;
  const isSolved = game.outcome === 'solved';
  const onPredict = (possible: boolean) => change(async (_, now) => ({ ...now, predictions: { possible } }));
  const again =
    isSolved && challenge.goal.goal === 'name-liar' ? () => anotherLiar(challenge) : () => change(startAgain);
  const nextHint = () => setHint({ at: (hint.at + 1) % challenge.hints.length, turn });
  return (
    <Frame
      door="challenges"
      here={challenge.title}
      aside={
        <span className="course-aside">
          {counted(movesOf(game), 'move')} · par {challenge.par}
        </span>
      }
      head={<Head game={game} frame={frame} />}
      task={
        <Task
          game={game}
          hint={hint.turn === turn ? challenge.hints[hint.at] : undefined}
          onPredict={onPredict}
        />
      }
      buttons={[
        { label: 'Undo', act: turn === 0 || isSolved ? null : () => change(undo) },
        { label: 'Start again', act: again },
        { label: 'Hint', act: isSolved ? null : nextHint },
      ]}
      main={mainPress(game, change)}
      busy={busy}
    >
      <Table game={game} change={change} />
    </Frame>
  );
}

function mainPress({ outcome, challenge }: Game, change: Play<Game>['change']): Press {
  if (outcome === null || outcome === 'innocent') return { label: 'Deliver', act: () => change(deliver) };
  if (outcome !== 'solved') return { label: 'Next try', act: () => change(startAgain) };
  const next = challenges[challenges.indexOf(challenge) + 1];
  const hash = next === undefined ? '#/labs' : routes.challenge.hash({ id: next.id });
  return { label: next === undefined ? 'To the labs' : 'Next challenge', act: () => location.assign(hash) };
}

/** The picture, and the menu of the replica that was clicked. */
function Table({ game, change }: Pick<Play<Game>, 'change'> & { readonly game: Game }) {
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const frame = useUi((state) => state.landed);
  const info = useUi((state) => state.info);
  if (frame === null || info === null) return null;
  const hidesLiar = game.challenge.goal.goal === 'name-liar';
  const isOpen = game.outcome === null || game.outcome === 'innocent';
  const onAct = (chosen: Act | null) => {
    setMenu(null);
    if (chosen !== null) change((page, now) => act(page, now, chosen));
  };
  return (
    <div className={hidesLiar ? 'challenge-table has-evidence' : 'challenge-table'}>
      <Picture
        board={!hidesLiar}
        onReplica={(replica, anchor) => isOpen && setMenu({ replica, anchor })}
        marked={menu === null ? [] : [menu.replica]}
        yours={[...liesIn(commandsIn(info)).keys()]}
      />
      {hidesLiar && <Evidence game={game} replicas={info.replicas} />}
      {menu !== null && (
        <ActMenu
          key={menu.replica}
          {...menu}
          acts={actsOn(menu.replica, { ...game, frame, info })}
          onAct={onAct}
        />
      )}
    </div>
  );
}

/** A new seed draws the liar again. */
function anotherLiar({ id }: Challenge): void {
  location.replace(routes.challenge.hash({ id, seed: crypto.getRandomValues(new Uint32Array(1))[0] }));
}
