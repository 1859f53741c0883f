/** Hands in the best solution, or else the open try, as a file or a link. */

import { Popover } from 'radix-ui';
import { type ReactNode, useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { copyText } from '../../../../app/widgets/copy.ts';
import { download, fileName } from '../../../../app/widgets/download.ts';
import { useSaveState } from '../../path/ui/course-site.ts';
import type { HandIn } from '../model/hand-in.ts';
import { fitsIntoLink, handInHash } from '../model/hand-in-link.ts';
import { compareScores, scoreWords } from '../model/score.ts';
import { bestHandIn, type GameView, scoreWithHints } from './game.ts';
import { isPractice, NameField, playAs } from './name-form.tsx';
import { bestSolution, player } from './student.ts';

export const LINK_COPIED = 'The link has been copied.';

export function saveHandIn(file: HandIn): void {
  const text = `${JSON.stringify(file, null, 2)}\n`;
  download(`${fileName('hand-in', file.handIn.challenge)}.json`, text, 'application/json');
}

/** Returns the sentence that says what came of it. */
export async function copyHandIn(file: HandIn): Promise<string> {
  if (!fitsIntoLink(file)) return 'It is too long for a link. Save the file instead.';
  const isCopied = await copyText(new URL(handInHash(file), location.href).href);
  return isCopied ? LINK_COPIED : 'The browser did not copy it. Save the file instead.';
}

/** Says what a course site does with the moves. Null if the student has to hand them in. */
export function useSiteMessage(game: GameView): string | null {
  const state = useSaveState(game.challenge.id);
  if (state === undefined || isPractice(game)) return null;
  if (state === 'saving') return 'Your solution is being sent to the course site.';
  return state === 'saved' ? 'The course site has saved your solution.' : null;
}

export function HandInButton({ game }: { readonly game: GameView }) {
  const siteMessage = useSiteMessage(game);
  if (siteMessage !== null) return null;
  return (
    <Popover.Root>
      <Popover.Trigger className="button">Hand in</Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="act-menu" aria-label="Hand in" sideOffset={6} collisionPadding={8}>
          <HandInForm game={game} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface HomeworkProps {
  readonly game: GameView;
  /** The student has pressed the main button. */
  readonly isOpen: boolean;
}

export function HomeworkHandIn({ game, isOpen }: HomeworkProps): ReactNode {
  if (isOpen) return <HandInForm game={game} isMain />;
  return <p data-in-view>Your teacher gets it only if you hand it in.</p>;
}

interface FormProps {
  readonly game: GameView;
  /** The form replaces the screen's main button, so it takes over its look and its focus. */
  readonly isMain?: boolean;
}

export function HandInForm({ game, isMain = false }: FormProps): ReactNode {
  const [name, setName] = useState(player.name);
  const [said, say] = useState('');
  const handIn = bestHandIn(game, name.trim());
  const save = () => {
    if (handIn === null) return playAs(game, name);
    player.name = name;
    saveHandIn(handIn);
    say('Now send the file to your teacher.');
  };
  const copy = async (file: HandIn) => {
    player.name = name;
    const result = await copyHandIn(file);
    say(result === LINK_COPIED ? `${result} Now send it to your teacher.` : result);
  };
  const rename = (typed: string) => {
    setName(typed);
    say('');
  };
  return (
    <form
      className="challenge-hand-in"
      ref={isMain ? focusName : undefined}
      onSubmit={(submit) => {
        submit.preventDefault();
        save();
      }}
    >
      <NameField name={name} onChange={rename} />
      <button type="submit" className={isMain ? 'button primary' : 'button'}>
        {handIn === null && name.trim() !== '' ? 'Play my own run' : 'Save submission'}
      </button>
      {handIn !== null && (
        <Button onClick={({ currentTarget }) => currentTarget.form?.reportValidity() && void copy(handIn)}>
          Copy it as a link
        </Button>
      )}
      <span className="hint" role="status">
        {said || contentWords(game, name.trim(), handIn !== null)}
      </span>
    </form>
  );
}

function focusName(form: HTMLFormElement | null): void {
  form?.querySelector('input')?.focus();
}

function contentWords(game: GameView, name: string, canHandIn: boolean): string {
  const best = bestSolution(game.challenge, name);
  // The banner above says the same, and a phone needs the line for its picture.
  if (best && game.standing.outcome === 'solved' && compareScores(best.score, scoreWithHints(game)) === 0)
    return '';
  if (best !== undefined) return `Your submission contains your best solution: ${scoreWords(best.score)}.`;
  if (canHandIn) return 'This try is not solved yet. You can hand it in anyway.';
  return name === ''
    ? 'Type the name or id that you played with.'
    : 'This name belongs to a different run. Check its spelling, or play that run.';
}
