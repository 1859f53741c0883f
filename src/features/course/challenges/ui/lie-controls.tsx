/** Puts a replica's lies on the ring, and shows their question and buttons in the column. */

import { type ReactNode, useLayoutEffect } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { useWindowEvent } from '../../../../app/widgets/use-window-event.ts';
import type { ChoiceAnswer } from '../../../../session/frames/liar-choice.ts';
import type { PlayState } from '../../frame/ui/use-play.ts';
import type { Offer } from '../model/challenge-state.ts';
import type { Subject } from '../model/menu-lie.ts';
import type { OpenFaultMenu } from './act-menu.tsx';
import type { GameView, Lying } from './game.ts';
import { closeLies, selectLie, showLie } from './lying.ts';

interface LieControlsProps {
  readonly lying: Lying;
  /** True if the replica's menu has entries that the ring does not show. */
  readonly hasOthers: boolean;
  readonly change: PlayState<GameView>['change'];
  readonly onOthers: (menu: OpenFaultMenu) => void;
}

export function LieControls({ lying, hasOthers, change, onOthers }: LieControlsProps): ReactNode {
  const named = useNamed();
  const { store } = usePage();
  const { liar, lies, shown } = lying;
  const lie = lies[shown];
  useLayoutEffect(() => {
    if (lie === undefined) return;
    const choose = async ({ hears }: ChoiceAnswer) => change((page, game) => selectLie(page, game, hears));
    store.setState({ taskChoice: { choice: lie.choice, names: lie.names, choose } });
  }, [store, lie, change]);
  useLayoutEffect(() => () => store.setState({ taskChoice: null }), [store]);

  // These buttons disappear with the choice, so the focus returns to the replica.
  const findLiar = () => document.querySelector<SVGElement>(`.challenge-table [data-replica="${liar}"]`);
  const close = () => {
    findLiar()?.focus();
    change(async (_, game) => closeLies(game));
  };
  useWindowEvent('keydown', ({ key, defaultPrevented }) => {
    if (key === 'Escape' && !defaultPrevented) close();
  });
  if (lie === undefined) return null;
  return (
    <div className="challenge-lies" data-in-view>
      <h2 aria-live="polite">{named(`You are R${liar}. ${askAbout(lie.subject)}`)}</h2>
      <div>
        {lies.length > 1 &&
          lies.map(({ subject }, index) => (
            <Button
              key={nameSubject(subject)}
              aria-pressed={index === shown}
              onClick={() => change(async (_, game) => showLie(game, index))}
            >
              {named(nameSubject(subject))}
            </Button>
          ))}
        {hasOthers && (
          <Button
            onClick={({ currentTarget }) => onOthers({ replica: liar, anchor: findLiar() ?? currentTarget })}
          >
            Other actions…
          </Button>
        )}
        <Button onClick={close}>Done</Button>
      </div>
    </div>
  );
}

function askAbout({ isStanding, besides }: Subject): string {
  if (isStanding) return 'What do you tell each replica from now on?';
  return besides === undefined ? 'What do you tell each replica?' : 'What else do you tell each replica?';
}

function nameSubject({ about, isStanding, besides }: Subject): string {
  if (isStanding) return 'From now on';
  return besides === undefined ? about.type : `Another ${about.type}`;
}

/** The offers that the ring does not show. */
export function listOtherOffers({ standing, lying }: GameView): readonly Offer[] {
  const drawn = new Set(lying?.lies.flatMap(({ moves }) => moves.map(({ turn }) => turn)));
  return standing.offers.filter(({ turn, gesture }) => gesture === undefined && !drawn.has(turn));
}
