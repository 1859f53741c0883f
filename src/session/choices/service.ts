/**
 * The calls that answer a liar's choice. An answer becomes a command just before the liar's step, and the
 * instant runs again. So the trace holds only what was selected, and the link holds every click.
 */
import { isSameStatement } from '../../core/kernel/choice.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Intervention } from '../branches/intervention.ts';
import { describeIntervention } from '../branches/intervention-words.ts';
import { actionKind } from '../frames/action-kind.ts';
import type { ChoiceAnswer } from '../frames/liar-choice.ts';
import { movedTo } from '../local-view/shown.ts';
import { defineCall, LIAR_HIDDEN, type Moved, type Problem, withSideEffects } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import { toChoice } from './answer.ts';
import { listControlled } from './control.ts';
import { runWithCommands } from './insert.ts';
import { listOpenChoices, type OpenChoice } from './open-choices.ts';
import { preselect } from './preselect.ts';
import { planWait } from './wait.ts';

export const choiceService = (session: OpenSession) => ({
  choose: defineCall({
    full: (cursor: number, answer: ChoiceAnswer) => choose(session, session.within(cursor), answer),
    local: () => LIAR_HIDDEN,
  }),
  /** The liar becomes honest before it says what the open choice is about. */
  stopLying: defineCall({
    full: (cursor: number, liar: ReplicaId) => stopLying(session, session.within(cursor), liar),
    local: () => LIAR_HIDDEN,
  }),
});

async function choose(session: OpenSession, cursor: number, answer: ChoiceAnswer): Promise<Moved | Problem> {
  const plan = planAnswer(session.run, cursor, answer);
  return 'problem' in plan ? plan : actBefore(session, cursor, plan.before, plan.parts);
}

interface AnswerPlan {
  /** The liar's first open choice, before which the parts go. */
  readonly before: OpenChoice;
  readonly answered: OpenChoice;
  readonly parts: readonly Intervention[];
}

export function planAnswer(run: PageRun, cursor: number, answer: ChoiceAnswer): AnswerPlan | Problem {
  const { liar, about, stands } = answer;
  const open = listOpenChoices(run, cursor).filter(({ spoken }) => spoken.liar === liar);
  const answered = open.find(({ spoken }) => isSameStatement(spoken.about, about));
  if (answered === undefined) return { problem: `expected a choice of R${liar}’s ${about.type}, found none` };
  if (answer.waits) {
    const parts = planWait(run, answered);
    if (parts !== null) return { before: open[0] ?? answered, answered, parts };
    return { problem: `expected a proposal that R${liar} can still put off, found its ${about.type}` };
  }
  const choice = toChoice(run, answered, answer);
  if ('problem' in choice) return choice;

  // A choice moves receivers between the sides, which must not change what the liar has said before it.
  const earlier = open.slice(0, open.indexOf(answered)).map((other) => toChoice(run, other));
  const own = [...earlier, { ...choice, ...(stands && { stands }) }];
  const commands = own.map((part) => ({ do: 'choose', replica: liar, ...part }));
  // Liars that work together follow the proposal, so that their votes are preselected to match it.
  const fellows =
    answered.kind === 'proposal' ? [...listControlled(run, cursor)].filter((id) => id !== liar) : [];
  const versions = choice.versions.map(({ to, side }) => ({ to, ...(side && { side }) }));
  const shared = answer.bindsFellows && { stands: true, ...(choice.nothing && { nothing: choice.nothing }) };
  const followers = fellows.map((replica) => ({ do: 'choose', replica, ...about, versions, ...shared }));
  return { before: open[0] ?? answered, answered, parts: [...commands, ...followers] };
}

async function stopLying(session: OpenSession, cursor: number, liar: ReplicaId): Promise<Moved | Problem> {
  const first = listOpenChoices(session.run, cursor).find(({ spoken }) => spoken.liar === liar);
  if (first === undefined) return { problem: `expected a choice of R${liar}, found none` };
  return actBefore(session, cursor, first, [{ do: 'behave', replica: liar, as: 'honest' }]);
}

/** Puts commands before a liar's statement, as one act, and returns to the same moment of the new run. */
async function actBefore(
  session: OpenSession,
  cursor: number,
  { spoken }: OpenChoice,
  parts: readonly Intervention[],
): Promise<Moved | Problem> {
  const { run, branches } = session;
  const next = await runWithCommands(session, cursor, spoken.event.index, parts);
  if ('problem' in next) return next;
  const start = run.recording.log.index.instantStart(spoken.event.index);
  // A wait is named after its last part, for which the others only prepare.
  const named = next.first + (parts.at(-1)?.putsOff && parts[0]?.do === 'behave' ? parts.length - 1 : 0);
  const act = {
    first: describeIntervention(next.run, named, start),
    parts: 1,
    kind: parts[0] && actionKind(parts[0]),
  };
  branches.act(next.run, { session: run.session, cursor, act }, cursor < branches.current.seen);
  // The instant may have fewer commands than before.
  branches.current.seen = next.cursor;
  return withSideEffects(await movedTo(session, await preselect(session, next.cursor)), next.sideEffects);
}
