/** The address is the screen's only state, so a reload, a link and an embed all show the same situation. */

import { settingNames } from '../../../app/routes/route.ts';
import { type Checked, formatList, refuse, show } from '../../../core/scenario/problem.ts';
import { type Inquiry, isSituationKey, readSituationHash } from '../model/link.ts';
import { situationProtocols } from './protocols.ts';

const IDS = situationProtocols.map(({ id }) => id);

/** An address without rows gives a situation without rows. Null for the address of another screen. */
export function readAddress(hash: string): Checked<Inquiry> | null {
  const read = readSituationHash(withoutUnknownSettings(hash), IDS[0] ?? '');
  if (!read?.ok) return read;
  const { protocol } = read.value.situation;
  if (IDS.includes(protocol)) return read;
  return refuse(`expected a protocol with situations (${formatList(IDS)}), found ${show(protocol)}`);
}

/** The settings that `readAddress` ignores, as "expected …, found …"; null if there are none. */
export function describeIgnored(hash: string): string | null {
  const unknown = settingNames(hash).filter((name) => !isRead(name));
  if (unknown.length === 0) return null;
  return `expected the rows and settings of a situation, found ${formatList(unknown.map(show))}`;
}

/** A row too many is refused, because the answers would be about another cluster without it. */
function isRead(name: string): boolean {
  return isSituationKey(name) || /^R\d+$/i.test(name);
}

function withoutUnknownSettings(hash: string): string {
  return hash.replace(/\?(.*)/s, (_, query: string) => {
    const known = query.split('&').filter((part) => settingNames(`?${part}`).every(isRead));
    return `?${known.join('&')}`;
  });
}
