/** Chooses the page of the manual that the menu's Help opens on each screen. */
import { featureUis, parseLabId } from '../routes/features.ts';
import { parseProtocolPlace } from '../routes/protocol-place.ts';
import { SCREEN_FACTS, screenForHash } from '../routes/screens.ts';
import { INDEX_PAGE } from './address.ts';

/** The page of a lab or a protocol is the README in its folder. */
export function findHelpPage(hash: string): string {
  const screen = screenForHash(hash);
  if (screen === 'protocol') return `protocols/${parseProtocolPlace(hash)?.id}`;
  if (screen !== 'lab') return SCREEN_FACTS.get(screen)?.help ?? INDEX_PAGE;
  const path = parseLabId(hash) ?? '';
  const [lab = path] = [...featureUis].find(([, { furtherPages = {} }]) => path in furtherPages) ?? [];
  return `labs/${lab}`;
}
