/** What a protocol promises where its definition does not say: its verdicts, and its longest wait. */
import { invariant } from '../../core/kernel/assert.ts';
import type { Manifest, WaitConfig } from '../../core/kernel/protocol.ts';
import { neverOver } from '../../core/kernel/verdicts/lost-disk.ts';
import type { NotPromised } from '../../core/kernel/verdicts/property.ts';
import { digestOfValue } from '../../core/kernel/verdicts/values.ts';
import type { ProtocolVerdicts } from './definition.ts';
import type { MessageTable } from './messages/define.ts';
import type { MessageType } from './messages/definition.ts';

/** Every replica may lead in vain for each request, with a timeout, a client's retry and ten messages. */
export function defaultBound(config: WaitConfig): number {
  const { replicas, options, longestTimer, longestDelay, ahead, missed } = config;
  const attempt = Math.max(longestTimer, options.requestTimeout) + options.clientRetry + 10 * longestDelay;
  return (1 + ahead + missed) * replicas * attempt;
}

/** Only two different votes for one view and slot convict a replica. */
const doubleVotes: NonNullable<ProtocolVerdicts['evidence']> = {
  alone: () => null,
  together: () => null,
  compared: {},
  place: ({ view, slot }) => `in view ${view} at slot ${slot}`,
};

/** What a protocol without signatures cannot promise. */
const unproved: NotPromised = {
  evidence: 'its replicas sign nothing, so nothing can convict a liar',
  'no-equivocation': 'its replicas sign nothing',
};

const signedBoth = 'an honest replica signed two votes in one view, which counts only under --must';

/** Two votes for one view and slot need not contradict each other if they belong to two rounds or steps. */
function notPromisedWithoutPlace({ types, viewField }: MessageTable, hasTimeouts: boolean): NotPromised {
  const places: readonly string[] = ['number', 'choice', 'flag'];
  for (const message of types) {
    const { type, signed, fields, looks } = message;
    if (!signed || !looks.vote || looks.view || looks.slot) continue;
    const others = Object.entries(fields).filter(([name]) => name !== viewField && name !== 'slot');
    // Without a view change, a replica may rightly sign both values, as in Dolev-Strong or BV-broadcast.
    const isValue = (name: string) => hasTimeouts && viewField in fields && holdsValue(message, name);
    const [name] = others.find(([name, { kind }]) => places.includes(kind) && !isValue(name)) ?? [];
    const why = `two ${type}s may differ in "${name}", which is neither "${viewField}" nor "slot"`;
    if (name !== undefined) return { 'no-equivocation': why, evidence: why };
  }
  return {};
}

/** True if `value` makes the digest of an input from this field alone. */
function holdsValue({ fields, looks }: MessageType, name: string): boolean {
  const field = fields[name];
  const samples = field?.kind === 'choice' ? field.choices : field?.kind === 'flag' ? [false, true] : [0, 1];
  try {
    // A function that needs more of the message throws, or returns another digest.
    const digests = samples.map((sample) => looks.value?.({ [name]: sample } as never));
    return [0, 1].every((value) => digests.includes(digestOfValue(value)));
  } catch {
    return false;
  }
}

type Judged = Pick<Manifest, keyof ProtocolVerdicts | 'anyShape' | 'inferred'>;

/** The part of the manifest that verdicts read. */
export function createVerdicts(
  messages: MessageTable,
  given: ProtocolVerdicts = {},
  hasTimeouts = false,
): Judged {
  const { signs, statements, seal } = messages;
  const { properties, certificate, evidence = doubleVotes, notPromised, ...others } = given;
  const anyShape = signs && given.evidence === undefined;
  const exceptions: NotPromised = {
    ...(!certificate && { certificates: 'it names no votes that prove a decision' }),
    ...(!signs && unproved),
    ...(anyShape && notPromisedWithoutPlace(messages, hasTimeouts)),
    ...notPromised,
  };
  // A number that holds the value may still be one of several that a replica rightly signs.
  const isInferred = anyShape && 'evidence' in notPromisedWithoutPlace(messages, false);
  return {
    lostDisk: neverOver,
    ...others,
    ...(anyShape && { anyShape }),
    ...(isInferred && { inferred: { 'no-equivocation': signedBoth, evidence: signedBoth } }),
    properties: (config) => properties?.(config, statements) ?? [],
    ...(signs && { evidence: { ...evidence, statements, seal } }),
    ...(certificate && {
      certificate: {
        across: 'it voted again in a later view',
        ...resolvePlaces(messages, given),
        ...certificate,
      },
    }),
    ...(Object.keys(exceptions).length > 0 && { notPromised: exceptions }),
  };
}

type Places = Pick<NonNullable<Manifest['certificate']>, 'slotOf' | 'viewOf' | 'namesSlot'>;

/**
 * A certificate can only prove what its votes name. Votes for a block name no slot, because its place in the
 * chain is known later. They count under their view, and votes without a view count under view 0.
 */
function resolvePlaces(
  { types, viewField }: MessageTable,
  { certificate, notPromised }: ProtocolVerdicts,
): Places {
  const vote = types.find(({ type }) => type === certificate?.phase);
  const isVote = vote?.signed && vote.looks.vote && ('digest' in vote.fields || 'value' in vote.looks);
  invariant(
    isVote || notPromised?.certificates,
    'expected a signed message with a digest and "vote: true" as the phase of the certificate, ' +
      `found "${certificate?.phase}"`,
  );
  if (vote === undefined) return {};
  const { fields, looks } = vote;
  const viewOf: Places['viewOf'] = ({ view }) => (viewField in fields || 'view' in looks ? view : 0);
  const namesSlot = 'slot' in fields || 'slot' in looks;
  return { viewOf, namesSlot, slotOf: (commit) => (namesSlot ? commit.slot : viewOf(commit)) };
}
