/** Turns the use of a fault tool into ordinary commands. It only reads the run. */
import type { Holding } from '../../core/kernel/application.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { firstPayer } from '../board/rows.ts';
import type { Intervention } from '../branches/intervention.ts';
import { type Fault, partitionOff, whyNotTarget } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import { findHoldingPartition, listDirections } from '../frames/holding.ts';
import { hasLedgerOnDisk } from '../run/on-disk.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import { planLies } from './lie.ts';
import { listFreePayers } from './payments.ts';
import { planTextbookLie } from './textbook-lie.ts';

/** What Corrupt adds to a balance, in smallest units: 1,000 USD, or 10 BTC. */
const DAMAGE = 1_000_000_000;
/** Delay adds this many network delays, so that the next phases overtake the message. */
const DELAYS = 3;

/** Each plan is a list of commands. Only Lie has several plans to choose from. */
export function planFault(
  run: PageRun,
  cursor: number,
  fault: Fault,
): readonly (readonly Intervention[])[] | Problem {
  if ('commands' in fault)
    return fault.commands.length > 0 ? [fault.commands.flatMap((part) => healAll(run, cursor, part))] : [];
  const { tool, target, fellows = [], byHand, isGraded } = fault;
  const frame = run.frame(cursor);
  const problem = whyNotTarget(tool, target, frame);
  if (problem !== null) return { problem };
  const delay = tool === 'delay' && { byMs: toolDelayMs(run) };
  if (target.kind === 'client') return [];
  if (target.kind === 'message') return [[{ do: tool, message: target.id, ...delay }]];
  const { replica } = target;
  switch (tool) {
    case 'crash':
      return [[{ do: 'crash', replica }]];
    case 'lie': {
      const added = [replica, ...fellows];
      const textbook = planTextbookLie(run, frame, added);
      const free = listFreePayers(run, frame);
      const payers = { rival: byHand ? free[0] : undefined, ordinary: isGraded ? [] : free };
      const plans = textbook === null ? planLies(run, frame, added, payers) : [textbook];
      return byHand ? plans.map(withControl) : plans;
    }
    case 'corrupt': {
      const damage = { do: 'corrupt', replica, ...findShownBalance(run, frame, replica), delta: DAMAGE };
      if (frame.replicas[replica]?.status !== 'crashed') return [[damage]];
      if (hasLedgerOnDisk(run, replica, cursor)) return [[{ ...damage, disk: true }]];
      return { problem: `R${replica} is down, and has saved no ledger on its disk. Choose another replica.` };
    }
    case 'partition':
      return [[partitionOff([replica], frame)]];
    case 'delay':
    case 'drop':
      return [[{ do: `${tool}-all`, from: [replica], ...delay }]];
  }
}

/** A partition that holds messages consists of rules, so healing it lifts them. */
function healAll(run: PageRun, cursor: number, command: Intervention): readonly Intervention[] {
  if (command.do !== 'heal') return [command];
  const { rules = [], groups, cuts, replicas } = run.recording.pictureAt(cursor);
  const holding = findHoldingPartition(rules, replicas.length);
  if (holding === null) return [command];
  const lifts = listDirections(holding).map((pattern) => ({ do: 'lift', ...pattern }));
  return groups.length + cuts.size > 0 ? [...lifts, command] : lifts;
}

export function toolDelayMs(run: PageRun): number {
  return Math.ceil((DELAYS * run.assembly.plan.network.delay.max) / 1000);
}

/** Each liar's `control` follows its lie at once, because a new lie ends the control. */
function withControl(plan: readonly Intervention[]): readonly Intervention[] {
  return plan.flatMap((command) =>
    command.do === 'behave' ? [command, { do: 'control', replica: command.replica }] : [command],
  );
}

/** The balance that the board shows. Null if the replica has no such account yet. */
function findShownBalance(run: PageRun, frame: Frame, replica: ReplicaId): Holding | null {
  const holding = firstPayer({ run, frame });
  const state = run.recording.stateAt(replica, frame.cursor)?.application;
  return state && run.assembly.application.corrupt(state, { ...holding }) ? holding : null;
}
