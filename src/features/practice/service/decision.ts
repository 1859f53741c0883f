/**
 * Makes a decision of a moment. The replica takes the same step again with each planted bug. If it then takes
 * a wrong choice, the scenario of that bug refutes the choice.
 */
import { invariant } from '../../../core/kernel/assert.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { InlineHost } from '../../../core/run/inline-host.ts';
import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import type { PracticeChoice, PracticeDecision, RefutingRun } from '../model/round.ts';
import { describeRule } from './protocols.ts';
import { createSeat, type PracticeRun, type SeatMoment } from './run.ts';
import { createLetters, createSeatView } from './seat-view.ts';
import { findTaken, listSituations, readStep, type SeatOption, type SeatSituation } from './situations.ts';

interface BuggedReplicas {
  readonly bug: string;
  readonly refutation: RefutingRun;
  readonly host: InlineHost;
}

const OUTCOMES: readonly RefutingRun['outcome'][] = ['fork', 'stall', 'unsafe'];

const lettersOf = remembered(createLetters);

/** Forks come first. A bug whose scenario violates nothing refutes nothing. */
const buggedOf = remembered(({ pack, practice, assembly }: PracticeRun): readonly BuggedReplicas[] =>
  pack.plantedBugs
    .flatMap(({ id, protocol, until }) => {
      const [bug = ''] = protocol.bugs ?? [];
      const why = pack.definition.bugs[bug]?.why;
      if (why === undefined || until?.violated === undefined || practice.unrelatedBugs?.includes(bug))
        return [];
      // The checks of a message are cached by verifier, and a bug can change their result.
      const authenticator = { ...assembly.authenticator, verify: assembly.authenticator.verify.bind(null) };
      const host = new InlineHost({ ...assembly, authenticator, plan: { ...assembly.plan, bugs: [bug] } });
      return { bug, host, refutation: { scenario: id, outcome: outcomeOf(until.violated), why } };
    })
    .sort((a, b) => OUTCOMES.indexOf(a.refutation.outcome) - OUTCOMES.indexOf(b.refutation.outcome)),
);

export function outcomeOf(violated: string): RefutingRun['outcome'] {
  if (violated === 'agreement') return 'fork';
  return violated === 'progress' || violated === 'catch-up' ? 'stall' : 'unsafe';
}

/** @param reword asks something else about the same situation */
export function createDecision(
  run: PracticeRun,
  moment: SeatMoment,
  rng: Rng,
  reword: (situation: SeatSituation) => SeatSituation = (situation) => situation,
): PracticeDecision {
  const seat = createSeat(run.assembly, moment, lettersOf(run));
  const found = listSituations(run.practice, seat, moment.event, moment.step)[moment.position];
  invariant(found !== undefined, 'expected the same situations with letters as without');
  const situation = reword(found);
  const options = shuffle(situation.options, rng);
  const right = findTaken(options, moment.step);
  invariant(right !== undefined, 'expected the step to take one of the choices');
  const mistakes = buggedOf(run).map((bugged) => {
    const again = bugged.host.stepHonestly(moment.before, moment.event);
    const step = again ? readStep(run.practice, seat, again.state.protocol, again.effects) : moment.step;
    return { ...bugged, taken: findTaken(options, step) };
  });
  const toChoice = (option: SeatOption): PracticeChoice => {
    const { action, text, storedAs, rule = situation.rule } = option;
    const choice = { action, text, ...(storedAs && { storedAs }) };
    if (option === right) return choice;
    const refutation = (
      mistakes.find(({ taken }) => taken === option) ?? mistakes.find(({ bug }) => bug === option.bug)
    )?.refutation;
    const whyNot = option.explain();
    return {
      ...choice,
      breaks: describeRule(run, rule),
      ...(!situation.why.includes(whyNot) && { whyNot }),
      ...(refutation && { refutation }),
    };
  };
  return {
    shown: createSeatView(run, moment.event, seat, situation),
    prompt: situation.prompt,
    choices: options.map(toChoice),
    key: options.indexOf(right),
    rule: describeRule(run, situation.rule),
    why: situation.why,
    cursor: moment.event.index + 1,
  };
}

export function shuffle<T>(list: readonly T[], rng: Rng): readonly T[] {
  return rng.shuffled('order', list.length).flatMap((index) => list.slice(index, index + 1));
}
