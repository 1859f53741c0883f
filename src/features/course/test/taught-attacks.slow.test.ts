/** The attack that a lesson teaches wins its challenge, also with other replicas, orders and pauses. */
import { describe, expect, it } from 'vitest';
import { challenge } from '../../../../test/support/challenges.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';

/**
 * Semicolons separate the turns. "3 Wait" is three presses, and "until CLAIM" delivers until the claim holds.
 * Afterwards, the player waits for the end.
 */
async function play(id: string, turns: string) {
  const lines = turns.split(/;\s+/).flatMap((written, line) => {
    const claim = /^until (.*)/.exec(written)?.[1];
    if (claim) return { key: 'until', text: claim, line, lines: [] };
    const [, count = 1, turn] = /^(?:(\d+) )?(.*)/.exec(written);
    return Array(Number(count)).fill({ key: 'move', text: turn, line, lines: [] });
  });
  return (await runRehearsal(await beginGame(challenge(id)), { lines })).outcome;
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
    `R0: Give it the payment to Susan first; R1: Give it the payment to Tom first;
    R2: Give it the payment to Tom first; R3: Give it the payment to Susan first`,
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
  'split-the-vote': [
    'R0: Let its timer run out; R2: Let its timer run out',
    'R3: Let its timer run out; R1: Let its timer run out',
    'Deliver; R3: Let its timer run out',
    'Deliver; R1: Let its timer run out; R0: Drop its REQUEST-VOTE to R2',
  ],
  'vote-twice': [
    'Deliver; R0: Cut its link to R2; Deliver; R1: Crash; R1: Recover',
    'R0: Cut its link to R1; 3 Deliver; R2: Crash; R2: Recover; R1: Let its timer run out',
    'R0: Cut its link to R2; 2 Deliver; R1: Crash; Deliver; R1: Recover',
    'R2: Let its timer run out; R2: Cut its link to R0; 2 Deliver; R1: Crash; R1: Recover',
    'R0: Cut its link to R2; 3 Deliver; R1: Crash; R1: Recover; R0: Cut its link to R1',
  ],
  'figure-8': [
    `R0: Send it the payment to Tom; R0: Drop the copies that it has just sent; R0: Crash;
    R2: Let its timer run out; until R2 leads; R2: Send it the payment to Susan;
    R2: Drop the copies that it has just sent; R2: Crash; R0: Recover; R0: Let its timer run out;
    2 Deliver; R0: Let its timer run out; until R0 decides; R0: Crash; R2: Recover;
    R2: Let its timer run out; 2 Deliver; R2: Let its timer run out`,
    `R0: Send it the payment to Tom; R0: Drop the copies that it has just sent; R0: Crash; until R1 leads;
    R1: Send it the payment to Susan; R1: Drop the copies that it has just sent; R1: Crash; R0: Recover;
    until somebody decides; R0: Crash; R1: Recover`,
    `R0: Send it the payment to Tom; R0: Cut its link to R1; R0: Cut its link to R2; until R1 leads;
    R1: Send it the payment to Susan; R1: Drop the copies that it has just sent; R1: Crash; Heal all links;
    until R0 decides; R0: Crash; R1: Recover`,
    `R0: Send it the payment to Tom; R0: Drop the copies that it has just sent; R0: Crash;
    R2: Let its timer run out; until R2 leads; R2: Send it the payment to Susan;
    R2: Drop the copies that it has just sent; R2: Crash; R0: Recover; until R0 decides; R0: Crash;
    R2: Recover`,
  ],
  'chosen-in-secret': [
    'R0: Drop every ACCEPT to R1; 3 Deliver; R0: Crash; R1: Cut its link to R2',
    'R0: Drop every ACCEPT to R1; 3 Deliver; R2: Drop every ACCEPTED to R0',
    'R1: Drop every ACCEPTED to R0; R2: Drop every ACCEPTED to R0',
    '3 Deliver; R0: Cut its link to R1; R0: Cut its link to R2; R1: Crash',
    '2 Deliver; R0: Crash; R2: Cut its link to R1',
  ],
  'forgotten-promise': [
    'R1: Let its timer run out; R1: Cut its link to R0; Deliver; R2: Restart',
    'R2: Let its timer run out; R0: Cut its link to R2; Deliver; R1: Restart',
    `Deliver; R0: Cut its link to R1; R0: Delay ACCEPT to R2; R1: Let its timer run out; Deliver;
    R2: Restart`,
  ],
  'no-locks': [
    'R0: Drop PROPOSAL to R1; 2 Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Cut it off',
    'R0: Drop PROPOSAL to R1; 2 Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Crash',
    'R2: Drop every PRECOMMIT from it; R0: Drop PROPOSAL to R1',
    'R0: Drop PROPOSAL to R1; Deliver; R0: Drop every PRECOMMIT from it',
  ],
  'fork-tendermint': [
    `R0: Drop PROPOSAL to R1; 2 Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Cut it off;
    R0: Ignore its lock; R2: Ignore its lock`,
    'R2: Ignore its lock; R3: Ignore its lock; R0: Drop every PRECOMMIT from it; R0: Drop PROPOSAL to R1',
    `R0: Drop PROPOSAL to R1; R2: Drop every PRECOMMIT from it; until R1 sends PROPOSAL;
    R0: Ignore its lock; R3: Ignore its lock`,
  ],
  'left-behind': [
    'Deliver; R1: Drop every PROPOSE from it; R1: Crash',
    'R1: Drop every TIMEOUT from it; R1: Drop every PROPOSE from it',
    'Deliver; R1: Drop every PROPOSE from it; until R1 sends TIMEOUT; R1: Drop every TIMEOUT from it',
  ],
  'certified-not-paid': [
    'R0: Drop the PROPOSE to it; Deliver; R3: Cut it off; until R0 sends PROPOSE; 2 Deliver; Reconnect the network',
  ],
  'harbour-bank': [`Propose A to R1; Propose A to R2; R2: ${NO_VOTES}; Wait; R1: Cut it off`],
  'orchard-bank': [
    'R1: Cut it off; Propose B to R3; Propose B to R2; Wait; Reconnect the network; Propose A to R2; Propose A to R1',
  ],
  'mind-the-gap': [
    `Deliver; R0: Drop its proposal; R0: Cut only this one off; until R1 sends PROPOSE; 2 Deliver;
    R1: Drop its proposal; R1: Cut only this one off; until R0 sends PROPOSE; 2 Deliver;
    R0: Drop its proposal; R0: Cut only this one off`,
  ],
  'never-final': [
    'R1: Crash; R4: Crash; R7: Crash',
    'Wait; R8: Crash; R2: Crash; R5: Crash',
    'R3: Drop every proposal from it; 3 Wait; R6: Drop every proposal from it; R0: Crash',
  ],
  'two-chains': [
    `R1: Drop its proposal to R2; Deliver; R0: Drop every vote of this epoch to it;
    R2: Drop every vote of this epoch to it; R3: Drop every vote of this epoch to it`,
    `R0: Drop every vote of this epoch to it; R1: Drop every vote of this epoch to it;
    R2: Drop every vote of this epoch to it`,
    `Deliver; R1: Drop every vote of this epoch to it; R2: Drop every vote of this epoch to it;
    R3: Drop every vote of this epoch to it`,
    `R1: Drop its proposal to R2; R0: Drop every vote of this epoch to it;
    R3: Drop every vote of this epoch to it`,
  ],
  'pass-it-over': [
    `R0: Drop its proposal to R1; Deliver; R0: Drop every vote for A to it; R1: Drop every vote for A to it;
    R2: Drop every vote for A to it; Deliver; R0: Let its timer run out; R1: Let its timer run out;
    R2: Let its timer run out`,
    'R0: Drop every vote for A to it; R1: Drop every vote for A to it; R2: Drop every vote for A to it',
    `Deliver; R1: Drop every vote for A to it; R2: Drop every vote for A to it;
    R3: Drop every vote for A to it`,
    'R3: Let its timer run out; R2: Let its timer run out; R0: Let its timer run out',
    `Deliver; R1: Drop every vote for A to it; R0: Let its timer run out; R2: Let its timer run out;
    R3: Let its timer run out`,
  ],
  'by-the-anchor': [
    'R0: Let its timer run out; Deliver; R1: Let its timer run out; Deliver; R3: Drop every block from it',
    'R1: Let its timer run out; Deliver; R0: Let its timer run out; R2: Let its timer run out',
    'R0: Let its timer run out; Deliver; R1: Let its timer run out; R3: Crash',
  ],
  'shorter-chain-wins': [
    'R1: Drop every BLOCK to R3; R1: Delay BLOCK by half a slot to R2; 2 Wait; R2: Drop every BLOCK to R3',
    'R2: Drop every BLOCK to R3; R1: Drop every BLOCK to R3; R1: Delay BLOCK by half a slot to R2',
  ],
  'never-decide': [
    `R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent`,
    `R0: Hear the REPORT of R2; R1: Hear the REPORT of R2; Deliver; R0: Hear the REPORT of R2;
    R1: Hear the REPORT of R2; Deliver; R0: Hear the REPORT of R2; R1: Hear the REPORT of R2; Deliver;
    R0: Hear the REPORT of R2; R1: Hear the REPORT of R2`,
  ],
  'beat-the-coins': [
    `R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; 2 Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent`,
  ],
  'deliver-alone': [
    'R0: SEND to R1; Deliver; R0: SEND to R2; 2 Deliver; R0: ECHO to R1; 3 Deliver; R0: READY to R1',
    'R0: SEND to R2; R0: SEND to R3; Wait; R0: ECHO to R1; Wait; R0: READY to R1',
    'R0: READY to R3; R0: ECHO to R3; R0: SEND to R3; R0: SEND to R1',
  ],
  'one-round-too-few': [
    'R0: Sign retreat for R3; Deliver; R3: Pass chains only to R5; 2 Deliver; R5: Pass chains only to R1',
    'Deliver; R0: Sign retreat for R1; R2: Pass chains only to R4; R1: Pass chains only to R2',
  ],
};

