/** One difference between two runs in one sentence. */
import { inMs } from '../../../core/kernel/time-text.ts';
import { endpointNames, formatCount } from '../../../core/text/names.ts';
import type { Milestone, Sending, WhatDiffers } from '../../frames/difference.ts';
import { nameOfProperty } from '../../frames/text/properties.ts';

/** How a sentence refers to each of the two runs. */
export type SideWords = Readonly<Record<'here' | 'there', string>>;

const HERE_AND_THERE: SideWords = { here: 'here', there: 'there' };
export const WITH_AND_WITHOUT: SideWords = { here: 'with the fault', there: 'without the fault' };

/** A sentence names at most this many receivers. */
const MAX_NAMED = 3;

/** "R2 executes slot 3 at 280 ms here, and at 720 ms there." */
export function divergenceWords(what: WhatDiffers, sides: SideWords = HERE_AND_THERE): string {
  if ('events' in what) return `The traces part. Here: ${what.events.here} There: ${what.events.there}`;
  if ('sends' in what) return `At ${inMs(what.at)}, R${what.replica} sends ${sendsWords(what.sends, sides)}.`;
  if ('roots' in what) {
    const ledger = `R${what.replica}’s ledger`;
    return `At ${inMs(what.at)}, ${ledger} reaches another state ${sides.here} than ${sides.there}.`;
  }
  const { milestone, here, there, outcomes } = what;
  const does = milestoneWords(milestone);
  if (here === null || there === null)
    return `${does} at ${inMs(here ?? there ?? 0)}, but only ${here === null ? sides.there : sides.here}.`;
  const when = (side: keyof SideWords, at: number): string =>
    `at ${inMs(at)} ${sides[side]}${outcomes === undefined ? '' : ` (${outcomes[side]})`}`;
  return `${does} ${when('here', here)}, and ${when('there', there)}.`;
}

function sendsWords(sends: Readonly<Record<keyof SideWords, Sending | null>>, sides: SideWords): string {
  const here = sends.here && sendingWords(sends.here);
  const there = sends.there && sendingWords(sends.there);
  if (here === null) return `${there}, but only ${sides.there}`;
  if (there === null) return `${here}, but only ${sides.here}`;
  if (here === there) return `${here} in both runs, but with different contents`;
  const value = sends.there?.value;
  const isOnlyValue = sends.here?.value && value && sendingWords({ ...sends.here, value }) === there;
  if (isOnlyValue) return `${here} ${sides.here}, but for ${value} ${sides.there}`;
  return `${here} ${sides.here}, but ${there} ${sides.there}`;
}

/** "its PREPARE for A to R0 and R1" */
function sendingWords({ type, value, to }: Sending): string {
  const receivers = to.length > MAX_NAMED ? formatCount(to.length, 'replica') : endpointNames(to);
  return `its ${type}${value === null ? '' : ` for ${value}`} to ${receivers}`;
}

function milestoneWords(milestone: Milestone): string {
  switch (milestone.does) {
    case 'executes':
      return `R${milestone.replica} executes slot ${milestone.slot}`;
    case 'accepts':
      return `${milestone.client} accepts a result for request ${milestone.request}`;
    case 'violates':
      return `“${nameOfProperty(milestone.property).title}” is violated`;
    case 'enters':
      return `R${milestone.replica} enters ${milestone.viewWord ?? 'view'} ${milestone.view}`;
  }
}
