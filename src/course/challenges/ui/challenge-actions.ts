/**
 * What a learner does with a challenge: begin it, have the run judged, hand it in. The page only collects
 * sessions; the judge replays them.
 */

import type { Page } from '../../../app/store/hooks/use-store.ts';
import type { OpenChallenge } from '../../../app/store/state/teaching.ts';
import { download } from '../../../app/widgets/download.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import { noteSolved } from '../../path/ui/challenge-progress.ts';
import type { Attempt, Challenge, HandIn, Predictions } from '../model/types.ts';

type Stage = Pick<Page, 'store' | 'engine'>;

/** Most attempts in one hand-in. The file format allows more. */
const maxTries = 16;

/** Opens the challenge's session. Returns a problem, or null. */
export async function beginChallenge(
  { store }: Stage,
  challenge: Challenge,
  seed: number,
): Promise<string | null> {
  const { actions } = store.getState();
  if (!(await actions.open({ kind: 'catalogue', id: challenge.scenario, seed })))
    return store.getState().notices.scenario?.text ?? 'The challenge could not be opened.';
  const open: OpenChallenge = { challenge, seed, predictions: {}, tries: [], judged: null, checking: false };
  store.setState({ challenge: open, lesson: null });
  return null;
}

export function predict({ store }: Stage, predictions: Predictions): void {
  const { challenge } = store.getState();
  if (challenge === null) return;
  store.setState({
    challenge: { ...challenge, predictions: { ...challenge.predictions, ...predictions }, judged: null },
  });
}

/** Has the open session judged, together with earlier attempts if the challenge counts them. */
export async function checkRun({ store, engine }: Stage): Promise<void> {
  const { challenge: open, info, frame } = store.getState();
  if (open === null || info === null || frame === null || open.checking) return;
  const session = attemptOf(info.session, open.challenge);
  if (session === null) {
    const because = 'this is another scenario; begin the challenge again';
    store.setState({ challenge: { ...open, judged: { solved: false, because } } });
    return;
  }
  const attempt = { ...session, playedMs: Math.floor(frame.at / 1000) };
  const tries = [...open.tries, attempt].slice(-maxTries);
  store.setState({ challenge: { ...open, checking: true } });
  const judged = await engine.gradeChallenge(handInOf({ ...open, tries }, '', false));
  const now = store.getState().challenge;
  if (now?.challenge !== open.challenge) return;
  const judgement = 'problem' in judged ? { solved: false, because: judged.problem } : judged;
  store.setState({ challenge: { ...now, tries, judged: judgement, checking: false } });
  if (judgement.solved) noteSolved(open.challenge.id);
}

export function saveHandIn(open: OpenChallenge, name: string): void {
  const text = `${JSON.stringify(handInOf(open, name, open.judged?.solved === true), null, 2)}\n`;
  download(`hand-in-${open.challenge.id}.json`, text, 'application/json');
}

export function closeChallenge(page: Stage): void {
  const { challenge, actions } = page.store.getState();
  page.store.setState({ challenge: null });
  // A hidden liar stays hidden until the learner has named it.
  if (challenge?.challenge.goal.goal !== 'name-liar' || challenge.judged?.solved === true)
    void actions.setLocalView(null);
}

function handInOf({ challenge, tries, predictions }: OpenChallenge, name: string, solved: boolean): HandIn {
  const counted = challenge.goal.goal === 'cannot-violate' ? tries : tries.slice(-1);
  const verdict = solved ? 'solved' : 'not solved';
  return {
    version: 1,
    handIn: { name, challenge: challenge.id, attempts: counted, predictions, verdict },
  };
}

/** Null if the open session is not from the challenge's scenario. */
function attemptOf(session: unknown, challenge: Challenge): Attempt | null {
  const { scenario, seed, commands } = (session as { session: SessionLike }).session;
  if (scenario !== challenge.scenario) return null;
  return { seed: seed ?? 42, commands };
}

interface SessionLike {
  readonly scenario: unknown;
  readonly seed?: number;
  readonly commands: readonly ScenarioCommand[];
}
