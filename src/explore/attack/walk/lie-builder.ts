/**
 * Builds a liar's message for one side from the definition of its fields. Most parts are the best that the
 * liars can show, and some have one flaw. A seed makes all choices, so the same seed builds the same kind of
 * lie in another run.
 */

import type { FieldShape, FieldShapes, MessageContent, MessageShape } from '../../../core/kernel/grammar.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { fewNumbers, holdsMessages } from '../forge/content.ts';
import { placeFields } from '../forge/knowledge.ts';
import { required } from '../local-states.ts';
import type { WalkCluster } from './cluster.ts';
import { mixHashes } from './hashes.ts';
import type { QuoteGroup, Quotes } from './quotes.ts';
import type { Topic } from './sides.ts';

/** Who says it, for which place, and the seed of its choices. */
export interface LieOrder {
  readonly signer: ReplicaId;
  readonly view: number;
  readonly slot: number;
  readonly seed: number;
  /** How to build its lists of messages. Without it, the seed chooses. */
  readonly list?: ListRecipe | undefined;
}

/** What the fields of one message share, so that they agree with each other. */
interface Draft extends LieOrder {
  /** True if the liar claims to know nothing. */
  readonly isBlank: boolean;
  /** The first vote that the message quotes. */
  readonly proof: { topic?: Topic };
}

const noDigest = '0'.repeat(64);

/** Which messages a certificate is made of, and what is wrong with it. */
const sources = [
  'best',
  'best',
  'best',
  'best',
  'newest',
  'any',
  'any',
  'invented',
  'invented',
  'none',
] as const;
const flaws = [
  'none',
  'none',
  'none',
  'one-short',
  'short',
  'repeats',
  'padded',
  'mixed',
  'false-first',
] as const;

interface ListRecipe {
  readonly source: (typeof sources)[number];
  readonly flaw: (typeof flaws)[number];
}

/** Each flaw once with the newest votes for the side, and once with votes that only the liars have signed. */
export const listRecipes: readonly ListRecipe[] = [...new Set(flaws)].flatMap((flaw) => [
  { source: 'newest', flaw },
  { source: 'invented', flaw },
]);

/** The proofs come first, because the other fields follow them. */
const sortFields = remembered((fields: FieldShapes) =>
  Object.entries(fields).sort(([, a], [, b]) => +holdsMessages(b) - +holdsMessages(a)),
);

export class LieBuilder {
  private readonly cluster: WalkCluster;
  private readonly quotes: Quotes;
  private readonly side: number;

  constructor(cluster: WalkCluster, quotes: Quotes, side: number) {
    this.cluster = cluster;
    this.quotes = quotes;
    this.side = side;
  }

  message(shape: MessageShape, order: LieOrder): MessageContent {
    const { steps } = this.cluster;
    const { signer, view, slot, seed, list } = order;
    const isBlank = shape.looks.hue === 'change' && !list && choose(order, 1, [true, false, false]);
    const members = this.members(
      shape.fields,
      { signer, view, slot, seed, list, isBlank, proof: {} },
      steps.examples.get(shape.type),
    );
    return steps.sign(shape, members, signer);
  }

  /**
   * @param example what an honest replica has put there
   * @param isPast true for a record, whose view is mostly an earlier one
   */
  private members(
    fields: FieldShapes,
    draft: Draft,
    example: unknown,
    isPast = false,
  ): Record<string, unknown> {
    const place = placeFields(this.cluster.steps.parts.manifest.grammar, fields);
    const members: Record<string, unknown> = {};
    for (const [i, [name, field]] of sortFields(fields).entries()) {
      const given = name === place.view && !isPast ? draft.view : name === place.slot ? draft.slot : null;
      members[name] =
        field.kind === 'number' && given !== null
          ? clamp(field, given)
          : this.field(field, { ...draft, seed: mixHashes(draft.seed, 100 + i) }, Object(example)[name]);
    }
    return members;
  }

  private field(field: FieldShape, draft: Draft, example: unknown): unknown {
    const { side } = this;
    const { requests } = this.cluster.steps.sides;
    switch (field.kind) {
      case 'number':
        return clamp(field, this.number(field, draft, example));
      case 'flag':
        return choose(draft, 2, [side === 1, side === 1, side !== 1]);
      case 'choice':
        return choose(draft, 2, [field.choices[side % field.choices.length], ...field.choices]);
      case 'digest':
        return this.digest(draft, example);
      case 'request':
        return field.optional && (draft.isBlank || isRare(draft, 2))
          ? null
          : (requests[side] ?? requests[0] ?? null);
      case 'message':
        return this.single(choose(draft, 2, field.of), draft);
      case 'record':
        return this.members(field.fields, draft, example, true);
      case 'list':
        return this.list(field, draft, example);
      case 'replicas':
        return '';
      case 'data':
        return example ?? null;
    }
  }

  private number(field: FieldShape & { readonly kind: 'number' }, draft: Draft, example: unknown): number {
    const { least, most, isReplica } = field;
    const { view, proof, isBlank } = draft;
    const any = (count: number) => choose(draft, 3, [...Array(count).keys()]);
    if (isReplica) return choose(draft, 2, [draft.signer, any(this.cluster.locals.length)]);
    if (most - least <= fewNumbers) {
      const holdsInput = most - least + 1 === this.cluster.steps.sides.digests.length;
      if (isBlank) return choose(draft, 2, [least, most]);
      if (draft.list) return least + this.side;
      return holdsInput && !isRare(draft, 2)
        ? least + this.side
        : choose(draft, 4, [this.side, least + any(most - least + 1)]);
    }
    if (isBlank) return least;
    const proved = proof.topic?.view ?? least;
    const usual = typeof example === 'number' ? example : least;
    return choose(draft, 2, [proved, proved, proved, proved, view - 1, view - 1, view, proved + 1, usual]);
  }

