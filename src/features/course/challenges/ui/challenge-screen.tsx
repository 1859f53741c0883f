/** The screen of a challenge. The player acts on the replicas and delivers; the run is judged by itself. */

import { Lightbulb, RotateCcw, Undo2 } from 'lucide-react';
import { useMemo, useState } from 'react';
import { isEmbedded } from '../../../../app/routes/embed.ts';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { useHash, useReadRoute } from '../../../../app/routes/use-route.ts';
import { usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { lazyPart, NotLoaded } from '../../../../app/widgets/lazy-part.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { useResolved } from '../../../../app/widgets/use-resolved.ts';
import { Frame, NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { type PlayState, usePlay } from '../../frame/ui/use-play.ts';
import { READY_CLASSES } from '../../path/model/ready-class.ts';
import { useLastImport } from '../../path/ui/last-import.ts';
import {
  type CourseLink,
  findLinkedItem,
  type InCourse,
  type LinkedFile,
  NOT_BUILT_IN,
} from '../../path/ui/linked.ts';
import { isPreview } from '../../path/ui/preview.ts';
import { routes } from '../../path/ui/routes.ts';
import { useText } from '../../path/ui/texts.ts';
import { useHasSeen } from '../../picture/ui/clip-controls.tsx';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import { type Challenge, readChallenge } from '../model/challenge.ts';
import { DELIVER, NEXT_TRY, type PlayerTurn, WAIT } from '../model/challenge-state.ts';
import { asksWhy } from '../model/explanation.ts';
import { scoreWords } from '../model/score.ts';
import { ActMenu, Offers, type OpenFaultMenu } from './act-menu.tsx';
import { AuditRules, AuditTabs, describeRepair, useAudit } from './audit.tsx';
import { savedProgress } from './challenge-progress.ts';
import { Evidence } from './evidence.tsx';
import { Explain } from './explain.tsx';
import {
  type GameView,
  hidesRule,
  isJudged,
  openGame,
  playOn,
  replaceTurns,
  runToEnd,
  scoreWithHints,
  startAgain,
  takeTurn,
  undo,
  withNextHint,
  withoutLastOutcome,
  withPrediction,
} from './game.ts';
import { HandInButton, HandInForm, HomeworkHandIn } from './hand-in-form.tsx';
import { Head, timeWords } from './head.tsx';
import { LieControls, listOtherOffers } from './lie-controls.tsx';
import { openLies } from './lying.ts';
import { NameForm, playWith, useNaming } from './name-form.tsx';
import { GamePicture } from './picture.tsx';
import { bestSolution, isChosenByName, player as student } from './student.ts';
import { asksPrediction, Narration, ownAnnouncement, Task } from './task.tsx';
import './challenge.css';

const ALL: CourseLink = { label: 'All challenges', hash: '#/challenges' };

const ChallengeTools = lazyPart(() => import('./tools.tsx'), 'ChallengeTools');

type Change = PlayState<GameView>['change'];

/** The pictures in which a replica can be clicked. */
const WITH_RING = ['ring', 'both', 'ring and votes'];

export function ChallengeScreen() {
  const hash = useHash();
  const read = useReadRoute(routes.challenge);
  const asked = read?.ok ? read.value : undefined;
  const text = useText('challenge', asked?.id, asked?.file);
  if (text === 'failed') return <NotLoaded />;
  if (text === 'loading') return <NotOpen navPage="challenges" what="challenge" problem={null} />;
  if (!read?.ok && !hash.includes('?')) return <UnknownAddress />;
  if (!read?.ok) return <NotOpen navPage="challenges" what="challenge" problem={read?.problem ?? null} />;
  const { id, seed, file, homework } = read.value;
  const found = findLinkedItem({ kind: 'challenge', id }, file, readChallenge);
  if (found === NOT_BUILT_IN) return <UnknownAddress />;
  if ('problem' in found) return <NotOpen navPage="challenges" what="challenge" problem={found.problem} />;
  const readyClass = READY_CLASSES.find(({ title }) => title === found.course?.up.label);
  const isPlayedInClass = readyClass?.parts.some((part) => part.id === id);
  const isAssigned = homework !== undefined || (file !== undefined && !isPlayedInClass);
  // A course site collects the solutions itself.
  const isHomework = isAssigned && student.site === null && !isPreview() && !isEmbedded();
  return <OpenedChallenge key={hash} {...found} seed={seed} isHomework={isHomework} />;
}

interface OpenedProps extends LinkedFile<Challenge> {
  readonly seed: number | undefined;
  readonly isHomework: boolean;
}

export function OpenedChallenge({ read: challenge, course, seed, isHomework }: OpenedProps) {
  const lastImport = useLastImport();
  const play = usePlay<GameView>(
    `${challenge.id} ${seed} ${lastImport}`,
    (page) => openGame(page, challenge, seed),
    'challenge',
  );
  if (play.state === null) return <NotOpen navPage="challenges" what="challenge" problem={play.problem} />;
  return (
    <Played
      game={play.state}
      course={course}
      isHomework={isHomework}
      busy={play.busy}
      change={play.enqueue}
    />
  );
}

interface PlayedProps extends Pick<PlayState<GameView>, 'busy' | 'change'> {
  readonly game: GameView;
  readonly course: InCourse | null;
  readonly isHomework: boolean;
}

function Played({ game: played, course, isHomework, busy, change }: PlayedProps) {
  const services = usePage();
  const named = useNamed();
  const player = getClipPlayer(services);
  const isSeen = useHasSeen(played.clip, played.clip.to);
  const game = isSeen ? played : withoutLastOutcome(played);
  const [menu, setMenu] = useState<OpenFaultMenu | null>(null);
  const [handedGame, setHandedGame] = useState<GameView | null>(null);
  const [isExplaining, setExplaining] = useState(false);
  const naming = useNaming(played);
  const audit = useAudit(played, change);
  const { challenge, standing, lying } = game;
  const { outcome } = standing;
  const next = useNextChallenge(challenge.id, outcome === 'solved' && course === null && !isEmbedded());
  if (isExplaining) return <Explain game={played} change={change} onBack={() => setExplaining(false)} />;
  const press = (turn: PlayerTurn) => {
    setMenu(null);
    audit.showRules(false);
    change(async (page, now) => {
      if (!isJudged(now)) return takeTurn(page, now, turn);
      // A faster player first sees that the try is over.
      await player.finish();
      return now;
    });
  };
  // An act happens at the end of the last turn, so its menu belongs to that picture.
  const openMenu = (opened: OpenFaultMenu | null) => {
    if (opened !== null) void player.finish();
    setMenu(opened);
  };
  // A click shows the replica's lies on the ring, or else its menu.
  const openReplica = (opened: OpenFaultMenu) => {
    const isLiar = services.store.getState().frame?.replicas[opened.replica]?.behaviour !== 'honest';
    if (standing.evidence !== null || (challenge.budget.liars === 0 && !isLiar)) return openMenu(opened);
    setMenu(null);
    change(async (page, now) => {
      await player.finish();
      if (isJudged(now) || now.lying?.liar === opened.replica) return now;
      const next = await openLies(page, now, opened.replica);
      if (next.lying === undefined) setMenu(opened);
      return next;
    });
  };
  const wait = { label: `${WAIT} ${timeWords(challenge.waitMs)}`, act: () => press(WAIT) };
  const deliver = { label: DELIVER, act: () => press(DELIVER) };
  const explain = { label: 'Explain your attack', act: () => setExplaining(true) };
  const afterTry = asksWhy(challenge) && outcome === 'solved' ? explain : onwards(game, course, change, next);
  const main = audit.mainButton(game) ?? (isJudged(game) ? afterTry : deliver);
  const second = isJudged(game) ? { label: 'Play on', act: () => change(playOn) } : wait;
  const afterName = (button: Press): Press => (naming.isAsked ? { ...button, act: null } : button);
  const isDue = isHomework && outcome === 'solved' && !asksWhy(challenge);
  // The result of a repair needs the room of the form.
  const hidesForm = game.repair !== undefined && !isDue;
  const isFormOpen = handedGame === played;
  const handIn = { label: 'Hand in', act: () => setHandedGame(played) };
  const mainButtons = isDue
    ? { second: main, ...(!isFormOpen && { main: handIn }) }
    : {
        second: outcome === null && !audit.showsRules ? afterName(second) : undefined,
        main: afterName({ ...main, label: game.answer ? named(main.label) : main.label }),
      };
  return (
    <Frame
      navPage="challenges"
      here={challenge.title}
      language={challenge.language}
      up={course?.up}
      aside={
        asksWhy(challenge) ? (
          <Button onClick={explain.act}>Hand in</Button>
        ) : (
          <HandInButton game={played} change={change} isOffered={outcome !== 'solved' || hidesForm} />
        )
      }
      head={
        <Head
          game={game}
          news={describeRepair(game, audit, isSeen)}
          scores={<Scores game={played} isPending={outcome !== played.standing.outcome} />}
        >
          <Narration game={game} naming={naming} />
        </Head>
      }
      ignoresDoubleClick
      hasSandbox={!hidesRule(game)}
      announces={ownAnnouncement(game)}
      announcedLanguage={standing.language}
      hidesCaptions={hidesRule(game)}
      task={
        (isDue || !audit.showsRules) &&
        !hidesForm && (
          <Task
            game={game}
            naming={naming}
            handIn={
              isDue ? (
                <HomeworkHandIn game={game} change={change} isOpen={isFormOpen} />
              ) : (
                <HandInForm game={game} change={change} />
              )
            }
            onPredict={(possible) => change(async (_, now) => withPrediction(now, possible))}
            onRunToEnd={() => change(runToEnd)}
          >
            {lying !== undefined && (
              <LieControls
                lying={lying}
                hasOthers={listOtherOffers(game).some(({ replica }) => replica === lying.liar)}
                change={change}
                onOthers={openMenu}
              />
            )}
            {challenge.tools.length > 0 && <ChallengeTools game={game} isReady={isSeen} change={change} />}
            <Seats game={game} onOpen={openMenu} />
            <Offers
              language={challenge.language}
              offers={listOtherOffers(game).filter(({ replica }) => replica === null)}
              onTurn={press}
            />
          </Task>
        )
      }
      buttons={listButtons(game, change).map(afterName)}
      {...mainButtons}
      busy={busy}
    >
      {game.audit !== null && <AuditTabs audit={audit} />}
      {audit.showsRules && <AuditRules game={game} audit={audit} />}
      <Table
        game={game}
        menu={busy || isJudged(game) ? null : menu}
        setMenu={openMenu}
        onReplica={openReplica}
        press={press}
        isInert={naming.isAsked || audit.showsRules}
      />
      {naming.isAsked && <NameForm hasMoves={game.turns.length > 0} answer={naming.answer} />}
    </Frame>
  );
}

/** Where the picture has no replicas to click, each has a button. */
function Seats({
  game,
  onOpen,
}: {
  readonly game: GameView;
  readonly onOpen: (menu: OpenFaultMenu) => void;
}) {
  const named = useNamed();
  const { show, offers } = game.standing;
  const seats = WITH_RING.includes(show) ? [] : [...new Set(offers.flatMap(({ replica }) => replica ?? []))];
  return seats.map((replica) => (
    <Button
      key={replica}
      data-replica={replica}
      onClick={({ currentTarget }) => onOpen({ replica, anchor: currentTarget })}
    >
      {named(`R${replica} …`)}
    </Button>
  ));
}

interface ScoresProps {
  readonly game: GameView;
  /** The last turn still plays. A new best score would tell its outcome early. */
  readonly isPending: boolean;
}

function Scores({ game, isPending }: ScoresProps) {
  const { id, par } = game.challenge;
  // Where the name chooses the run, a practice run is not the student's best.
  const isNamed = isChosenByName(game.challenge) && student.name !== '';
  const kept = isNamed ? bestSolution(game.challenge, student.name)?.score : savedProgress(id)?.best;
  const best = isPending ? undefined : kept;
  // The par and a best score could give away the answer.
  const isAsked = asksPrediction(game) && game.possible === undefined;
  return (
    <>
      <strong>{scoreWords(scoreWithHints(game))}</strong>
      {!isAsked && par.moves > 0 && <span>par: {scoreWords(par)}</span>}
      {!isAsked && best !== undefined && <span>your best: {scoreWords(best)}</span>}
    </>
  );
}

function listButtons({ challenge, standing, turns, hints }: GameView, change: Change): readonly Press[] {
  const isSolved = standing.outcome === 'solved';
  const count = standing.words.hints.length;
  // The hidden liar of this seed is no secret any more.
  const anotherSeed = () => playWith(crypto.getRandomValues(new Uint32Array(1))[0] ?? 0);
  const buttons = [
    { label: 'Undo', icon: Undo2, act: turns.length === 0 || isSolved ? null : () => change(undo) },
    {
      label: 'Start again',
      icon: RotateCcw,
      act:
        isSolved && challenge.seed === 'by name' && standing.evidence !== null
          ? anotherSeed
          : () => change(startAgain),
    },
  ];
  const hint = {
    label: hints < count ? 'Hint (+1 move)' : 'Hint',
    icon: Lightbulb,
    act: isSolved ? null : () => change(async (_, now) => withNextHint(now)),
  };
  return count === 0 ? buttons : [...buttons, hint];
}

/** The main button at the end of a try. */
function onwards(
  { standing, answer }: GameView,
  course: InCourse | null,
  change: Change,
  next: Press,
): Press {
  // Going back would give up a try that counts.
  if (answer?.event && standing.outcome !== 'tried') {
    const { name, turns } = answer.event;
    return {
      label: `Back to before ${name}`,
      act: () => change((page, now) => replaceTurns(page, now, turns)),
    };
  }
  if (standing.outcome !== 'solved') return { label: NEXT_TRY, act: () => change(startAgain) };
  if (course !== null) return { label: course.next.label, act: () => location.assign(course.next.hash) };
  if (isEmbedded()) return { label: 'Start again', act: () => change(startAgain) };
  return next;
}

interface TableProps {
  readonly game: GameView;
  readonly menu: OpenFaultMenu | null;
  readonly setMenu: (menu: OpenFaultMenu | null) => void;
  /** Absent while a click changes what a replica hears. */
  readonly onReplica: ((opened: OpenFaultMenu) => void) | undefined;
  readonly press: (turn: PlayerTurn) => void;
  readonly isInert: boolean;
}

/** The picture, and the menu of the replica that was clicked. */
function Table({ game, menu, setMenu, onReplica, press, isInert }: TableProps) {
  const { store } = usePage();
  const replicas = useUi((state) => state.info?.replicas ?? 0);
  const { evidence, outcome } = game.standing;
  const clickReplica = (replica: number, anchor: Element) => {
    const { activeTool, actions } = store.getState();
    if (activeTool !== null) void actions.pickTarget({ kind: 'replica', replica });
    else if (!isJudged(game) && game.challenge.acts.length > 0) onReplica?.({ replica, anchor });
  };
  const look = (replica: number) => {
    setMenu(null);
    void store.getState().actions.setLocalView(replica);
  };
  return (
    <div className={evidence === null ? 'challenge-table' : 'challenge-table has-evidence'} inert={isInert}>
      <GamePicture
        game={game}
        onReplica={onReplica && clickReplica}
        marked={menu === null ? [] : [menu.replica]}
      />
      {evidence !== null && <Evidence {...evidence} replicas={replicas} isOpen={outcome === null} />}
      {menu !== null && (
        <ActMenu
          key={menu.replica}
          {...menu}
          offers={listOtherOffers(game)}
          language={game.challenge.language}
          onTurn={press}
          onClose={() => setMenu(null)}
          onLook={evidence === null ? null : () => look(menu.replica)}
        />
      )}
    </div>
  );
}

/**
 * The button that leads on from a solved challenge. It needs the table of contents, which loads only then.
 */
function useNextChallenge(id: string, isSolved: boolean): Press {
  const link = useMemo(() => (isSolved ? loadLinkAfter(id).catch(() => ALL) : null), [id, isSolved]);
  return {
    label: useResolved<CourseLink | null>(link, null)?.label ?? 'Next challenge',
    act: () => void link?.then(({ hash }) => location.assign(hash)),
  };
}

async function loadLinkAfter(id: string): Promise<CourseLink> {
  const { linkAfter } = await import('./next.ts');
  return linkAfter(id) ?? ALL;
}
