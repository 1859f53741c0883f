/**
 * Decides how many workers of a search fit into the page's memory. A batch keeps less than 100 MB, but a
 * browser lets a heap grow to several times that before it collects the garbage, and a page cannot limit it.
 * Smaller batches would find less, so a long search gets fewer workers instead.
 */
import { limits } from '../attack/limits.ts';

/** @param budget the runs of the search, or null if only time limits it */
export function countWorkers(budget: number | null): number {
  const isShort = budget !== null && budget <= limits.usualBudget;
  const workerMb = isShort ? limits.shortWorkerMb : limits.longWorkerMb;
  const fitting = Math.floor((limits.pageMb - limits.reserveMb) / workerMb);
  return Math.min(navigator.hardwareConcurrency || 1, fitting);
}
