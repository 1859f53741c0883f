/** Finds what the control behind a user's action would ask for in the run of another protocol. */
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { independentPayment, planPayment, queuePayment } from '../faults/independent-payment.ts';
import { SMALL_AMOUNT, USUAL_AMOUNT } from '../faults/payments.ts';
import { planFault } from '../faults/plan.ts';
import { kindAt, listRepairs } from '../faults/repairs.ts';
import { type Fault, partitionOff } from '../frames/fault-tools.ts';
import { listAccounts } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Intervention } from './intervention.ts';
import type { UserAction } from './user-actions.ts';

interface Moment {
  readonly run: PageRun;
  readonly cursor: number;
}

/** @param playable the action's commands as the other protocol understands them */
export function findSameFault(
  action: UserAction,
  playable: readonly ScenarioCommand[],
  here: Moment,
  there: Moment,
): Fault {
  const { run, cursor } = there;
  if (action.kind === 'partition') return { commands: [partitionOff(action.side, run.frame(cursor))] };
  if (action.kind === 'lie') {
    // The tool has also renewed the lies of the earlier liars.
    const { replicas } = run.frame(cursor);
    const added = action.liars.filter((id) => replicas[id]?.behaviour === 'honest');
    const [replica = 0, ...fellows] = added.length > 0 ? added : action.liars;
    const byHand = action.byHand && { byHand: true as const };
    return { tool: 'lie', target: { kind: 'replica', replica }, fellows, ...byHand };
  }
  const [first] = action.commands;
  if (first.do === 'submit') return { commands: [findSamePayment(first, there)] };
  if (first.do === 'corrupt' && kindAt(here.run, here.cursor, first) === 'repair')
    return { commands: listRepairs(run, cursor, first.replica) ?? [] };
  // Healing lifts the rules of a holding partition by itself.
  const heals = playable.some((command) => command.do === 'heal');
  const commands = playable.filter((command) => !heals || command.do !== 'lift').map(withoutPlace);
  return findToolUse(first, here) ?? { commands };
}

/** Corrupt and Delay choose their balance and their length by the run. Null for any other command. */
function findToolUse(command: ScenarioCommand, { run, cursor }: Moment): Fault | null {
  if (command.do !== 'corrupt' && command.do !== 'delay-all') return null;
  const replica = command.do === 'corrupt' ? command.replica : command.from?.[0];
  if (typeof replica !== 'number') return null;
  const tool = command.do === 'corrupt' ? 'corrupt' : 'delay';
  const fault: Fault = { tool, target: { kind: 'replica', replica } };
  return isSameData(planFault(run, cursor, fault), [[withoutPlace(command)]]) ? fault : null;
}

/** Who is free to pay, and which client is, depends on the answers that have arrived. */
function findSamePayment(command: ScenarioCommand & { readonly do: 'submit' }, there: Moment): Intervention {
  const { run, cursor } = there;
  const { row, client, newClient, to } = command;
  if (row.nonce !== undefined) return withoutPlace(command);
  const accounts = listAccounts(run);
  const next = accounts[accounts.indexOf(Number(row.account)) + 1] ?? accounts[0];
  const isPreset =
    row.kind === 'transfer' && client !== undefined && row.to === next && row.signer === undefined;
  if (isPreset && row.amount === USUAL_AMOUNT) return planPayment(run, cursor, to).command;
  const streamed =
    isPreset && row.amount === SMALL_AMOUNT ? independentPayment(run, cursor, [SMALL_AMOUNT]) : null;
  const isQueued = isPreset || !newClient;
  const payment = streamed ?? (isQueued ? queuePayment(run, cursor, row) : withoutPlace(command));
  return { ...payment, ...(to !== undefined && { to }) };
}

function withoutPlace({
  atMs: _atMs,
  after: _after,
  joins: _joins,
  ...command
}: ScenarioCommand): Intervention {
  return command;
}
