/** The screen of a challenge. The player acts on the replicas and delivers; the run is judged by itself. */

import { useState } from 'react';
import { Shown } from '../../../app/lab/shown.tsx';
import { useHasSeen } from '../../../app/player/clip-controls.tsx';
import { clipPlayerOf } from '../../../app/player/clip-player.ts';
import { isEmbedded } from '../../../app/routes/embed.ts';
import { routes } from '../../../app/routes/routes.ts';
import { useHash } from '../../../app/routes/use-route.ts';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { NotLoaded } from '../../../app/widgets/lazy-part.tsx';
import { Frame, NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { type Play, usePlay } from '../../frame/ui/use-play.ts';
import { type Found, find, type InCourse } from '../../path/ui/linked.ts';
import { useText } from '../../path/ui/texts.ts';
import { type Challenge, readChallenge } from '../model/challenge.ts';
import { scoreWords } from '../model/score.ts';
import { DELIVER, NEXT_TRY, type Turn, WAIT } from '../model/standing.ts';
import { ActMenu, Offers, type OpenMenu } from './act-menu.tsx';
import { keptOf } from './challenge-progress.ts';
import { Evidence } from './evidence.tsx';
import { begin, type Game, hinted, predicted, scoreOf, startAgain, take, undo, untold } from './game.ts';
import { HandInButton, playWith } from './hand-in-form.tsx';
import { Head, timeWords } from './head.tsx';
import { Task } from './task.tsx';
import { useNextChallenge } from './use-next-challenge.ts';
import '../../../app/widgets/shared.css';
import './challenge.css';

type Change = Play<Game>['change'];

/** The pictures in which a replica can be clicked. */
const WITH_RING = ['ring', 'both', 'ring and votes'];

export function ChallengeScreen() {
  const hash = useHash();
  const read = routes.challenge.read(hash);
  const text = useText('challenge', read?.ok ? read.value.id : '');
  if (text === 'failed') return <NotLoaded />;
  if (text === 'loading') return <NotOpen door="challenges" what="challenge" problem={null} />;
  if (!read?.ok) return <NotOpen door="challenges" what="challenge" problem={read?.problem ?? null} />;
  const { id, seed, file } = read.value;
  const found = find({ kind: 'challenge', id }, file, readChallenge);
  if ('problem' in found) return <NotOpen door="challenges" what="challenge" problem={found.problem} />;
  return <Opened key={hash} {...found} seed={seed} />;
}

function Opened({ read: challenge, course, seed }: Found<Challenge> & { readonly seed: number | undefined }) {
  const play = usePlay<Game>(`${challenge.id} ${seed}`, (page) => begin(page, challenge, seed), 'challenge');
  if (play.state === null) return <NotOpen door="challenges" what="challenge" problem={play.problem} />;
  return <Played game={play.state} course={course} busy={play.busy} change={play.change} />;
}

interface PlayedProps extends Pick<Play<Game>, 'busy' | 'change'> {
  readonly game: Game;
  readonly course: InCourse | null;
}

function Played({ game: played, course, busy, change }: PlayedProps) {
  const player = clipPlayerOf(usePage());
  const isSeen = useHasSeen(played.clip, played.clip.to);
  const game = isSeen ? played : untold(played);
  const [menu, setMenu] = useState<OpenMenu | null>(null);
  const { challenge, standing } = game;
  const { offers, outcome, show } = standing;
  const next = useNextChallenge(challenge.id, outcome === 'solved' && course === null && !isEmbedded());
  const press = (turn: Turn) => {
    setMenu(null);
    // A faster player first sees that the try is over.
    if (played.standing.outcome !== null) void player.finish();
    else change((page, now) => take(page, now, turn));
  };
  // An act happens at the end of the last turn, so its menu belongs to that picture.
  const openMenu = (opened: OpenMenu | null) => {
    if (opened !== null) void player.finish();
    setMenu(opened);
  };
  const wait = { label: `${WAIT} ${timeWords(challenge.waitMs)}`, act: () => press(WAIT) };
  const seats = WITH_RING.includes(show) ? [] : [...new Set(offers.flatMap(({ replica }) => replica ?? []))];
  return (
    <Frame
      door="challenges"
      here={challenge.title}
      up={course?.up}
      aside={
        <Scores
          game={played}
          isSolved={outcome === 'solved'}
          isPending={outcome !== played.standing.outcome}
        />
      }
      head={<Head game={game} />}
      task={
        <Task game={game} onPredict={(possible) => change(async (_, now) => predicted(now, possible))}>
          {seats.map((replica) => (
            <button
              key={replica}
              type="button"
              className="button"
              data-replica={replica}
              onClick={({ currentTarget }) => openMenu({ replica, anchor: currentTarget })}
            >
              R{replica} …
            </button>
          ))}
          <Offers offers={offers.filter(({ replica }) => replica === null)} onTurn={press} />
        </Task>
      }
      buttons={buttonsOf(game, change)}
      second={outcome === null ? wait : undefined}
      main={
        outcome === null ? { label: DELIVER, act: () => press(DELIVER) } : onwards(game, course, change, next)
      }
      busy={busy}
    >
      <Table game={game} menu={busy || outcome !== null ? null : menu} setMenu={openMenu} press={press} />
    </Frame>
  );
}

interface ScoresProps {
  readonly game: Game;
  readonly isSolved: boolean;
  /** The last turn still plays. A new best score would tell its outcome early. */
  readonly isPending: boolean;
}

/** A hand-in has the whole game, also while its last turn still plays. */
function Scores({ game, isSolved, isPending }: ScoresProps) {
  const { id, par } = game.challenge;
  const best = isPending ? undefined : keptOf(id)?.best;
  return (
    <div className="course-aside">
      <span className="challenge-scores">
        <strong>{scoreWords(scoreOf(game))}</strong>
        <span>par: {scoreWords(par)}</span>
        {best !== undefined && <span className="challenge-best">your best: {scoreWords(best)}</span>}
      </span>
      {!isSolved && <HandInButton game={game} />}
    </div>
  );
}

function buttonsOf({ challenge, standing, turns, hints }: Game, change: Change): readonly Press[] {
  const isSolved = standing.outcome === 'solved';
  const count = standing.words.hints.length;
  // The answer for this seed is no secret any more.
  const anotherSeed = () => playWith(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0);
  return [
    { label: 'Undo', act: turns.length === 0 || isSolved ? null : () => change(undo) },
    {
      label: 'Start again',
      act: isSolved && challenge.seed === 'by name' ? anotherSeed : () => change(startAgain),
    },
    {
      label: hints < count ? 'Hint (+1 move)' : 'Hint',
      act: isSolved || count === 0 ? null : () => change(async (_, now) => hinted(now)),
    },
  ];
}

/** The main button at the end of a try. */
function onwards({ standing }: Game, course: InCourse | null, change: Change, next: Press): Press {
  if (standing.outcome !== 'solved') return { label: NEXT_TRY, act: () => change(startAgain) };
  if (course !== null) return { label: course.next.label, act: () => location.assign(course.next.hash) };
  if (isEmbedded()) return { label: 'Play again', act: () => change(startAgain) };
  return next;
}

interface TableProps {
  readonly game: Game;
  readonly menu: OpenMenu | null;
  readonly setMenu: (menu: OpenMenu | null) => void;
  readonly press: (turn: Turn) => void;
}

/** The picture, and the menu of the replica that was clicked. */
function Table({ game, menu, setMenu, press }: TableProps) {
  const { store } = usePage();
  const replicas = useUi((state) => state.info?.replicas ?? 0);
  const { show, evidence, outcome, liars, offers } = game.standing;
  const look = (replica: number) => {
    setMenu(null);
    void store.getState().actions.setLocalView(replica);
  };
  return (
    <div className={evidence === null ? 'challenge-table' : 'challenge-table has-evidence'}>
      <Shown
        name={evidence === null ? show : 'ring'}
        onReplica={(replica, anchor) => outcome === null && setMenu({ replica, anchor })}
        marked={menu === null ? [] : [menu.replica]}
        yours={liars}
      />
      {evidence !== null && <Evidence {...evidence} replicas={replicas} isOpen={outcome === null} />}
      {menu !== null && (
        <ActMenu
          key={menu.replica}
          {...menu}
          offers={offers}
          onTurn={press}
          onClose={() => setMenu(null)}
          onLook={evidence === null ? null : () => look(menu.replica)}
        />
      )}
    </div>
  );
}
