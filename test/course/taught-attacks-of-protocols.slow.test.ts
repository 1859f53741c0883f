/**
 * The challenges beyond PBFT are solved with the moves of their lessons, also on other replicas, in another
 * order, at another moment, and by waiting for timers.
 */
import { describe, expect, it } from 'vitest';
import { beginGame } from '../../src/course/challenges/service/begin.ts';
import { runRehearsal } from '../../src/course/challenges/service/play-solution.ts';
import type { ScriptLine } from '../../src/course/script/model/lines.ts';
import { challenge } from '../support/challenges.ts';

/** "until CLAIM" presses Deliver until the claim holds. After the last turn, the player waits. */
const attacks: Record<string, string[]> = {
  'split-the-vote': [
    'R0: Let its timer run out; R2: Let its timer run out',
    'R3: Let its timer run out; R1: Let its timer run out',
    'Deliver; R3: Let its timer run out',
    'Deliver; R1: Let its timer run out; R0: Drop its REQUEST-VOTE to R2',
  ],
  'vote-twice': [
    'Deliver; R0: Cut its link to R2; Deliver; R1: Crash; R1: Recover',
    'R0: Cut its link to R1; Deliver; Deliver; Deliver; R2: Crash; R2: Recover; R1: Let its timer run out',
    'R0: Cut its link to R2; Deliver; Deliver; R1: Crash; Deliver; R1: Recover',
    'R2: Let its timer run out; R2: Cut its link to R0; Deliver; Deliver; R1: Crash; R1: Recover',
    'R0: Cut its link to R2; Deliver; Deliver; Deliver; R1: Crash; R1: Recover; R0: Cut its link to R1',
  ],
  'figure-8': [
    `R0: Send it the payment to Tom; R0: Drop the copies that it has just sent; R0: Crash;
    R2: Let its timer run out; until R2 leads; R2: Send it the payment to Susan;
    R2: Drop the copies that it has just sent; R2: Crash; R0: Recover; R0: Let its timer run out; Deliver;
    Deliver; R0: Let its timer run out; until R0 decides; R0: Crash; R2: Recover;
    R2: Let its timer run out; Deliver; Deliver; R2: Let its timer run out`,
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
    'R0: Drop every ACCEPT to R1; Deliver; Deliver; Deliver; R0: Crash; R1: Cut its link to R2',
    'R0: Drop every ACCEPT to R1; Deliver; Deliver; Deliver; R2: Drop every ACCEPTED to R0',
    'R1: Drop every ACCEPTED to R0; R2: Drop every ACCEPTED to R0',
    'Deliver; Deliver; Deliver; R0: Cut its link to R1; R0: Cut its link to R2; R1: Crash',
    'Deliver; Deliver; R0: Crash; R2: Cut its link to R1',
  ],
  'forgotten-promise': [
    'R1: Let its timer run out; R1: Cut its link to R0; Deliver; R2: Restart',
    'R2: Let its timer run out; R0: Cut its link to R2; Deliver; R1: Restart',
    `Deliver; R0: Cut its link to R1; R0: Delay ACCEPT to R2; R1: Let its timer run out; Deliver;
    R2: Restart`,
  ],
  'no-locks': [
    'R0: Drop PROPOSAL to R1; Deliver; Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Cut it off',
    'R0: Drop PROPOSAL to R1; Deliver; Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Crash',
    'R2: Drop every PRECOMMIT from it; R0: Drop PROPOSAL to R1',
    'R0: Drop PROPOSAL to R1; Deliver; R0: Drop every PRECOMMIT from it',
  ],
  'fork-tendermint': [
    `R0: Drop PROPOSAL to R1; Deliver; Deliver; R3: Drop every PRECOMMIT from it; Deliver; R3: Cut it off;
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
  'mind-the-gap': [
    `Deliver; R0: Drop its proposal; R0: Cut only this one off; until R1 sends PROPOSE; Deliver; Deliver;
    R1: Drop its proposal; R1: Cut only this one off; until R0 sends PROPOSE; Deliver; Deliver;
    R0: Drop its proposal; R0: Cut only this one off`,
  ],
  'never-final': [
    'R1: Crash; R4: Crash; R7: Crash',
    'Wait; R8: Crash; R2: Crash; R5: Crash',
    'R3: Drop every proposal from it; Wait; Wait; Wait; R6: Drop every proposal from it; R0: Crash',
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
    `R1: Drop every BLOCK to R3; R1: Delay BLOCK by half a slot to R2; Wait; Wait;
    R2: Drop every BLOCK to R3`,
    'R2: Drop every BLOCK to R3; R1: Drop every BLOCK to R3; R1: Delay BLOCK by half a slot to R2',
  ],
  'never-decide': [
    `R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; Deliver;
    Deliver; R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent;
    Deliver; Deliver; R0: Delay the reports that it has just sent;
    R1: Delay the reports that it has just sent; Deliver; Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent`,
    `R0: Hear the REPORT of R2; R1: Hear the REPORT of R2; Deliver; R0: Hear the REPORT of R2;
    R1: Hear the REPORT of R2; Deliver; R0: Hear the REPORT of R2; R1: Hear the REPORT of R2; Deliver;
    R0: Hear the REPORT of R2; R1: Hear the REPORT of R2`,
  ],
  'beat-the-coins': [
    `R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent; Deliver;
    Deliver; R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent;
    Deliver; Deliver; R0: Delay the reports that it has just sent;
    R1: Delay the reports that it has just sent; Deliver; Deliver;
    R0: Delay the reports that it has just sent; R1: Delay the reports that it has just sent`,
  ],
  'deliver-alone': [
    `R0: SEND to R1; Deliver; R0: SEND to R2; Deliver; Deliver; R0: ECHO to R1; Deliver; Deliver; Deliver;
    R0: READY to R1`,
    'R0: SEND to R2; R0: SEND to R3; Wait; R0: ECHO to R1; Wait; R0: READY to R1',
    'R0: READY to R3; R0: ECHO to R3; R0: SEND to R3; R0: SEND to R1',
  ],
  'one-round-too-few': [
    `R0: Sign retreat for R3; Deliver; R3: Pass chains only to R5; Deliver; Deliver;
    R5: Pass chains only to R1`,
    'Deliver; R0: Sign retreat for R1; R2: Pass chains only to R4; R1: Pass chains only to R2',
  ],
};

function toLine(turn: string, line: number): ScriptLine {
  const claim = /^until (.*)/.exec(turn)?.[1];
  return { key: claim ? 'until' : 'move', text: claim ?? turn, line, lines: [] };
}

describe.each(Object.entries(attacks))('%s', (id, variants) => {
  it.each(variants)('is solved by %s', async (turns) => {
    const lines = turns.split(/;\s+/).map(toLine);
    expect((await runRehearsal(await beginGame(challenge(id)), { lines })).outcome).toBe('solved');
  });
});
