/** Asks for the student's name. Where the name chooses the run, that happens before the first move. */
import { useId, useState } from 'react';
import { create } from 'zustand';
import { Button } from '../../../../app/widgets/button.tsx';
import { isPreview } from '../../path/ui/preview.ts';
import type { GameView } from './game.ts';
import { fitsName, ownSeed, player } from './student.ts';

/** The challenges that the visitor plays without a name. */
const practised = new Set<string>();

const useRenames = create(() => 0);

/** For a screen on which the name chooses the whole challenge. */
export function usePlayerName(): string {
  useRenames();
  return player.name;
}

export function setPlayerName(name: string): void {
  player.name = name;
  useRenames.setState((count) => count + 1);
}

export interface Naming {
  /** No move is possible until the form is answered. */
  readonly isAsked: boolean;
  /** Null: the visitor only practises. */
  readonly answer: (name: string | null) => void;
  /** Leaves a practice run for the student's own. */
  readonly playOwnRun: () => void;
  readonly askAgain: () => void;
}

/** The editor's preview asks for no name, because its author plays the seed of the file. */
export function useNaming(game: GameView): Naming {
  const { challenge, standing } = game;
  const [, render] = useState({});
  const isUnknown = player.name === '' && !practised.has(challenge.id) && !isPreview();
  const answer = (name: string | null) => {
    if (name === null) practised.add(challenge.id);
    else playAs(game, name);
    render({});
  };
  const askAgain = () => {
    practised.delete(challenge.id);
    setPlayerName('');
    render({});
  };
  const playOwnRun = () => (player.name === '' ? askAgain() : answer(player.name));
  return {
    isAsked: challenge.seed === 'by name' && isUnknown && standing.outcome !== 'solved',
    answer,
    playOwnRun,
    askAgain,
  };
}

export function NameForm({
  hasMoves,
  answer,
}: {
  readonly hasMoves: boolean;
  readonly answer: Naming['answer'];
}) {
  const [name, setName] = useState('');
  const heading = useId();
  return (
    <form
      className="challenge-name"
      aria-labelledby={heading}
      data-in-view
      onSubmit={(submit) => {
        submit.preventDefault();
        answer(name);
      }}
    >
      <h2 id={heading}>{hasMoves ? 'Who is playing?' : 'Will you hand in your solution?'}</h2>
      <p>
        {hasMoves
          ? 'Type the same name or id as before to continue your game.'
          : 'If not, press “Only practise”. Otherwise type your name or id, because it chooses your run.'}
      </p>
      <NameField name={name} onChange={setName} />
      <div>
        <button type="submit" className="button large primary">
          {hasMoves ? 'Go on' : 'Start'}
        </button>
        <Button look="large" onClick={() => answer(null)}>
          Only practise
        </Button>
      </div>
    </form>
  );
}

export function NameField({
  name,
  onChange,
}: {
  readonly name: string;
  readonly onChange: (name: string) => void;
}) {
  return (
    <label>
      Your name or id{' '}
      <input
        className="input"
        value={name}
        maxLength={200}
        autoComplete="name"
        pattern=".*[\p{L}\p{N}].*"
        required
        onChange={({ target }) => onChange(target.value)}
      />
    </label>
  );
}

/** True if the open game cannot be handed in under the player's name. */
export function isPractice({ challenge, seed }: GameView): boolean {
  return !fitsName(challenge, seed, player.name);
}

/** Opens the run of this name, unless it is open. */
export function playAs(game: GameView, name: string): void {
  setPlayerName(name);
  if (game.challenge.seed === 'by name' && isPractice(game))
    playWith(ownSeed(game.challenge, name) ?? game.seed);
}

/** The open challenge with another seed. */
export function playWith(seed: number): void {
  const [path, query] = location.hash.split('?');
  const asked = new URLSearchParams(query);
  asked.set('seed', String(seed));
  location.replace(`${path}?${asked}`);
}
