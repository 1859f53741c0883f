/** The address of "Why is it safe?". The engine checks whether a model covers what it asks for. */
import * as v from 'valibot';
import { defineRoute, matching, wholeNumber, withDefault } from '../../../app/routes/route.ts';
import type { ProofQuestion } from '../../../core/proof/proof.ts';
import { proofProtocols } from './protocols.ts';

const thresholds = v.pipe(
  matching(/^\w+:\d{1,6}(,\w+:\d{1,6})*$/, 'thresholds as NAME:N, separated by commas'),
  v.transform((text): Record<string, number> => {
    const pairs = text.split(',').map((pair) => pair.split(':'));
    return Object.fromEntries(pairs.map(([name, size]) => [name, Number(size)]));
  }),
);

const bugs = v.pipe(
  v.optional(v.string(), ''),
  v.transform((text) => [...new Set(text.split(','))].filter(Boolean)),
);

export const proofRoute = defineRoute(
  '/proof/:protocol?',
  v.object({
    protocol: v.optional(v.string(), proofProtocols[0]?.id ?? ''),
    without: bugs,
    replicas: v.exactOptional(wholeNumber(3)),
    faults: v.exactOptional(wholeNumber(3)),
    own: v.exactOptional(thresholds),
    lemma: v.optional(v.string()),
    show: withDefault(v.optional(v.literal('rules', 'rules')), undefined),
  }),
);

/** What the screen shows of a proof. */
export interface ProofView {
  /** The id of a lemma, `idea`, or `run` for the run that breaks the proof. */
  readonly lemma?: string | undefined;
  /** The algorithm stands in the place of the list of lemmas. */
  readonly show?: 'rules' | undefined;
}

/** Such as `#/proof/pbft?replicas=4&own=commitQuorum:2,viewChangeQuorum:4`. */
export function proofHash(question: ProofQuestion, view: ProofView = {}): string {
  const { protocol, without, replicas, faults, own = {} } = question;
  const changed = Object.entries(own).filter(([, size]) => typeof size === 'number' && size > 0);
  const pairs = changed.map((pair) => pair.join(':'));
  return proofRoute
    .hash({
      protocol,
      replicas,
      faults,
      own: pairs.join() || undefined,
      without: without.join() || undefined,
      ...view,
    })
    .replaceAll('%3A', ':');
}
