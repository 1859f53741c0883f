/** The verdicts on a market: what each promises, and what contradicts it. */
import { fill } from '../../../core/text/fill.ts';
import type { Breach } from '../model/invariants/breach.ts';

const promises: Readonly<Record<string, string>> = {
  custody: 'Only deposits and withdrawals change what is in custody.',
  range: 'Every amount in a state of a correct replica is one that can exist.',
  positions: 'In every series, as many contracts are sold as bought.',
  'margin-kept': 'Whoever pays, withdraws or trades keeps the initial margin, at a price that is not old.',
  nonces: 'Every nonce of an account is used once, in order.',
  settlement: 'Every option that expired is settled once.',
  authority: 'Nobody loses money or positions without a signature, or a rule that takes them.',
  prices: 'Positions are worth what a second implementation of the prices finds.',
  margins: 'Margins are what a second implementation finds that adds up positions in reverse.',
  waterfall: 'When a trader cannot pay, the others pay exactly what is missing, in proportion.',
  'estate-first': 'Nobody else pays while the defaulter’s estate, with its claims, can pay.',
  layers: 'No layer of the waterfall pays before the one above it is used up.',
  solvency: 'No trade or withdrawal makes an account insolvent, or escapes a call that is already owed.',
  reserve:
    'At honest prices within the margin scenarios, ' +
    'no group gains more than the auction’s reserve from a default.',
  contracts:
    'A contract holds what was paid in and not paid out, and is closed and empty after its last deadline.',
  root: 'The state root follows from the records alone.',
};

const breaches: Readonly<Record<string, string>> = {
  custody: 'custody holds {found} of asset {asset} instead of {expected}',
  range: '{who} holds {amount} of asset {asset}',
  sides: '{bought} contracts of {series} are bought and {sold} are sold',
  'open-contracts': '{bought} contracts of {series} are bought, and the series counts {counted}',
  'to-settle': 'at {at}, {left} contracts are to be settled, and accounts hold {held}',
  claims: 'at {at}, {owed} is owed, and accounts claim {claimed}',
  'nonce-used': 'account {account} used nonce {nonce}, and its next one was {expected}',
  'nonce-kept': 'the next nonce of account {account} is {found} instead of {expected}',
  unsigned: 'the operation “{kind}” was carried out without the signature of account {account}',
  taken: 'account {account} has lost something and signed nothing',
  worth: 'the ledger finds account {account} worth {found}, and it is worth {expected}',
  margin: 'the ledger asks account {account} for {found} as its {margin} margin, and it needs {expected}',
  status: 'account {account} has the wrong status for {equity} with a margin of {maintenance}',
  'old-price': 'a decision about account {account} used a price that is {age} transactions old',
  uncovered: 'account {account} is left with {equity} and needs {initial}',
  layers: '{missing} was missing, and {found} was paid',
  share: 'account {account} pays {paid} for a trader, and its part is {fair}',
  'solvent-estate': 'others pay {paid} for account {account}, which is worth {worth} and could pay itself',
  'estate-kept': 'others pay {paid} for account {account}, which keeps {kept}',
  'layer-early': 'layer {layer} of the waterfall bears {paid}, and layer {above} still has {left}',
  insolvent: 'account {account} was worth {had}, and is worth {has} after its own transaction',
  'estate-drained': 'account {account} lowers the worth of its estate from {had} to {has}',
  escaped: 'a loss is open, and account {account} lowers what it can be asked for from {had} to {has}',
  reward: 'account {account} gains {gain} from the default of account {defaulter}, whose margin is {margin}',
  'beyond-reserve':
    'others pay {paid} for account {defaulter}, which lacks {lack} and has a margin of {margin}',
  'false-oracle': 'the oracles report {prices}, so at least one of them is false',
  jump: 'bitcoin jumps from {from} to {to}, and margin assumes at most 15 %',
  volatility:
    'the volatility jumps from {from} % to {to} %, and margin assumes a change of at most a quarter',
  gap: 'no price came for {hours} hours, and margin covers one day',
  'too-late': 'account {account} lacked {lack} before its positions were sold',
  'house-kept': 'the house kept options of a defaulter until a new price, and can lose {risk} in a day',
  'termination-price': 'account {account} was worth {had}, and is worth {has} after options were ended early',
  'termination-side': 'options were ended early, and account {account} holds no fewer than before',
  'contract-closed': 'contract {contract} is closed and still holds money',
  'contract-money': 'contract {contract} holds {found} of asset {asset} instead of {expected}',
  'contract-late': 'contract {contract} is open at {time} s, and its last deadline was {latest} s',
  'contract-steps':
    'contract {contract} could take {allowed} more steps, took {taken}, and can still take {left}',
  root: 'the state root does not follow from the records',
};

export function marketPromise(invariant: string): string {
  return promises[invariant] ?? invariant;
}

/** A clause that follows "after slot 4: ". */
export function describeBreach({ fault, values }: Breach): string {
  return fill(breaches[fault] ?? fault, values);
}
