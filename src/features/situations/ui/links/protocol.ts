/** Situations on a protocol's page. */
import type { ProtocolLinks } from '../../../../app/routes/links.ts';
import { findSituationEntry } from '../entries.tsx';

export const links: ProtocolLinks = { practice: (protocol) => [findSituationEntry(protocol)] };
