/** Trees of bare blocks, for the fork choice alone. */
import { after, find, type Kin, type Lineage, withChild } from '../lineage.ts';

export function rootOf(digest: string): Lineage<Kin> {
  return { index: { digest, parent: '', length: 0, jump: digest }, leaves: [] };
}

export function childOf(lineage: Lineage<Kin>, parent: string, digest: string): Lineage<Kin> {
  return withChild(lineage, { digest, ...after(lineage, find(lineage, parent) as Kin) });
}
