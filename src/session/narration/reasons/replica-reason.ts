/** Chooses the reason that the stage draws after a click on a replica. */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Fact } from '../../frames/narration.ts';
import type { ShownReason } from '../../frames/reason.ts';
import { rankFacts, sameKey } from '../rank.ts';
import { factCause } from '../sentences/causes.ts';
import { factWords, fillFact, type Telling } from '../sentences/facts.ts';
import { findFirst, waitReason } from './choose.ts';
import { describeStep, factReason, findStep } from './fact-reason.ts';

/** What the replica has done in this delivery, or else what it waits for, or else what it did last. */
export function replicaReason(replica: ReplicaId, telling: Telling): ShownReason | undefined {
  const { run, frame, earlier, ranked, start } = telling;
  const { manifest } = run.assembly;
  if (frame.replicas[replica]?.status === 'crashed') return undefined;
  const own = earlier.filter(({ who }) => who.includes(replica));
  const current = own.filter(({ event }) => event >= start);
  const withAlike = (fact: Fact): Fact => {
    const joined = ranked.find((other) => sameKey(other, manifest) === sameKey(fact, manifest));
    return { ...fact, who: joined?.who ?? fact.who };
  };
  const acts = rankFacts(current, manifest, []);
  const past = own.filter(({ event, weight }) => event < start && weight !== 'minor').reverse();
  return (
    findFirst(acts, (fact) => factReason(withAlike(fact), telling)) ??
    findFirst(acts, (fact) => factSentence(fact, telling)) ??
    waitReason(replica, telling) ??
    findFirst(past, (fact) => factReason(fact, telling) ?? factSentence(fact, telling))
  );
}

/** For a step without a recorded reason: the sentence of its rule or its refusal, if it has one. */
function factSentence(fact: Fact, telling: Telling): ShownReason | undefined {
  const event = findStep(fact, telling);
  if (event === undefined || fact.code === undefined) return undefined;
  const rule = telling.run.assembly.manifest.rules[fact.code]?.sentence;
  const outcome =
    rule === undefined || fact.kind === 'lie'
      ? `${factWords(fact, telling)} ${factCause(fact, telling)}`.trim()
      : fillFact(rule, fact, telling);
  return { ...describeStep(fact, event, telling), parts: [], outcome, names: {} };
}
