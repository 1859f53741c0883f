/** "The USD balance of account 1 in the ledger of R1 is changed by 1,000 USD at 20 ms". */
import { assets } from '../../../core/kernel/assets.ts';
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { listAccounts } from '../../open/run-info-of.ts';
import { DEFAULT_DELTA, findRepair, listRepairs } from '../repairs.ts';
import { repeatCommand, replicaChoice, swapReplicas } from './replica.ts';
import {
  type Choice,
  createOption,
  type FaultContext,
  NOTHING_AFFECTED,
  nameMoment,
  nameTime,
  numberChoice,
  numberedParts,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

type Damage = SingleCommand & { readonly do: 'corrupt' };

/** The other accounts can be typed. */
const MAX_ACCOUNTS = 12;
/** Further damage to the same replica is not described. */
const MAX_DESCRIBED = 4;

export function readCorruption(context: FaultContext): Sentence | null {
  const { causes, dependents } = context.fault;
  const [first] = causes;
  if (first.do !== 'corrupt' || dependents.some((command) => affects(command, 'message'))) return null;
  const { replica, disk } = first;
  const commands = [...causes, ...dependents].filter(
    (command): command is Damage => command.do === 'corrupt',
  );
  const repairCommands = findRepair(commands);
  const [repair] = repairCommands;
  const damages = commands.filter((command) => !repairCommands.includes(command));

  const replaceWith = (changed: readonly Damage[]): Replacement => {
    // A repair takes back whatever the damage has become.
    const plan: NewAction['plan'] = (run, cursor) => listRepairs(run, cursor, replica) ?? [];
    const repairs = repair === undefined ? [] : [{ place: toPlace(repair), plan }];
    const affected = { ...NOTHING_AFFECTED, replicas: [replica] };
    return { actions: [...changed.map(repeatCommand), ...repairs], affected };
  };
  const describe = (damage: Damage, index: number): Sentence['parts'] => {
    const change = (fields: object): Replacement =>
      replaceWith(damages.with(index, { ...damage, ...fields }));
    const [asset, account, amount] = listChoices(damage, change, context);
    const where = index > 0 ? [] : [' ', place, ' of ', who, ' is corrupted'];
    const parts = [asset, ' balance of ', account, ...where, ' by ', amount, ` ${nameMoment(damage)}`];
    return [index === 0 ? 'The ' : ', and the ', ...numberedParts(parts, index)];
  };
  const isDown = context.frame.replicas[replica]?.status === 'crashed';
  const place = isDown && disk ? 'on the disk' : placeChoice(damages, replaceWith);
  const who = replicaChoice(replica, context, (other) => swapReplicas(commands, replica, other));
  const repaired = repair === undefined ? '' : `, and repaired at ${nameTime(repair)}`;
  const end = disk ? `${repaired}. That shows after its next restart` : repaired;
  return { tool: 'corrupt', parts: [...damages.slice(0, MAX_DESCRIBED).flatMap(describe), end] };
}

function placeChoice(
  damages: readonly Damage[],
  replace: (changed: readonly Damage[]) => Replacement,
): Choice {
  const isOnDisk = damages.some(({ disk }) => disk);
  const inMemory = damages.map(({ disk: _disk, ...damage }) => damage);
  return {
    name: 'Where',
    text: isOnDisk ? 'on the disk' : 'in the ledger',
    listOptions: () => [
      createOption('in the ledger', !isOnDisk, replace(inMemory)),
      createOption('on the disk', isOnDisk, replace(inMemory.map((damage) => ({ ...damage, disk: true })))),
    ],
  };
}

function listChoices(
  damage: Damage,
  change: (fields: object) => Replacement,
  { run }: FaultContext,
): readonly [asset: Choice, account: Choice, amount: Choice] {
  const accounts = listAccounts(run);
  const account = Number(damage.account ?? accounts[0] ?? 1);
  const { name = '', decimals = 0 } = assets.find((asset) => asset.name === damage.asset) ?? assets[0] ?? {};
  const unit = 10 ** decimals;
  const max = Math.floor(Number.MAX_SAFE_INTEGER / unit);
  const amount = {
    value: Number(damage.delta ?? DEFAULT_DELTA) / unit,
    min: -max,
    max,
    decimals,
    unit: name,
  };
  const number = { value: account, min: 0, max: 2 ** 32 - 1, decimals: 0, unit: '' };
  return [
    {
      name: 'Asset',
      text: name,
      listOptions: () =>
        assets.map((asset) => createOption(asset.name, asset.name === name, change({ asset: asset.name }))),
    },
    {
      ...numberChoice('Account', number, (typed) => change({ account: typed })),
      text: `account ${account}`,
      listOptions: () =>
        accounts
          .slice(0, MAX_ACCOUNTS)
          .map((other) => createOption(`account ${other}`, other === account, change({ account: other }))),
    },
    numberChoice('Amount', amount, (typed) =>
      typed === 0 ? null : change({ delta: Math.round(typed * unit) }),
    ),
  ];
}
