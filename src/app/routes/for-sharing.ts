/** The link that others may get: each feature removes what is meant only for its author, such as notes. */
import type { ShareLinks } from './links.ts';

const features = Object.values(
  import.meta.glob<ShareLinks>('../../features/*/ui/links/share.ts', { eager: true, import: 'links' }),
);

export function linkForSharing(link: string): string {
  return features.reduce((address, { forSharing }) => forSharing(address), link);
}
