/** Measures the points of a chart, and hands over each one as it comes. */
import { useEffect, useReducer, useState } from 'react';
import { retryLater } from '../../../../app/widgets/load-failure.ts';
import type { Load } from '../../model/steady/load.ts';
import type { Point } from '../../model/steady/point.ts';
import { type Job, measureAll } from '../../steady/client.ts';
import type { Offer } from '../../steady/measure.ts';

export interface Points {
  readonly offer: Offer | null;
  readonly protocols: readonly string[];
  /** Those that have arrived, in the order of the loads and then of the protocols. */
  readonly points: readonly Point[];
  /** The number of points in the complete chart. */
  readonly total: number;
  readonly isBusy: boolean;
  readonly isStopped: boolean;
  readonly problem: string | null;
  /** Stops, or goes on after a stop. */
  toggle(): void;
}

/** The same load always gives the same run, so going back to a chart costs nothing. */
const measured = new Map<string, Point>();
const MOST_KEPT = 200;
let knownOffer: Offer | null = null;

/** Without `ids`, the usual protocols: all of them, or those up to `last`. */
interface ProtocolsWanted {
  readonly ids?: readonly string[] | undefined;
  readonly last?: string | undefined;
}

/** @param loads the cheapest first, because they are measured in this order */
export function usePoints({ ids, last }: ProtocolsWanted, loads: readonly Load[]): Points {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const [refusal, setRefusal] = useState<{ readonly key: string; readonly problem: string } | null>(null);
  const key = JSON.stringify([ids, last, loads]);
  const [stoppedKey, setStoppedKey] = useState<string | null>(null);
  const isStopped = stoppedKey === key;
  if (stoppedKey !== null && !isStopped) setStoppedKey(null);
  const choose = ({ usual }: Offer): readonly string[] =>
    ids ?? (last && usual.includes(last) ? usual.slice(0, usual.indexOf(last) + 1) : usual);
  const listJobs = (offer: Offer): readonly Job[] =>
    loads.flatMap((load) => choose(offer).map((id) => ({ id, load })));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the jobs.
  useEffect(() => {
    if (isStopped) return;
    const controller = new AbortController();
    const listMissing = (offer: Offer): readonly Job[] => {
      knownOffer = offer;
      redraw();
      return listJobs(offer).filter((job) => !measured.has(keyOf(job)));
    };
    const keep = (point: Point): void => {
      measured.set(keyOf({ id: point.protocol.id, load: point.load }), point);
      redraw();
    };
    const attempt = async (): Promise<void> => {
      if (controller.signal.aborted || (knownOffer && listMissing(knownOffer).length === 0)) return;
      const refused = await measureAll(listMissing, keep, controller.signal).catch(retryLater(attempt));
      if (refused) setRefusal({ key, problem: refused.problem });
    };
    if (measured.size > MOST_KEPT) measured.clear();
    void attempt();
    return () => controller.abort();
  }, [key, isStopped]);
  const jobs = knownOffer ? listJobs(knownOffer) : [];
  const points = jobs.flatMap((job) => measured.get(keyOf(job)) ?? []);
  const problem = refusal?.key === key ? refusal.problem : null;
  const isBusy = problem === null && !isStopped && (knownOffer === null || points.length < jobs.length);
  const protocols = knownOffer ? choose(knownOffer) : [];
  const toggle = (): void => setStoppedKey(isStopped ? null : key);
  return { offer: knownOffer, protocols, points, total: jobs.length, isBusy, isStopped, problem, toggle };
}

function keyOf(job: Job): string {
  return JSON.stringify(job);
}
