/** Practice on a protocol's page. */
import type { ProtocolLinks } from '../../../../app/routes/links.ts';
import { practiceEntries } from '../entries.tsx';

export const links: ProtocolLinks = { practice: () => practiceEntries() };
