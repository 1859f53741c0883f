/**
 * Draws a round. The seed picks a rule first, and runs are drawn until a seat meets it. So a rare rule comes
 * up in its share of the rounds.
 */

import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { createRng, type Rng } from '../../../explore/swarm/draw/rng.ts';
import { readRoundVersion } from '../migrations/model/round-versions.ts';
import { limits } from '../model/limits.ts';
import { DECISIONS, type PracticeRound, type RoundRequest, type SeatRole } from '../model/round.ts';
import { listHappenings } from '../text/run.ts';
import { createDecision, shuffle } from './decision.ts';
import { describeJump } from './jumps.ts';
import { describeRule, type LoadedPractice, loadPractice } from './protocols.ts';
import { drawRule, type PracticeRun, playDrawnRun, type SeatMoment } from './run.ts';

/** A round takes the moments with the lowest cost. */
const ASKED_COST = { often: -5, usual: 0, seldom: 12 } as const;

export async function drawRound(request: RoundRequest): Promise<Checked<PracticeRound>> {
  const { chapter = Infinity } = request;
  const settings = readRoundVersion(request.version);
  if (!settings.ok) return settings;
  const loaded = await loadPractice(request);
  if (!loaded.ok) return loaded;
  if (![undefined, 'follower', 'leader'].includes(request.role))
    return refuse(`expected the role follower or leader, found ${show(request.role)}`);
  const data = loaded.value;
  const rng = createRng(request.seed);
  const all = Object.entries(data.practice.rules);
  const taught = all.flatMap(([name, { fromChapter = 0 }]) => (fromChapter <= chapter ? name : []));
  const names = taught.filter((name) => !request.role || describeRule(data, name).role === request.role);
  if (names.length === 0)
    return refuse(`expected a chapter that teaches this role, found chapter ${chapter}`);
  const { mayRepeat } = settings.value;
  const fewest = mayRepeat ? DECISIONS : limits.fewestDecisions;
  const wanted = pickRule(data, names, request, rng);
  const { role } = describeRule(data, wanted);
  for (let tried = 0; tried < limits.runsForRound; tried++) {
    const whole = await playDrawnRun(data, wanted, rng);
    const run = {
      ...whole,
      moments: whole.moments.filter(({ situation }) => taught.includes(situation.rule)),
    };
    const fits = ({ situation: { rule } }: SeatMoment): boolean =>
      tried < limits.runsForRound / 2 ? rule === wanted : describeRule(data, rule).role === role;
    for (const first of shuffle(run.moments.filter(fits), rng)) {
      const moments = pickMoments(run, first, role, mayRepeat, rng);
      if (moments.length >= fewest) return accept(createRound(run, moments, role, rng));
    }
  }
  return refuse(
    `expected a seed that gives a round, found none in ${limits.runsForRound} runs of seed ${request.seed}`,
  );
}

function pickRule(
  data: LoadedPractice,
  names: readonly string[],
  { missed = [] }: RoundRequest,
  rng: Rng,
): string {
  const due = names.filter((name) => missed.includes(describeRule(data, name).id));
  return due.length > 0 ? rng.pick('rule', due) : drawRule(data, names, rng);
}

function kindOf({ situation, action }: SeatMoment): string {
  return `${situation.rule} ${action}`;
}

/** Adds moments of the same seat. It prefers new rules, and those of a leader if the seat leads. */
function pickMoments(
  run: PracticeRun,
  first: SeatMoment,
  role: SeatRole,
  mayRepeat: boolean,
  rng: Rng,
): readonly SeatMoment[] {
  const leads = ({ situation }: SeatMoment): boolean =>
    run.practice.rules[situation.rule]?.leader !== undefined;
  const asked = ({ situation }: SeatMoment): keyof typeof ASKED_COST =>
    run.practice.rules[situation.rule]?.asked ?? 'usual';
  const own = shuffle(
    run.moments.filter(
      (moment) => moment.event.replica === first.event.replica && (role === 'leader' || !leads(moment)),
    ),
    rng,
  );
  const picked = [first];
  const cost = (moment: SeatMoment): number => {
    const same = picked.filter(({ situation }) => situation.rule === moment.situation.rule);
    return (
      ASKED_COST[asked(moment)] +
      2 * same.length +
      4 * same.filter(({ action }) => action === moment.action).length -
      3 * Number(leads(moment))
    );
  };
  const isAllowed = (moment: SeatMoment): boolean =>
    [...picked, moment].filter((other) => asked(other) === 'seldom').length <= 1 &&
    (mayRepeat || picked.every((other) => kindOf(other) !== kindOf(moment))) &&
    picked.every((other) => other.event !== moment.event) &&
    picked.filter((other) => other.action === moment.action).length < limits.sameAction;
  while (picked.length < DECISIONS) {
    // One moment stands for all with its rule and action, so a frequent one is no likelier than a rare one.
    const kinds = new Map(own.filter(isAllowed).map((moment) => [kindOf(moment), moment]));
    const [next] = shuffle([...kinds.values()], rng).toSorted((a, b) => cost(a) - cost(b));
    if (next === undefined) break;
    picked.push(next);
  }
  return picked.sort((a, b) => a.event.index - b.event.index);
}

function createRound(
  run: PracticeRun,
  moments: readonly SeatMoment[],
  role: SeatRole,
  rng: Rng,
): PracticeRound {
  const { session, liars, scenario, assembly } = run;
  const { id: protocol, title } = assembly.manifest;
  const decisions = moments.map((moment, at) => {
    const jump = describeJump(run, moments.slice(0, at), moment);
    return { ...createDecision(run, moment, rng), ...(jump && { jump }) };
  });
  const happened = listHappenings(scenario, assembly.manifest, moments.at(-1)?.event.at ?? 0);
  const events = Math.min(run.events.length, (decisions.at(-1)?.cursor ?? 0) + limits.eventsAfter);
  return { protocol, title, role, decisions, session, events, liars, happened };
}
