/** Runs with several slots, played as the sandbox plays them. */
import { collectCalls, createSession, firstServices } from '../../../src/engine/first-calls.ts';
import { sessionServices } from '../../../src/engine/session-calls.ts';
import { DELIVER } from '../app/narrated.ts';
import { good } from '../pages.ts';
import { Audit } from './audit.ts';
import { checkCaption } from './captions.ts';
import { readDeliveries } from './check.ts';

type Log = Awaited<ReturnType<typeof openLog>>;

/** Payments that one client sends one after the other. */
export const queued = (count: number) => Array.from({ length: count }, () => ({ do: 'submit' }));

export const concurrent = (count: number) => Array.from({ length: count }, () => ({ do: 'pay' }));

export function cutOff(replica: number, replicas = 4) {
  const others = [...Array(replicas).keys()].filter((id) => id !== replica);
  return { do: 'partition', groups: [[replica], others] };
}

export async function openLog(id: string, acts: readonly object[] = [], followed?: object) {
  const session = createSession(null);
  const engine = collectCalls(session, [...firstServices, ...sessionServices]);
  let now = good(await engine.open({ kind: 'catalogue', id }, 'inline'));
  const log = {
    session,
    engine,
    now: () => now,
    async act(...commands: readonly object[]) {
      for (const command of commands) now = good(await engine.intervene(now.frame.cursor, command));
    },
    follow: async (subject: object) => good(await engine.follow(subject, now.frame.cursor)),
    async move(move: object) {
      now = await engine.move(now.frame.cursor, move);
    },
  };
  await log.act(...acts);
  if (followed) await log.follow(followed);
  return log;
}

/** Presses Deliver until the run rests. */
export async function deliverAll(log: Log, maxPresses = 60) {
  const captions = [];
  while (captions.length < maxPresses) {
    const from = log.now().frame.cursor;
    await log.move(DELIVER);
    const { frame } = log.now();
    if (frame.cursor === from) break;
    captions.push({ from, to: frame.cursor, frame, facts: frame.narration.facts });
  }
  return captions;
}

export function auditTold({ session, engine }: Log, captions): Audit {
  const audit = new Audit();
  for (const delivery of readDeliveries({ run: session.run, engine, captions }))
    checkCaption(delivery, audit);
  return audit;
}

/** What the captions say and the trace does not hold. */
export function checkTold(log: Log, captions): readonly string[] {
  return auditTold(log, captions).listFalsehoods();
}
