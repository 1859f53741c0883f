/** Plays the scenes of a story one after another. */
import { type StoryPlayback, useStory } from '../../../app/lab/use-story.ts';
import { useMedia } from '../../../app/widgets/use-media.ts';
import type { StoryScene } from '../game/story-scenes.ts';
import { phaseNames, type waitingWords } from '../text/picture.ts';

/**
 * A spectator starts the story with Play. With reduced motion, so does a player, and each decision then
 * leads straight to the next one.
 * @param first the scene at which a new list of scenes starts to play
 */
export function usePlayback(scenes: readonly StoryScene[], first: number, isPlayer: boolean): StoryPlayback {
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  return useStory(scenes, {
    first: isStill && first > 0 ? scenes.length - 1 : first,
    autoplay: isPlayer && !isStill,
    durationMs: (at) => durationMs(scenes, at),
  });
}

/** A new sentence needs time to be read, but a repeated one does not. */
function durationMs(scenes: readonly StoryScene[], at: number): number {
  const did = scenes[at]?.event.did;
  const isRepeated = did === scenes[at - 1]?.event.did;
  if (did === 'tick') return isRepeated ? 250 : 1_500;
  return isRepeated ? 1_000 : 3_500;
}

export function waitingFor({ dial, batch }: StoryScene): keyof typeof waitingWords {
  return dial === null || (dial.kind === 'withdrawal' && batch !== 'none') ? 'window' : dial.kind;
}

interface Phase {
  readonly name: string;
  readonly from: number;
  /** Its last scene, which shows what came of it. */
  goal: number;
}

/** A phase that occurs twice is listed only the first time. */
export function phasesOf(scenes: readonly StoryScene[]): readonly Phase[] {
  const phases: Phase[] = [];
  for (const [at, scene] of scenes.entries()) {
    const isWindow = scene.event.did === 'tick' && waitingFor(scene) === 'window';
    const name = phaseNames[scene.isResult ? 'end' : isWindow ? 'window' : scene.event.did];
    const phase = phases.find((known) => known.name === name);
    if (phase === undefined) phases.push({ name, from: at, goal: at });
    else if (phase.goal === at - 1) phase.goal = at;
  }
  return phases;
}
