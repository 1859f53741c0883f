/** Recognises the page of a SCORM package. The first visit loads this file. */
import type { SiteParts } from '../../../../app/extensions/extensions.ts';
import type { EngineApi } from '../../../../engine/engine.ts';

export function startIfPackage(engine: EngineApi): Promise<SiteParts> | null {
  const course = document.documentElement.dataset.scorm;
  if (course === undefined) return null;
  return import('./start.tsx').then((module) => module.startPackage(course, engine));
}
