/** What the judge says about code that has withstood its attacks. */
import { formatCount } from '../../../core/text/names.ts';
import type { WorkshopStage } from './stage.ts';

/** @param runs null if there was no search */
export function describePass({ success, attacks, replicas }: WorkshopStage, runs: number | null): string {
  const search = runs === null ? '' : ` and a search of ${formatCount(runs, 'run')}`;
  const tried = `${formatCount(attacks.length, 'stored attack')}${search}, with ${replicas} replicas`;
  const caveat = 'That is no proof, because another attack may still break it.';
  return `${success} The code withstood ${tried}. ${caveat}`.trim();
}
