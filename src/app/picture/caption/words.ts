/** The words of the caption: a headline, and the sentences after it. */
import { faultyNow } from '../../../core/text/faults.ts';
import {
  counted,
  endpointNames,
  grouped,
  numberWord,
  plural,
  pluralOf,
  wholeSentence,
} from '../../../core/text/names.ts';
import { waitingShort } from '../../../core/text/waiting.ts';
import type { Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { viewName } from '../../../session/frames/text/glyphs.ts';
import { brokenWords } from '../../../session/frames/text/verdicts.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { Said } from './said.ts';

export interface CaptionWords {
  readonly headline: string;
  readonly rest: string;
}

type Of<K extends Said['kind']> = Extract<Said, { readonly kind: K }>;

export function captionWords(said: Said, frame: Frame, info: RunInfo): CaptionWords {
  const [headline = '', ...rest] = sentencesOf(said, frame, info).filter((sentence) => sentence !== '');
  return { headline, rest: rest.join(' ') };
}

function sentencesOf(said: Said, frame: Frame, info: RunInfo): readonly string[] {
  switch (said.kind) {
    case 'broken': {
      const { title, faults, promise } = brokenWords(said.broken, frame);
      return [`${title}.`, said.own ?? faults ?? (promise === null ? '' : `Promised: ${promise}`)];
    }
    case 'own':
    case 'conclusion':
      return said.text.trim().split(/(?<=[.!?])\s+/);
    case 'local':
      return localWords(said.replica);
    case 'act':
      return [said.sentence, frame.faulty.beyond === undefined ? '' : faultyNow(frame.faulty)];
    case 'start':
      return startWords(frame, info);
    case 'done':
      return [doneWords(frame), ...faultWords(frame), 'No promise is broken.'];
    case 'messages':
      return messageWords(said);
    case 'waiting':
      return waitingWords(said, frame, info);
  }
}

function localWords({ id, glyph, waiting }: ReplicaFrame): readonly string[] {
  if (glyph === null) return [`R${id} is down.`, 'It hears nothing, and knows only what its disk holds.'];
  return [
    `You see only what R${id} knows, in ${viewName(glyph)}.`,
    waiting === null ? '' : wholeSentence(waitingShort(waiting)),
    'A silent replica may be down, slow or cut off: unknown from here.',
  ];
}

function startWords({ clients: [client] }: Frame, info: RunInfo): readonly string[] {
  const { replicas, faults, cluster, load } = info;
  const keep = `${numberWord(replicas)} ${plural(replicas, 'replica keeps', 'replicas keep')} one ledger`;
  const few = faults === 0 ? 'none' : numberWord(faults).toLowerCase();
  const may = `${few} may ${cluster.model === 'crash' ? 'crash' : 'lie'}`;
  const asked = client?.request?.operation?.short;
  const more = (load?.count ?? 0) > 1 ? `In all, ${counted(load?.count ?? 0, 'request')} will come.` : '';
  return [
    `${keep}; ${cluster.byWork ? 'most of the work must be honest' : may}.`,
    asked === undefined ? '' : `A client asks: ${asked}.`,
    more,
  ];
}

function doneWords({ clients }: Frame): string {
  const answers = clients.reduce((sum, { accepted }) => sum + accepted, 0);
  if (answers > 1) return `All ${grouped(answers)} requests are answered.`;
  return wholeSentence(clients.find(({ accepted }) => accepted > 0)?.request?.outcome ?? '');
}

function messageWords({ style, count, isNew }: Of<'messages'>): readonly string[] {
  const { type, says, why = says, asks = '' } = style;
  const coming = count === 1 ? `One ${type} is on its way.` : `${pluralOf(type)} are on their way.`;
  return isNew ? [asks === '' ? coming : asks, why] : [coming, says];
}

function waitingWords({ waits, timer }: Of<'waiting'>, frame: Frame, info: RunInfo): readonly string[] {
  if (info.cluster.byWork) return ['The miners search for the next block.', ...faultWords(frame)];
  const isLed = frame.replicas.some(({ id, glyph }) => glyph?.leaders.includes(id));
  const isStuck = waits !== null && frame.faulty.beyond?.some(({ kind }) => kind === 'count') === true;
  const quiet = frame.inFlight.length === 0 ? 'Nothing is on its way.' : 'Nothing new is on its way.';
  return [
    isStuck ? 'Too many replicas have failed.' : isLed ? quiet : 'Nobody leads.',
    ...faultWords(frame),
    waits === null ? '' : `At R${waits.replica}, ${waitingShort(waits.waiting)}.`,
    timer === null ? '' : `Next, ${timerWords(timer)}.`,
  ];
}

function timerWords({ who, name }: NonNullable<Of<'waiting'>['timer']>): string {
  return typeof who === 'number' ? `R${who}’s ${name} timer runs out` : 'the client asks again';
}

/** With more replicas than this, a sentence gives only their number. */
const NAMED = 4;

/** "R2 and R3 are down.", "R0 lies." */
function faultWords({ replicas }: Frame): readonly string[] {
  const those = (who: readonly ReplicaFrame[], one: string, many: string): string => {
    const names =
      who.length > NAMED ? counted(who.length, 'replica') : endpointNames(who.map(({ id }) => id));
    return who.length === 0 ? '' : `${names} ${plural(who.length, one, many)}.`;
  };
  const down = replicas.filter(({ status }) => status === 'crashed');
  const liars = replicas.filter(({ status, behaviour }) => status !== 'crashed' && behaviour !== 'honest');
  return [those(down, 'is down', 'are down'), those(liars, 'lies', 'lie')];
}
