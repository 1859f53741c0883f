/** Tells why a run is stuck, and what would let it go on. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { joinWithAnd, sentenceCase } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import type { Blockage, Cause } from '../stuck.ts';
import { about, faultWords } from '../text/replicas.ts';

const WORDS = {
  crashed: { cause: '{who} {is|are} down', cure: 'recover {who}' },
  paused: { cause: '{who} {is|are} paused', cure: 'resume {who}' },
  dropped: { cause: 'the messages of {who} are dropped', cure: 'let the messages of {who} through' },
  split: { cause: 'the network is split', cure: 'heal the network' },
};

export function stuckWords({ needed, causes, cure, isOneEnough }: Blockage): readonly string[] {
  const cures = listClauses(cure, (kind) =>
    WORDS[kind].cure.replace('{who}', isOneEnough ? '{|one of }{who}' : '{who}'),
  );
  return [
    `The run is stuck, because no quorum of ${needed} can form.`,
    `${sentenceCase(joinWithAnd(listClauses(causes, (kind) => WORDS[kind].cause)))}.`,
    `It goes on if you ${isOneEnough ? cures.join(', or ') : joinWithAnd(cures)}.`,
  ];
}

function listClauses(causes: readonly Cause[], template: (kind: Cause['kind']) => string): readonly string[] {
  return [...groupBy(causes, ({ kind }) => kind)].map(([kind, alike]) => {
    const who = alike.flatMap(({ id }) => id ?? []);
    return about(who, template(kind));
  });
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
    'End a fault, or see whether more time helps.',
  ].filter(Boolean);
}
