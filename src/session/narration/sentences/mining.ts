/** What nobody but the narrator can say about a block that has just been mined. */

import { cachedSummary } from '../../frames/frame-of.ts';
import type { Fact } from '../../frames/narration.ts';
import { groupName } from '../text/replicas.ts';
import { letterOf, type Telling, valueNames } from './facts.ts';

/** That the block forks the chain, and from whom its miner keeps it. Empty for every other fact. */
export function miningWords(fact: Fact, telling: Telling): readonly string[] {
  const digest = fact.because?.digest;
  const isMined = telling.run.assembly.manifest.cluster.work && fact.kind === 'proposal';
  if (!isMined || typeof digest !== 'string' || telling.frame.viewer !== undefined) return [];
  return [forkWords(digest, telling), withheldWords(fact, digest, telling)].filter(Boolean);
}

function forkWords(digest: string, telling: Telling): string {
  const { board } = telling.frame;
  const blocks = board?.kind === 'tree' ? board.blocks : [];
  const parent = blocks.find(({ id }) => id === digest)?.parent;
  const rival = parent && blocks.find((block) => block.parent === parent && block.id !== digest);
  if (!rival) return '';
  const name = letterOf(rival.id, telling) === null ? 'another block' : valueNames([rival.id], telling);
  return `The chain has forked, because ${name} has the same parent.`;
}

function withheldWords({ event: index }: Fact, digest: string, { run, frame }: Telling): string {
  const event = run.recording.glance(index);
  if (event?.kind !== 'replica') return '';
  const copies = event.sent.filter(
    ({ message }) => cachedSummary(message, run.assembly.manifest).digest === digest,
  );
  const others = frame.replicas.map(({ id }) => id).filter((id) => id !== event.replica);
  const keptFrom = others.filter((id) => !copies.some(({ to }) => to === id));
  return keptFrom.length === 0 ? '' : `R${event.replica} keeps its block from ${groupName(keptFrom)}.`;
}
