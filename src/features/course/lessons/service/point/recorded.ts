/** Finds the reason that a line `point: why …` names. It is the one that the sandbox would draw. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { ReplicaEvent } from '../../../../../core/kernel/trace.ts';
import type { Fact } from '../../../../../session/frames/narration.ts';
import type { Explanation, ShownReason } from '../../../../../session/frames/reason.ts';
import { createTelling } from '../../../../../session/narration/narrate.ts';
import { factReason } from '../../../../../session/narration/reasons/fact-reason.ts';
import { forkReason } from '../../../../../session/narration/reasons/fork.ts';
import { findWait, showWait } from '../../../../../session/narration/reasons/wait.ts';
import type { Telling } from '../../../../../session/narration/sentences/facts.ts';
import { Mistake } from '../../../script/model/mistake.ts';
import { type EventPhrase, events } from '../../../script/service/events.ts';
import {
  matchPhrase,
  type Phrase,
  type PhraseArguments,
  unknownPhraseError,
} from '../../../script/service/phrase.ts';
import { boardAt, frameAt } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';

interface ReasonPhrase extends Phrase {
  /** Undefined if the run has no such reason. */
  find(slots: PhraseArguments, scene: ScriptState): ShownReason | undefined;
}

const phrases: readonly ReasonPhrase[] = [
  {
    form: '<replica> waits',
    example: 'R3 waits',
    means: 'what it has, and what is missing',
    find: ({ replica }, scene) => findWaitReason(replica, scene),
  },
  {
    form: '<word> is broken',
    example: 'agreement is broken',
    means: 'the two quorums of a fork',
    find: ({ word }, scene) => findForkReason(word, scene),
  },
  ...events.map((phrase) => ({
    ...phrase,
    find: (slots: PhraseArguments, scene: ScriptState) => findEventReason(phrase, slots, scene),
  })),
];

interface RecordedReason extends Explanation {
  readonly replica: ReplicaId;
  /** True if the picture shows its replica in another view by now. */
  readonly isPast: boolean;
}

export function findRecordedReason(text: string, scene: ScriptState): RecordedReason {
  const found = matchPhrase(phrases, text, scene.run);
  if (found === null) throw unknownPhraseError('an event or a wait', phrases, text);
  const reason = found.phrase.find(found.slots, scene);
  if (reason === undefined)
    throw new Mistake(`expected a recorded reason why '${text}', found none up to this moment of the run`);
  const { viewer } = scene;
  if (viewer !== null && (reason.replica !== viewer || reason.parts[0]?.form === 'quorums'))
    throw new Mistake(`expected a reason of R${viewer}, because only its view is shown, found '${text}'`);
  return {
    parts: reason.parts,
    outcome: reason.outcome,
    names: reason.names,
    ...(reason.blockNames && { blockNames: reason.blockNames }),
    replica: reason.replica,
    isPast: hasMovedOn(reason, scene),
  };
}

/** A diagram, a chain and a graph also show the earlier views. */
function hasMovedOn({ replica, event }: ShownReason, scene: ScriptState): boolean {
  const now = stretchOf(scene);
  const board = boardAt(now);
  const showsHistory = scene.show === 'diagram' || (scene.show !== 'ring' && board && !('columns' in board));
  if (event === null || showsHistory) return false;
  const viewAt = (to: number): number | undefined => frameAt({ ...now, to }).replicas[replica]?.glyph?.view;
  return viewAt(event + 1) !== viewAt(now.to);
}

/** A replica cannot know why a message is missing, so its own view leaves that out. */
function findWaitReason(replica: ReplicaId, scene: ScriptState): ShownReason | undefined {
  const telling = tellingAt(scene, scene.cursor);
  const wait = findWait(replica, telling);
  if (wait === undefined) return undefined;
  const missing = scene.viewer === null ? wait.missing : wait.missing.map(({ from }) => ({ from }));
  return showWait(replica, { ...wait, missing }, telling);
}

function findForkReason(property: string, scene: ScriptState): ShownReason | undefined {
  const telling = tellingAt(scene, scene.cursor);
  const { broken } = telling.frame;
  return broken?.property === property ? forkReason(broken, telling) : undefined;
}

function findEventReason(
  phrase: EventPhrase,
  slots: PhraseArguments,
  scene: ScriptState,
): ShownReason | undefined {
  const event = findLatestStep(phrase, slots, scene);
  if (event === undefined) return undefined;
  const { earlier } = tellingAt(scene, event.index + 1);
  const facts = earlier.filter((fact) => fact.event === event.index);
  // One step can apply several rules.
  const isNamed = ({ code, message }: Fact): boolean => code === slots.rule || message?.type === slots.type;
  const candidates = slots.rule === '' ? [...facts.filter(isNamed), ...facts] : facts.filter(isNamed);
  // The values get the letters that they have at the end of the beat.
  const telling = tellingAt(scene, scene.cursor);
  return candidates.map((fact) => factReason(fact, telling)).find(Boolean);
}

function findLatestStep(
  phrase: EventPhrase,
  slots: PhraseArguments,
  { run, cursor }: ScriptState,
): ReplicaEvent | undefined {
  for (let index = cursor - 1; index >= 0; index--) {
    const event = run.recording.event(index);
    if (event === undefined) break;
    if (event.kind === 'replica' && phrase.happens(slots, event, run)) return event;
  }
  return undefined;
}

/** The frame includes its board, which holds the letters of blocks. */
function tellingAt(scene: ScriptState, cursor: number): Telling {
  const range = { ...stretchOf(scene), to: cursor };
  boardAt(range);
  return createTelling(scene.run, frameAt(range));
}