describe.each(Object.entries(attacks))('%s', (id, variants) => {
  it.each(variants)('is solved by %s', async (turns) => {
    expect(await play(id, turns)).toBe('solved');
  });
});

const REPLICAS = ['R0', 'R1', 'R2', 'R3'];
const pairs = REPLICAS.flatMap((cut) => REPLICAS.filter((liar) => liar !== cut).map((liar) => [cut, liar]));

it.each(everyNth(pairs, 12))('the homework needs the cut of %s beside the lie of %s', async (cut, liar) => {
  const [first, second] = REPLICAS.filter((replica) => replica !== cut && replica !== liar);
  const lie = `${first}: ${NO_VOTES}; ${second}: ${NO_VOTES}; 3 Deliver; ${liar}: ${HIDE}`;
  expect(await play('lose-a-transfer', `${lie}; ${cut}: Cut it off`)).toBe('solved');
  expect(await play('lose-a-transfer', lie)).toBe('failed');
});

it('the first challenge is won by a split vote, as its text says', async () => {
  const first = challenge('nobody-numbers');
  const { scene } = await runRehearsal(await beginGame(first), first.solution);
  const { replicas } = scene.run.frame(scene.cursor);
  const shown = replicas.map(({ glyph }) => glyph.slots.find(({ slot }) => slot === first.slot));
  expect(shown.map(({ rings }) => rings[0].count)).toEqual([2, 2, 2, 2]);
  expect(new Set(shown.map(({ digest }) => digest)).size).toBe(2);
});
