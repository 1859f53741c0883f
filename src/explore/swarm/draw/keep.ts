/**
 * Makes any adversary keep a protocol's assumptions. An act that would break one becomes the nearest act that
 * does not: over reliable links, a lost message is a late one, and a cut link is a slow one.
 */

import { unreachable } from '../../../core/kernel/assert.ts';
import { affects, hasTrait } from '../../../core/kernel/commands/traits.ts';
import type { Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import { type AdversaryPowers, adversaryPowers } from '../../../core/kernel/spec.ts';
import { parseMessageEnds } from '../../../core/kernel/trace.ts';
import type { GuaranteeName } from '../../../core/kernel/verdicts/assumptions.ts';
import type { Beyond } from '../../../core/kernel/verdicts/tolerance.ts';
import { expandLinkEnds } from '../../../core/scenario/network-links.ts';
import type { KnownProtocol, ScenarioCommandBody } from '../../../core/scenario/types.ts';
import type { RunReport } from '../../../core/sim/report-types.ts';

type Act = ScenarioCommandBody;
type Link = { readonly from: ReplicaId; readonly to: ReplicaId };

export interface ClusterSetup {
  readonly protocol: Pick<KnownProtocol, 'cluster' | 'spec'>;
  readonly replicas: number;
  readonly faults: number;
  /** The usual delay of a link. */
  readonly delayMs: { readonly min: number; readonly max: number };
}

/** Longer than any round of messages, and than a first timeout. */
const lateMs = 700;

const lapses: readonly Beyond['kind'][] = [
  'lost-message',
  'late-message',
  'early-round',
  'restart',
  'crashes',
];

/** True if a run has broken an assumption of its protocol's spec: any, or one that this guarantee needs. */
export function brokeAssumption({ tolerance, guarantees }: RunReport, guarantee?: GuaranteeName): boolean {
  const broken = guarantee ? guarantees?.[guarantee].broken : tolerance?.beyond;
  return broken?.some(({ kind }) => lapses.includes(kind)) === true;
}

/** Follows the acts of one run. */
export class AssumptionFilter {
  private readonly cluster: ClusterSetup;
  private readonly may: AdversaryPowers;
  private readonly faulty = new Set<ReplicaId>();
  private readonly liars = new Set<ReplicaId>();
  private slow: readonly Link[] = [];

  /** @param done the acts that are kept already */
  constructor(cluster: ClusterSetup, done: readonly Act[] = []) {
    this.cluster = cluster;
    this.may = adversaryPowers(cluster.protocol);
    for (const act of done) this.note(act);
  }

  /** What the adversary does in place of this act. */
  keep(act: Act): readonly Act[] {
    const kept = this.nearest(act);
    for (const command of kept) this.note(command);
    return kept;
  }

  private note(act: Act): void {
    if (hasTrait(act, 'stopsReplica')) this.faulty.add(act.replica);
    if (act.do === 'behave' && act.as !== 'honest')
      for (const set of [this.faulty, this.liars]) set.add(act.replica);
    if (act.do !== 'link' || !act.delayMs || typeof act.from !== 'number' || typeof act.to !== 'number')
      return;
    const { from, to } = act;
    const others = this.slow.filter((link) => link.from !== from || link.to !== to);
    this.slow = act.delayMs.max === lateMs ? [...others, { from, to }] : others;
  }

  private nearest(act: Act): readonly Act[] {
    const { may } = this;
    if (!affects(act, 'replica')) return may.loses ? [act] : this.withoutLoss(act);
    switch (act.do) {
      case 'crash':
      case 'lose-disk':
        return this.canFail(act) ? [act] : [];
      case 'behave':
        // The question of a search says how many may lie.
        return this.canFail(act) || this.faulty.size === this.liars.size ? [act] : [];
      case 'recover':
        return may.restarts ? [act] : [];
      case 'expire':
        return may.timesOut ? [act] : [];
      case 'pause':
      case 'resume':
        return may.delays ? [act] : [];
      case 'corrupt':
      case 'say':
      case 'control':
      case 'choose':
        return [act];
      default:
        return unreachable(act);
    }
  }

  private canFail(act: { readonly replica: ReplicaId }): boolean {
    const { may, faulty, cluster } = this;
    return may.crashesAny || faulty.has(act.replica) || faulty.size < cluster.faults;
  }

  private withoutLoss(act: Act): readonly Act[] {
    const { may, cluster } = this;
    if (!affects(act, 'links') && !affects(act, 'message')) return [act];
    switch (act.do) {
      case 'drop':
        return this.isSafe(...parseMessageEnds(act.message)) ? this.inPlaceOfDrop(act) : [act];
      case 'delay':
        return may.delays || !this.isSafe(...parseMessageEnds(act.message)) ? [act] : [];
      case 'cut':
        return this.isSafe(act.from, act.to) ? this.slowLink(act.from, act.to) : [act];
      case 'link': {
        const hasSafeLink = expandLinkEnds(act).some(({ from, to }) => this.isSafe(from, to));
        return hasSafeLink && (act.lossRate || !may.delays) ? [] : [act];
      }
      case 'drop-all':
        return may.delays ? [{ ...act, do: 'delay-all', byMs: lateMs }] : [];
      case 'delay-all':
      case 'lift':
        return may.delays ? [act] : [];
      case 'partition': {
        const all = Array.from({ length: cluster.replicas }, (_, replica) => replica);
        const apart = (from: number, to: number) =>
          !act.groups.some((group) => group.includes(from) && group.includes(to));
        const links = all.flatMap((from) =>
          all.flatMap((to) => (from !== to && apart(from, to) ? this.slowLink(from, to) : [])),
        );
        return [...this.healLinks(this.slow), ...links];
      }
      case 'mend':
        return [
          act,
          ...this.healLinks(this.slow.filter(({ from, to }) => from === act.from && to === act.to)),
        ];
      case 'heal':
        return [act, ...this.healLinks(this.slow)];
      case 'deliver':
      case 'duplicate':
      case 'alter':
        return [act];
      default:
        return unreachable(act);
    }
  }

  /** In lock-step, only a sender that crashes can leave a message out. */
  private inPlaceOfDrop(drop: Extract<Act, { readonly message: string }>): readonly Act[] {
    if (this.may.delays) return [{ do: 'delay', message: drop.message, byMs: lateMs }];
    const crash = { do: 'crash', replica: Number(parseMessageEnds(drop.message)[0]) } as const;
    return this.canFail(crash) ? [crash, drop] : [];
  }

  private slowLink(from: Endpoint, to: Endpoint): readonly Act[] {
    return this.may.delays ? [{ do: 'link', from, to, delayMs: { min: lateMs, max: lateMs } }] : [];
  }

  private healLinks(links: readonly Link[]): readonly Act[] {
    return links.map((link) => ({ do: 'link', ...link, delayMs: this.cluster.delayMs }));
  }

  /** True for a link between two replicas that have never failed. */
  private isSafe(...ends: readonly Endpoint[]): boolean {
    return ends.every((end) => typeof end === 'number' && !this.faulty.has(end));
  }
}