  /** The example of a parent is the block that all chains begin with. */
  private digest(draft: Draft, example: unknown = noDigest): unknown {
    if (draft.isBlank) return choose(draft, 2, [noDigest, example]);
    const { digests } = this.cluster.steps.sides;
    const value = digests[this.side] ?? noDigest;
    const first = digests.some((digest) => digest === example) ? value : example;
    const known = this.quotes.digestsOf(this.side);
    const proved = draft.proof.topic?.digest;
    const best = proved ?? known.at(-1) ?? first;
    return choose(draft, 2, [
      best,
      best,
      best,
      proved ?? first,
      known.at(-1) ?? value,
      known.at(-2) ?? first,
      value,
    ]);
  }

  private list(field: FieldShape & { readonly kind: 'list' }, draft: Draft, example: unknown): unknown {
    const { of, most } = field;
    if (draft.isBlank) return [];
    if (of.kind === 'message' && most !== 1 && most !== 'window') {
      const max = most === 'replicas' ? this.cluster.locals.length : most;
      return this.certificate(choose(draft, 2, of.of), draft).slice(0, max);
    }
    return choose(draft, 9, [true, true, false]) ? [this.field(of, draft, Object(example)[0])] : [];
  }

  private single(shape: MessageShape, draft: Draft): MessageContent {
    const quoted = this.quotes.groupsOf(shape).findLast(({ topic }) => topic.side === this.side)?.messages[0];
    return choose(draft, 3, [quoted, undefined]) ?? this.message(shape, draft);
  }

  private certificate(shape: MessageShape, draft: Draft): readonly MessageContent[] {
    const { liars, steps } = this.cluster;
    const groups = this.quotes.groupsOf(shape);
    const source = draft.list?.source ?? choose(draft, 3, sources);
    const size = this.drawSize(shape, draft);
    const group = this.findGroup(groups, source, size, draft);
    if (group === undefined && source !== 'invented') return [];
    const invent = (view: number) => liars.map((signer) => this.message(shape, { ...draft, signer, view }));
    const recent = draft.view - choose(draft, 4, [0, 1, 1]);
    const own =
      group === undefined || group.areReports
        ? invent(group?.topic.view ?? recent)
        : liars.map((liar) => steps.sign(shape, required(group.messages[0]), liar));
    const isAgainst = (message: MessageContent) =>
      (steps.sides.topicOf(message).side ?? this.side) !== this.side;
    const quoted = (group?.messages ?? []).toSorted((a, b) => +isAgainst(a) - +isAgainst(b));
    const all = oneEach([...own, ...quoted]);
    const helpful = oneEach([...own, ...quoted.filter((message) => !isAgainst(message))]);
    const others = () => groups.toReversed().flatMap(({ messages }) => messages);
    const versions = {
      none: () => all,
      'one-short': () => all.slice(0, Math.max(1, size - 1)),
      padded: () => [...own, ...all.slice(0, size)],
      short: () => helpful,
      repeats: () => this.cluster.locals.flatMap(() => helpful),
      mixed: () => oneEach([...helpful, ...others().sort((a, b) => +isAgainst(a) - +isAgainst(b))]),
      'false-first': () => oneEach([...invent(recent), ...quoted, ...others()]),
    };
    const flaw = draft.list?.flaw ?? choose(draft, 5, flaws);
    const list = versions[flaw]().slice(0, flaw === 'padded' || isRare(draft, 6) ? undefined : size);
    const topic = steps.sides.topicOf(required(list[0]));
    if (topic.role !== 'report') draft.proof.topic ??= topic;
    return isRare(draft, 7) ? list.toReversed() : list;
  }

  /** Reports elect a leader. A vote does not say which threshold it counts for, so the seed chooses. */
  private drawSize(shape: MessageShape, draft: Draft): number {
    const { quorum, parts } = this.cluster.steps;
    const { prepare = quorum, decide = quorum, elect = quorum } = parts.manifest.cluster.thresholds ?? {};
    return shape.looks.hue === 'change' ? elect : choose(draft, 10, [prepare, prepare, decide, quorum]);
  }

  private findGroup(
    groups: readonly QuoteGroup[],
    source: (typeof sources)[number],
    size: number,
    draft: Draft,
  ) {
    if (source === 'invented' || source === 'none' || groups.length === 0) return undefined;
    if (source === 'any') return choose(draft, 8, groups);
    const { liars } = this.cluster;
    const fitting = groups.filter(({ topic, areReports }) =>
      areReports ? (topic.view ?? 0) <= draft.view : (topic.side ?? this.side) === this.side,
    );
    const isFull = ({ messages }: QuoteGroup) => messages.length + liars.length >= size;
    return source === 'best' ? fitting.findLast(isFull) : fitting.at(-1);
  }
}

/** @param choice tells the choices of one seed apart */
function choose<T>({ seed }: LieOrder, choice: number, options: readonly T[]): T {
  return options[(mixHashes(mixHashes(seed, choice), 1) >>> 8) % options.length] as T; // no list is empty
}

function isRare(order: LieOrder, choice: number): boolean {
  return choose(order, choice, [true, false, false, false, false, false]);
}

function clamp({ least, most }: { readonly least: number; readonly most: number }, number: number): number {
  return Math.max(least, Math.min(most, number));
}

function oneEach(messages: readonly MessageContent[]): readonly MessageContent[] {
  return messages.filter(({ replica }, i) => messages.findIndex((other) => other.replica === replica) === i);
}
