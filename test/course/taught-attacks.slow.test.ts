/** The attack that a lesson teaches wins its challenge, also with other replicas, orders and pauses. */
import { describe, expect, it } from 'vitest';
import { beginGame } from '../../src/course/challenges/service/begin.ts';
import { runRehearsal } from '../../src/course/challenges/service/play-solution.ts';
import { afterTurn } from '../../src/course/challenges/service/turns.ts';
import { challenge } from '../support/challenges.ts';

/** Semicolons separate the turns, and "3 Wait" is three presses. Afterwards, the player waits for the end. */
async function play(id: string, turns: string) {
  let game = await beginGame(challenge(id));
  for (const written of turns.split(/;\s+/)) {
    const [, count = 1, turn] = /^(?:(\d+) )?(.*)/.exec(written);
    for (let done = 0; done < Number(count); done++) game = await afterTurn(game, turn);
  }
  return (await runRehearsal(game)).outcome;
}

const NO_VOTES = 'Drop every PREPARE to it in view 0';
const HIDE = 'Hide what it has prepared';
const CLASS_ATTACK = `Deliver; R1: ${NO_VOTES}; R2: ${NO_VOTES}; 2 Deliver; R0: Cut it off; R3: ${HIDE}`;
const NO_REQUESTS = 'Drop every request from Tom to it';
const SEND = 'Send a payment of 1 USD';
const PAY_BOTH = 'Pay Tom, through R0 and R1; Pay Susan, through R2 and R3';

const attacks = {
  'lose-a-transfer': [
    `${CLASS_ATTACK}; 9 Deliver`,
    `${CLASS_ATTACK}; R1: Let its timer run out; R2: Let its timer run out`,
    `R0: ${HIDE}; R1: ${NO_VOTES}; R2: ${NO_VOTES}; 2 Deliver; R3: Cut it off`,
    `R1: Drop every PRE-PREPARE to it in view 0; R2: ${NO_VOTES}; 2 Wait; R0: Cut it off; R3: ${HIDE}`,
  ],
  'fork-with-two': [
    'R0: Lie to R2; R3: Lie to R2',
    'R2: Lie to R1; R0: Lie to R1',
    'R0: Lie to R3; Deliver; R1: Lie to R3',
    'R0: Lie to R1; Deliver; R3: Lie to R1',
    `Deliver; R0: Falsify PRE-PREPARE to R3; Deliver; R1: Falsify PREPARE to R3; Deliver;
    R0: Falsify COMMIT to R3; R1: Falsify COMMIT to R3`,
  ],
  'nobody-numbers': [
    'R0: Hold back the payment to Tom; R1: Hold back the payment to Susan; R3: Hold back the payment to Tom',
  ],
  'stop-progress': [
    'Deliver; R2: Drop every PRE-PREPARE to or from it; R3: Drop every PRE-PREPARE to or from it',
    '2 Deliver; R1: Drop every PREPARE to or from it; R2: Drop every PREPARE to or from it',
    'R0: Cut its links; 2 Deliver; R3: Cut its links',
  ],
  'break-with-one': [
    'R0: Lie to R1; Wait; Next try; R0: Lie to R2; R0: Lie to R3; Wait; Next try; Deliver; R3: Lie to R1',
  ],
  'name-the-liar': ['R3: Ask what it was told; R1: Ask what it was told; Wait; R0: Accuse it'],
  'censor-a-client': [
    `R3: ${NO_REQUESTS}; R2: ${NO_REQUESTS}; R0: Ignore Tom’s requests`,
    `R0: Ignore Tom’s requests; 5 Deliver; R1: ${NO_REQUESTS}; R3: ${NO_REQUESTS}`,
  ],
  'heal-in-time': [
    `${SEND}; 2 Wait; ${SEND}; Wait; ${SEND}`,
    `R2: Restart it from its disk; 2 Wait; ${SEND}`,
  ],
  'pay-twice': [
    `${PAY_BOTH}; Deliver; R2: Cut it off, together with R3; 4 Wait; Reconnect the network`,
    `R1: Cut it off, together with R0; Wait; ${PAY_BOTH}; 5 Wait; Reconnect the network`,
  ],
  'take-it-back': [
    'Pay Tom; Pay Susan, in secret; 3 Wait; Show your blocks',
    'Pay Susan, in secret; Pay Tom; 8 Wait; Show your blocks',
    'Wait; Pay Tom; Pay Susan, in secret; 4 Wait; Show your blocks',
  ],
  'before-the-power-cut': [
    'Deliver; R6: Take its vote away; 4 Deliver; R5: Take its vote away',
    '2 Wait; R4: Take its vote away; R5: Take its vote away; R6: Take its vote away',
    'R0: Give it a second vote; R1: Give it a second vote; R2: Give it a second vote',
  ],
  'get-out-first': ['2 Delay the house’s request; Take your share out of the fund'],
  'bankrupt-the-house': [
    `Deliver; Two oracles report 36000 USD; Deliver; Sell to the buyer: 180 options; Deliver;
    The oracles report the true price; Deliver; The house checks the seller, and closes it out`,
  ],
  'rob-the-house': [
    `2 Deliver; The seller buys 7 options back for 14,500 USD each; 2 Deliver; The house checks the seller;
    2 Deliver; The house ends the auction`,
  ],
  'split-the-army': [
    'R0: Order retreat to R3; 2 Deliver; R1: Report retreat to R2',
    'R0: Order retreat to R2; R0: Order retreat to R3; 2 Deliver; R2: Report attack to R1',
  ],
};

describe.each(Object.entries(attacks))('%s', (id, variants) => {
  it.each(variants)('is solved by %s', async (turns) => {
    expect(await play(id, turns)).toBe('solved');
  });
});

const REPLICAS = ['R0', 'R1', 'R2', 'R3'];
const pairs = REPLICAS.flatMap((cut) => REPLICAS.filter((liar) => liar !== cut).map((liar) => [cut, liar]));

it.each(pairs)('the homework needs the cut of %s beside the lie of %s', async (cut, liar) => {
  const [first, second] = REPLICAS.filter((replica) => replica !== cut && replica !== liar);
  const lie = `${first}: ${NO_VOTES}; ${second}: ${NO_VOTES}; 3 Deliver; ${liar}: ${HIDE}`;
  expect(await play('lose-a-transfer', `${lie}; ${cut}: Cut it off`)).toBe('solved');
  expect(await play('lose-a-transfer', lie)).toBe('failed');
});
