/**
 * Loads the captions of the catalogue when a scenario is opened. A pack exports them from its
 * `scenarios/captions.ts`, and a lab names their loader. So other bundles and shared links leave them out.
 * A large pack keeps the rarely used ones in `scenarios/more-captions.ts`.
 */
import { idOfTexts, loaded } from '../assembly/loaded.ts';
import type { Commentaries } from '../core/scenario/captions.ts';
import type { Commentary } from '../core/scenario/types.ts';

interface CaptionsFile {
  readonly captions: Commentaries;
}

export async function loadCommentary(id: string): Promise<Commentary> {
  for (const load of listFiles(id)) {
    // Each file is optional, and a run must also open when the network fails.
    const found = (await load().catch(() => null))?.captions[idOfTexts(id)];
    if (found) return found;
  }
  return {};
}

function listFiles(id: string): readonly (() => Promise<CaptionsFile>)[] {
  const hasId = (scenario: { readonly id: string }): boolean => scenario.id === id;
  const pack = loaded.packs.find(
    ({ scenarios, plantedBugs }) => scenarios.some(hasId) || plantedBugs.some(hasId),
  );
  if (pack !== undefined && !loaded.customIds.includes(pack.definition.id))
    return [
      () => import(`../protocols/${pack.definition.id}/scenarios/captions.ts`),
      () => import(`../protocols/${pack.definition.id}/scenarios/more-captions.ts`),
    ];
  const feature = loaded.labs.find(({ scenarios }) => scenarios?.some(hasId));
  return feature?.captions === undefined ? [] : [feature.captions];
}
