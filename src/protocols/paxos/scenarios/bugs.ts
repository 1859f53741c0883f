/** One scenario for each planted bug of Paxos. */

import { crash, drop, recover } from '../../../core/scenario/builders.ts';
import { plantedBugScenario } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { afterCrash, gap, paidAndDown, paxosSettings, rivals, type Script, timeOut } from './script.ts';

const fork = { protocol: paxosSettings(3), violated: 'agreement', also: ['paxos/chosen-stays'] };

/** R0 and R1 do not hear each other. R1 begins ballot 2 while an ACCEPT of ballot 1 is late. */
function lateAccept(to: number, byMs: number, ...commands: NonNullable<Script['commands']>): Script {
  return rivals(
    { atMs: 25, do: 'cut', from: 0, to: 1 },
    { atMs: 35, do: 'cut', from: 1, to: 0 },
    { atMs: 35, do: 'delay', message: `r0>${to}#2`, byMs },
    timeOut(45, 1),
    ...commands,
    { atMs: 600, do: 'heal' },
  );
}

export const plantedBugs: readonly ScenarioSource[] = [
  plantedBugScenario({
    ...fork,
    bug: 'reports-ignored',
    title: 'Bug: a proposer that ignores the reports',
    story: [
      'With this bug, a proposer always proposes its own value.',
      'R0 and R2 choose A. R0 executes it and crashes.',
      'R2 reports A to R1, which proposes B anyway.',
    ],
    ...paidAndDown(),
  }),
  plantedBugScenario({
    ...fork,
    bug: 'lowest-ballot',
    title: 'Bug: the oldest report wins',
    story: [
      'With this bug, a proposer takes the report with the lowest ballot.',
      'Only R0 accepts A in ballot 1. Ballot 2 chooses B.',
      'R0 comes back, hears of both, and proposes A.',
    ],
    ...afterCrash(
      35,
      ...drop(35, 'r0>1#2', 'r0>2#2'),
      timeOut(60, 1),
      ...drop(105, 'r1>2#3'),
      ...crash(105, 1),
      ...recover(115, 0),
    ),
  }),
  plantedBugScenario({
    ...fork,
    bug: 'promise-ignored',
    title: 'Bug: a promise that binds nobody',
    also: ['paxos/promise-kept'],
    story: [
      'With this bug, an acceptor does not compare an ACCEPT with its promise.',
      'R2 accepts B in ballot 2, and then a late A of ballot 1.',
      'Both leaders count R2, and each executes its own payment.',
    ],
    ...lateAccept(2, 40),
  }),
  plantedBugScenario({
    ...fork,
    bug: 'promise-forgotten',
    title: 'Bug: a promise that a crash erases',
    also: ['paxos/promise-kept'],
    story: [
      'With this bug, acceptors do not write their promises to disk.',
      'R2 promises ballot 2 and restarts.',
      'It then accepts a late A of ballot 1, and B of ballot 2.',
    ],
    ...lateAccept(2, 22, ...crash(57, 2), ...recover(60, 2)),
  }),
  plantedBugScenario({
    ...fork,
    bug: 'promise-not-raised',
    title: 'Bug: accepting without promising',
    story: [
      'With this bug, only a PREPARE raises the promise of an acceptor.',
      'R4 misses the PREPARE of ballot 2, but helps to choose B. A late A then overwrites B there.',
      'R0 asks R3 and R4, hears only of A, and proposes it.',
    ],
    protocol: paxosSettings(5),
    ...lateAccept(
      4,
      40,
      ...drop(35, 'r0>2#2', 'r0>3#2'),
      ...drop(50, 'r1>4#1'),
      ...drop(70, 'r1>3#2'),
      ...drop(90, 'r1>2#3', 'r1>3#3', 'r1>4#3'),
      ...crash(90, 1, 2),
    ),
  }),
  plantedBugScenario({
    bug: 'gaps-left',
    title: 'Bug: a gap that nobody fills',
    violated: 'progress',
    untilMs: 20_000,
    story: [
      'With this bug, a new leader proposes nothing for a slot without a report.',
      'Slot 3 is chosen, but slot 2 stays empty.',
      'So no later payment is ever executed.',
    ],
    protocol: paxosSettings(3),
    ...gap,
  }),
];
