/** A line `scenario:` that holds a link of the sandbox. The scene begins at the link's playhead. */
import { baseIdOf, withTexts } from '../../../../assembly/catalogue/link-differences.ts';
import { loadCatalogued } from '../../../../assembly/on-demand/load.ts';
import { decodeLink } from '../../../../core/scenario/links/encoding.ts';
import { type LinkBody, readLink } from '../../../../core/scenario/links/link.ts';
import { isBefore, isPreselection, placeCommand } from '../../../../session/branches/intervention.ts';
import { findCatalogueEntry, loadSession } from '../../../../session/loading/load-session.ts';
import { openingCursor } from '../../../../session/playback/moves.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import type { PageSession } from '../../../../session/run/page-session.ts';
import type { SessionSource } from '../../../../session/run/sources.ts';
import { limits } from '../model/limits.ts';
import type { ScriptLine } from '../model/lines.ts';
import { expectedError, Mistake } from '../model/mistake.ts';
import { atLine } from './at-line.ts';
import { type Variation, varySession } from './scenario.ts';

export async function loadLinkedSession(
  line: ScriptLine,
  withs: readonly ScriptLine[],
  variation: Variation,
): Promise<PageSession> {
  const source = await atLine(line, () => loadSource(parseLink(line.text).body));
  const linked = await loadSession(source);
  if ('problem' in linked) throw new Mistake(`${linked.problem} of the link`, line.line);
  return varySession(linked, line, withs, variation);
}

/** Students can read the link, so it must not hold what was done after its playhead. */
export async function reachPlayhead(run: PageRun, link: string): Promise<number> {
  const at = new URLSearchParams(parseLink(link).query).get('at') ?? '0';
  if (!/^\d+$/.test(at) || Number(at) > limits.waitEvents)
    throw expectedError(`a whole number up to ${limits.waitEvents} after "at="`, at);
  const cursor = Math.max(Number(at), await openingCursor(run));
  await run.extend(() => run.length >= cursor);
  if (run.length < cursor) throw expectedError(`a playhead within the run's ${run.length} events`, cursor);
  const now = placeCommand(run.recording, cursor, { do: '' });
  if (run.session.interventions.some((act) => !isBefore(act, now) && !isPreselection(act)))
    throw new Mistake('expected a link without actions after its playhead, found some (undo them first)');
  return cursor;
}

function parseLink(text: string): { readonly body: LinkBody; readonly query: string } {
  const link = readLink(text);
  if (link === null || 'problem' in link) throw expectedError('a link to a run of the sandbox', text);
  return link;
}

async function loadSource(body: LinkBody): Promise<SessionSource> {
  if (body.kind === 'catalogue') return body;
  const decoded = decodeLink(body.number, body.data);
  if ('problem' in decoded) throw new Mistake('expected a whole link, found one that is cut off or changed');
  const base = baseIdOf(decoded.session);
  if (base !== null) await loadCatalogued(base);
  const value = withTexts(decoded.session, (id) => findCatalogueEntry(String(id)) ?? undefined);
  return { kind: 'json', value };
}
