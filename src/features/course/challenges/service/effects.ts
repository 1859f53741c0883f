/** What one `do:` line would do now: an act of the language, or one of the acts that only challenges have. */
import { hiddenLiar } from '../../../../core/scenario/hidden.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import { Mistake, NotNow } from '../../script/model/mistake.ts';
import { parseCommands } from '../../script/service/acts.ts';
import { fillForParsing } from '../../script/service/blanks.ts';
import { matchPhrase, type Phrase, type PhraseArguments } from '../../script/service/phrase.ts';
import { frameAt } from '../../script/service/reading.ts';
import { stretchOf } from '../../script/service/script-state.ts';
import { hasContradiction } from '../model/challenge-state.ts';
import { deceitCommands, deceitWords, withVictims } from './deceit.ts';
import { hidesLiar, type Try } from './state.ts';

export interface ActEffect {
  readonly commands?: readonly Intervention[];
  readonly change?: Partial<Try>;
  /** The player sees the act, but may not choose it, for this reason. */
  readonly refused?: string;
}

interface OwnPhrase extends Phrase {
  effect(slots: PhraseArguments, now: Try): ActEffect;
}

function deceitPhrase(verb: 'deceive' | 'undeceive', isOneSlot: boolean): OwnPhrase {
  const limit = isOneSlot ? ' about the first slot' : '';
  return {
    form: `let <replica> ${verb} <replicas>${limit}`,
    example: `let R0 ${verb} R3${limit}`,
    means: 'changes whom it lies to',
    effect({ replica, replicas }, { deceit: before, scene }) {
      const deceit = withVictims(before, replica, replicas, verb === 'deceive');
      if (deceit === null) throw new NotNow('expected a change of the lie, found none');
      const frame = frameAt(stretchOf(scene));
      return {
        commands: deceitCommands(deceit, frame, isOneSlot),
        change: { deceit, says: deceitWords(deceit, frame) },
      };
    },
  };
}

const own: readonly OwnPhrase[] = [
  ...[true, false].flatMap((isOneSlot) => [
    deceitPhrase('deceive', isOneSlot),
    deceitPhrase('undeceive', isOneSlot),
  ]),
  {
    form: 'ask <replica>',
    example: 'ask R1',
    means: 'fills its column of the evidence',
    effect({ replica }, now) {
      checkHidden(now);
      if (now.asked.includes(replica)) return { refused: 'Its answers are in the table.' };
      return { change: { asked: [...now.asked, replica] } };
    },
  },
  {
    form: 'accuse <replica>',
    example: 'accuse R1',
    means: 'names the hidden liar',
    effect({ replica }, now) {
      checkHidden(now);
      if (!hasContradiction(now.statements))
        return { refused: 'You need to find a contradiction before you can accuse a replica.' };
      const { seed, scenario } = now.scene.run.session;
      if (replica === hiddenLiar(seed, scenario.protocol.replicas)) return { change: { isCaught: true } };
      return {
        change: { says: `R${replica} is honest. None of the messages that it signed contradict each other.` },
      };
    },
  },
];

export function parseEffect(written: string, now: Try): ActEffect {
  const at = stretchOf(now.scene);
  const text = fillForParsing(written, now.scene, at);
  const found = matchPhrase(own, text, at.run);
  return found === null ? { commands: parseCommands(text, at) } : found.phrase.effect(found.slots, now);
}

function checkHidden(now: Try): void {
  if (!hidesLiar(now))
    throw new Mistake('expected a scenario with a hidden liar for this action, found none');
}
