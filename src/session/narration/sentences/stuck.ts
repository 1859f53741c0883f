/** Tells why a run is stuck, and what would let it go on. */
import { joinWithAnd, sentenceCase } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import type { Blockage } from '../stuck.ts';
import { about, faultWords } from '../text/replicas.ts';

export function stuckWords({ needed, down, paused, unheard, isSplit }: Blockage): readonly string[] {
  const faults = [
    { who: down, cause: '{who} {is|are} down', cure: 'recover {who}' },
    { who: paused, cause: '{who} {is|are} paused', cure: 'resume {who}' },
    { who: unheard, cause: 'the messages of {who} are dropped', cure: 'let those messages through' },
  ].filter(({ who }) => who.length > 0);
  const causes = faults.map(({ who, cause }) => about(who, cause));
  const cures = faults.map(({ who, cure }) => about(who, cure));
  if (isSplit) {
    causes.push('the network is split');
    cures.push('heal the network');
  }
  return [
    `The run is stuck, because no quorum of ${needed} can form.`,
    `${sentenceCase(joinWithAnd(causes))}.`,
    `It goes on if you ${joinWithAnd(cures)}.`,
  ];
}

/** Names the faults in force. Which of them is to blame, only a run without it can show. */
export function circlingWords(frame: Frame): readonly string[] {
  const { rules = [] } = frame;
  const drops = rules.some(({ by }) => by === undefined);
  const delays = rules.some(({ by }) => by !== undefined);
  const fates = [drops && 'dropped', delays && 'delayed'].filter(Boolean).join(' or ');
  return [
    'The run seems stuck: a client is still waiting, and the replicas only repeat themselves.',
    ...faultWords(frame),
    fates && `Some messages are ${fates}.`,
    'Try ending a fault.',
  ].filter(Boolean);
}
