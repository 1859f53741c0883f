/**
 * Chooses what the guide says and what its button does from the state of the run, not from a count of
 * presses. This file covers the first payment and crashed replicas; liars.ts covers the rest.
 */

import type { Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { GuideAct } from '../model/moment.ts';
import { leadersIn } from './acts.ts';
import { askedFor } from './camps.ts';
import { liarStep, liarsIn } from './liars.ts';
import type { GuideStep } from './types.ts';

const ROUND: GuideAct = { kind: 'round' };
const TO_ANSWER: GuideAct = { kind: 'until-answer' };

/** Counted from 1: one payment, crashes, a lie that fails, a lie that succeeds. */
export function chapterAt(frame: Frame, info: RunInfo): number {
  const liars = liarsIn(frame).length;
  if (liars > 0) return liars > info.faults ? 4 : 3;
  return maxDown(frame, info) > 0 ? 2 : 1;
}

export function guideAt(frame: Frame, info: RunInfo): GuideStep {
  if (liarsIn(frame).length > 0) return liarStep(frame, info);
  const request = frame.clients[0]?.request;
  const { replicas, faults } = info;
  const down = frame.replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const max = maxDown(frame, info);
  if (frame.at === 0)
    return { said: { kind: 'request', replicas, faults, asked: askedFor(request) }, act: ROUND };
  if (request?.state !== 'waiting') {
    if (max > faults) return { said: { kind: 'crashes-over', down: max }, act: { kind: 'lie', liars: 1 } };
    const said = { kind: 'answered', equal: request?.equal.length ?? 0, replicas, down } as const;
    return { said, act: { kind: 'crash-and-send', replica: lastBackup(frame), isFirst: max === 0 } };
  }
  if (down.length > 0 && down.length <= faults)
    return { said: { kind: max > faults ? 'recovered' : 'crashed', down }, act: TO_ANSWER };
  const moving = frame.inFlight.filter(({ idle }) => !idle);
  const type = moving[0]?.summary.type;
  if (type !== undefined) return { said: { kind: 'messages', type, count: moving.length, down }, act: ROUND };
  const said = { kind: 'stuck', up: replicas - down.length, needed: info.cluster.quorum } as const;
  return { said, act: { kind: 'recover', replica: down.at(-1) ?? 0 } };
}

/** The most replicas that were down at the same time, before the playhead. */
function maxDown(frame: Frame, info: RunInfo): number {
  const before = info.marks.filter(({ cursor }) => cursor <= frame.cursor);
  return before.reduce((max, { down = 0 }) => Math.max(max, down), 0);
}

/** The running backup with the highest number. */
function lastBackup(frame: Frame): number {
  const leaders = leadersIn(frame);
  return frame.replicas.findLast(({ id, status }) => status === 'up' && !leaders.includes(id))?.id ?? 0;
}
