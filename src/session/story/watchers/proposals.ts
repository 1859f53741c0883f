/**
 * Follows the first proposal of a run, each liar's first lie, and what becomes of it. It looks at the events
 * themselves, but only at those of liars and of the run's start.
 */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { PRETENCE_RULE } from '../../../core/kernel/lie.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { MessageSummary } from '../../../core/kernel/present.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { summariseFaults } from '../../../core/kernel/verdicts/tolerance.ts';
import { hasChangedRules } from '../../../core/run/changed-thresholds.ts';
import { limits } from '../../limits.ts';
import { citesOf, isOrdering, listSendings, styleOf } from '../../narration/replica-facts.ts';
import type { Trouble, Version } from '../changes.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';

interface Liar {
  /** How many of its steps were read. */
  steps: number;
  /** By type of message and place in the log. */
  readonly versions: Map<string, readonly Version[]>;
  /** After a two-faced proposal, only further ones are news. */
  told: 'nothing' | 'message' | 'proposal';
}

export class ProposalWatcher implements Watcher {
  private readonly condition: Condition;
  private readonly liars = new Map<Trouble, Liar>();
  private hasProposal = false;
  /** The two-faced proposal whose place is not decided yet. */
  private open:
    | { readonly liar: ReplicaId; readonly message: MessageSummary; readonly versions: readonly Version[] }
    | undefined;

  constructor(condition: Condition) {
    this.condition = condition;
  }

  read(instant: Instant): void {
    const { recording } = this.condition.run;
    const { health, isDisturbed } = this.condition;
    this.readOutcome(instant);
    const seeksProposal = !this.hasProposal && !isDisturbed && instant.to < limits.eventsPerSection;
    for (let index = instant.from; index < instant.to && seeksProposal && !this.hasProposal; index++) {
      const event = recording.glance(index);
      if (event?.kind === 'replica') this.readProposal(event, instant);
    }
    for (const trouble of health.troubles) {
      if (trouble?.kind !== 'lying') continue;
      const liar = getOrInsert(
        this.liars,
        trouble,
        (): Liar => ({ steps: 0, versions: new Map(), told: 'nothing' }),
      );
      for (let index = instant.from; index < instant.to; index++) {
        if (liar.told !== 'proposal' && liar.steps >= limits.eventsPerSection) break;
        const event = recording.log.index.isAt(index, trouble.replica) ? recording.glance(index) : undefined;
        if (event?.kind === 'replica') this.readLie(liar, event, instant);
      }
    }
  }

  private readProposal({ sent, replica, index }: ReplicaEvent, instant: Instant): void {
    const { manifest } = this.condition.run.assembly;
    const { values } = this.condition.run.recording.log;
    for (const { message } of listSendings(manifest, sent)) {
      if (styleOf(manifest, message)?.hue !== 'proposal') continue;
      // A message with several entries is named after its last one.
      const entries = values.byView ? [] : (message.carried ?? []);
      const value = [...entries, message.digest].find(
        (digest) => digest && values.letterAt(digest, index + 1),
      );
      if (!value) continue;
      this.hasProposal = true;
      instant.tell({ kind: 'proposal', replica, value }, index + 1);
      return;
    }
  }

  private readLie(liar: Liar, event: ReplicaEvent, instant: Instant): void {
    const { manifest } = this.condition.run.assembly;
    const cursor = event.index + 1;
    liar.steps++;
    const pretence = citesOf(event).find(({ rule }) => rule === PRETENCE_RULE);
    if (pretence !== undefined) {
      instant.tell(
        { kind: 'lie', liar: event.replica, rule: pretence.rule, because: pretence.because },
        cursor,
      );
      if (liar.told === 'nothing') liar.told = 'message';
    }
    for (const { message, others } of listSendings(manifest, event.sent)) {
      if (!isOrdering(manifest, message) || message.forNone || message.digest === null) continue;
      const versions = this.addVersion(
        liar,
        message,
        message.digest,
        others.filter((id) => typeof id === 'number'),
        instant,
      );
      const receivers = versions.flatMap((version) => version.receivers);
      // Whoever relays the claims of several others sends several values to each receiver, and need not lie.
      if (versions.length < 2 || new Set(receivers).size < receivers.length) continue;
      const isProposal = styleOf(manifest, message)?.hue === 'proposal';
      if (!isProposal && liar.told !== 'nothing') continue;
      const isFirst = liar.told !== 'proposal';
      liar.told = isProposal ? 'proposal' : 'message';
      // With a single decision, that decision itself shows what has become of the lie.
      if (isProposal && isFirst && manifest.spec?.values === undefined)
        this.open ??= { liar: event.replica, message, versions };
      const type = isProposal ? null : message.type;
      instant.tell(
        { kind: 'equivocation', liar: event.replica, type, versions },
        cursor,
        `${event.replica} ${type}`,
      );
      return;
    }
    const cite = citesOf(event).find(({ rule }) => ['lie/told', 'lie/nothing'].includes(rule));
    if (cite === undefined || liar.told !== 'nothing') return;
    liar.told = 'message';
    instant.tell({ kind: 'lie', liar: event.replica, rule: cite.rule, because: cite.because }, cursor);
  }

  private addVersion(
    liar: Liar,
    { type, view, slot }: MessageSummary,
    value: Digest,
    to: readonly ReplicaId[],
    instant: Instant,
  ): readonly Version[] {
    const key = `${type} ${view} ${slot}`;
    const known = liar.versions.get(key) ?? [];
    // That lie has been counted.
    if (known.length > 1) return [];
    const earlier = known.find((version) => version.value === value);
    const receivers = [...new Set([...(earlier?.receivers ?? []), ...to.filter(instant.isHonest)])];
    if (receivers.length === 0) return known;
    const isUnheard = receivers.every((id) => this.condition.health.troubles[id]?.kind === 'down');
    const versions = [...known.filter((version) => version !== earlier), { value, receivers, isUnheard }];
    liar.versions.set(key, versions);
    return versions;
  }

  /** The first decision in the place of the lie ends it, unless the liars are enough for a fork. */
  private readOutcome(instant: Instant): void {
    if (this.open === undefined) return;
    const { liar, message, versions } = this.open;
    const { log } = this.condition.run.recording;
    const { manifest } = this.condition.run.assembly;
    const isVersion = (digest: Digest | null | undefined): boolean =>
      versions.some(({ value }) => value === digest);
    const decision =
      instant.executions.find(({ digest }) => isVersion(digest)) ??
      instant.executions.find(({ slot, digest }) => {
        const block = digest ? log.blocks.find(digest) : undefined;
        if (block === undefined) return slot === message.slot;
        // In a graph, a block may still be ordered after later ones.
        return block.author === undefined && block.place > (message.view ?? 0);
      });
    if (decision === undefined) return;
    this.open = undefined;
    const standing = log.standingAt(decision.cursor);
    if (standing === undefined || hasChangedRules(this.condition.run.assembly) || manifest.cluster.work)
      return;
    if (summariseFaults(manifest, standing.members.now, standing.faults).agreement.broken.length > 0) return;
    const winner = isVersion(decision.digest) ? (decision.digest ?? null) : null;
    const losers = versions.filter(({ value }) => winner !== null && value !== winner);
    this.condition.deceived = {
      liar,
      slot: decision.slot,
      who: losers.flatMap(({ receivers }) => receivers),
    };
    instant.tell({ kind: 'lie-fails', winner, slot: decision.slot }, decision.cursor);
  }
}
