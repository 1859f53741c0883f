/**
 * What a caption can point at: the marks of the picture as its viewer sees it, and the messages that have
 * arrived. A frame shows only what its last event did to a message, but a caption speaks of the whole step.
 */

import { findRefusal } from '../../../../../core/kernel/effect.ts';
import type { Endpoint } from '../../../../../core/kernel/ids.ts';
import type { Envelope } from '../../../../../core/kernel/trace.ts';
import { withBoard } from '../../../../../session/board/board-of.ts';
import type { FlightEnd, Frame } from '../../../../../session/frames/frame.ts';
import { toFlight } from '../../../../../session/frames/frame-of.ts';
import type { StepFocus } from '../../../../../session/frames/step-focus.ts';
import { findArrowEnd } from '../../../../../session/history/arrows.ts';
import { frameAt } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { hasRing, keyMarks, listMarks, messageMark, type PictureMark } from './marks.ts';
import { findNames, type ResolvedName, resolveNames } from './names.ts';

export interface FocusTargets {
  readonly frame: Frame;
  readonly marks: readonly PictureMark[];
  /** The rows of the card. They are pale only beside a row that is in focus. */
  readonly rows: readonly PictureMark[];
  /** The message on the card. */
  readonly envelope?: Envelope | undefined;
  /** The entries of the key below a ring that has no board. */
  readonly key: readonly PictureMark[];
  /** Messages that are drawn only if the step names them. */
  readonly arrived: ReadonlyMap<PictureMark, FlightEnd>;
  /** The messages that were refused during the step. */
  readonly refused: readonly PictureMark[];
  /** The protocol's types of message. */
  readonly types: readonly string[];
}

/** The search for arrived messages goes back this many events. */
const MAX_EVENTS = 500;
/** More arrived messages than this would crowd the ring. Then only those of one receiver are drawn. */
const MAX_ARRIVED = 4;

/**
 * @param from where the step's part of the run begins
 * @param requests by client: the letter that its request will get
 */
export async function describePicture(
  scene: ScriptState,
  from: number,
  requests: StepFocus['requests'],
): Promise<FocusTargets> {
  const { run, viewer, show } = scene;
  const seen = await readVisibleFrame(scene);
  const frame = seen.board && viewer === null ? seen : withBoard(run, seen);
  const styles = run.assembly.manifest.messages;
  const card = scene.card && (await import('./card.ts')).describeCard(run, frame, scene.card.id);
  const { operators = [] } = run.session.scenario.protocol;
  const further = (end: Endpoint): string[] =>
    typeof end === 'number'
      ? operators.filter(({ replicas }) => replicas.includes(end)).map(({ name }) => name)
      : [requests[end] ?? []].flat();
  const marks = [
    ...listMarks(frame, show, styles).map((mark) =>
      mark.kind === 'endpoint' ? { ...mark, names: [...mark.names, ...mark.owners.flatMap(further)] } : mark,
    ),
    ...(card?.marks ?? []),
  ];
  const drawn = new Map(marks.map((mark) => [mark.key, mark]));
  const all = (hasRing(show) ? listArrived(scene, from) : []).map((fate) => {
    const mark = messageMark(fate, frame, styles);
    return [drawn.get(mark.key) ?? mark, fate] as const;
  });
  return {
    frame,
    marks,
    rows: card?.rows ?? [],
    envelope: card?.envelope,
    key: show === 'ring' ? keyMarks(frame) : [],
    arrived: new Map(all.filter(([{ key }]) => !drawn.has(key))),
    refused: all.flatMap(([mark, { fate }]) => (fate === 'refused' ? [mark] : [])),
    types: styles.map(({ type }) => type),
  };
}

async function readVisibleFrame(scene: ScriptState): Promise<Frame> {
  const { run, viewer, cursor } = scene;
  const whole = frameAt(stretchOf(scene));
  if (viewer === null) return whole;
  const [{ localFrame }, { localKnowledge }] = await Promise.all([
    import('../../../../../session/local-view/local-frame.ts'),
    import('../../../../../session/local-view/knowledge.ts'),
  ]);
  const lettered = { ...whole, keepsLetters: scene.keepsLetters === true };
  return localFrame(lettered, localKnowledge(run, cursor, viewer), run.assembly.manifest);
}

/** The last message of each type on each link. A replica's own view has only those that it got. */
function listArrived({ run, cursor, viewer }: ScriptState, from: number): FlightEnd[] {
  const { manifest } = run.assembly;
  const source = { manifest, stepOf: (event: number) => run.recording.log.index.stepOf(event) };
  const idle = new Set(manifest.idleTypes);
  const last = new Map<string, FlightEnd>();
  for (const event of run.recording.slice(Math.max(0, cursor - MAX_EVENTS), cursor).toReversed()) {
    const { envelope, fate } = findArrowEnd(event) ?? {};
    if (envelope === undefined || (viewer !== null && envelope.to !== viewer)) continue;
    const key = `${envelope.from} ${envelope.to} ${envelope.message.type}`;
    if (last.has(key) || !(fate === 'taken' || (fate === 'refused' && event.index >= from))) continue;
    const why = (event.kind === 'replica' && findRefusal(event.effects)?.why) || null;
    last.set(key, { ...toFlight(envelope, source, idle), fate, why });
  }
  return [...last.values()];
}

/**
 * The names of a sentence with their marks. A type of message that is not on its way means the arrived ones.
 * A value or a slot that is drawn nowhere else means its entry in the key.
 */
export function markNames(
  text: string,
  { marks, key, arrived, types }: FocusTargets,
  isStrict = false,
): ResolvedName[] {
  const names = findNames(text, marks, types);
  const earlier = resolveNames(text, names, [...marks, ...arrived.keys()], isStrict);
  return resolveNames(text, names, marks, isStrict).map((name, index) => {
    const used = name.marks.filter(({ isUnused }) => !isUnused);
    if (used.length > 0 || !(name.isExact || isStrict)) return { ...name, marks: used };
    const entry = key.find(({ label }) => label === name.name);
    if (entry !== undefined) return { ...name, marks: [entry] };
    if (name.marks.length > 0 || !types.includes(name.name)) return name;
    const all = earlier[index]?.marks ?? [];
    const toLast = all.filter(({ owners }) => owners[1] === all[0]?.owners[1]);
    return { ...name, marks: all.length > MAX_ARRIVED ? toLast.slice(0, 2 * MAX_ARRIVED) : all };
  });
}
