/** What a visitor has set on the page of contracts, and the link that holds it. */

import * as v from 'valibot';
import { clearText } from '../../../../core/scenario/formats/numbers.ts';
import { decodeLink, encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { calmVolatility } from '../../model/pricing/inputs.ts';
import type { PayoffBlock } from './blocks.ts';
import { readyMade } from './ready-made.ts';
import { route } from './route.ts';

/** Numbers are kept as they were typed. */
export interface Draft {
  readonly parts: readonly PayoffBlock[];
  /** True if the holder pays today's fair price. */
  readonly paid: boolean;
  /** Today's price of one bitcoin, in dollars. */
  readonly spot: string;
  /** How much the price moves in a year, in percent. */
  readonly volatility: string;
  /** Deposits cover every price up to this one. */
  readonly highest: string;
  /** The price on the last day that is looked at, in dollars. */
  readonly lookedAt: number;
}

const usual = {
  spot: '60,000',
  volatility: `${calmVolatility}`,
  highest: '90,000',
  lookedAt: 80_000,
} as const;

/** Blocks in a link. The ledger's limit is lower, so a contract that is a little too large can be shared. */
const maxBlocks = 512;

const text = v.pipe(v.string(), v.maxLength(40));
const blocks: v.GenericSchema<readonly PayoffBlock[]> = v.lazy(() => v.array(block));
const block = v.variant('kind', [
  v.object({
    kind: v.literal('pay'),
    from: v.picklist(['writer', 'holder']),
    what: v.picklist(['above', 'below', 'dollars', 'bitcoins']),
    number: text,
    days: text,
  }),
  v.object({ kind: v.picklist(['all', 'best']), parts: blocks }),
  v.object({ kind: v.literal('times'), number: text, parts: blocks }),
  v.object({
    kind: v.literal('if'),
    is: v.picklist(['at-least', 'below']),
    number: text,
    days: text,
    parts: blocks,
  }),
]);
const draftSchema = v.object({
  parts: blocks,
  paid: v.boolean(),
  spot: text,
  volatility: text,
  highest: text,
  lookedAt: v.pipe(v.number(), v.finite()),
});

export function startFrom(id: string): Draft | null {
  const found = readyMade.find((preset) => preset.id === id);
  return found ? { ...usual, parts: found.parts, paid: true } : null;
}

/** The ready-made contract that the draft still is. */
export function presetName(draft: Draft): string | null {
  const parts = JSON.stringify(draft.parts);
  return readyMade.find((preset) => JSON.stringify(preset.parts) === parts)?.id ?? null;
}

export function hashOfDraft(draft: Draft): string {
  const same = readyMade.find(({ id }) => JSON.stringify(startFrom(id)) === JSON.stringify(draft));
  return route.hash({ name: same?.id ?? encodeLink({ ...draft, asTyped: true }) ?? '' });
}

/** The draft in a link, or null if the link names none that can be read. */
export function parseDraftHash(hash: string): Draft | null {
  const read = route.read(hash);
  if (!read?.ok) return null;
  const { name } = read.value;
  if (name === '') return startFrom('call');
  const [, kind, data] = /^(\d)\.(.+)$/.exec(name) ?? [];
  if (kind === undefined || data === undefined) return startFrom(name);
  const found = decodeLink(Number(kind), data);
  try {
    return 'session' in found ? parseDraft(clear(found.session)) : null;
  } catch {
    // Blocks that are nested too deeply to be walked.
    return null;
  }
}

/** In a link without `asTyped`, a point is always the decimal mark, so its 1.125 opens as 1.1250. */
function clear(link: unknown): unknown {
  if ((link as { readonly asTyped?: true }).asTyped) return link;
  return JSON.parse(JSON.stringify(link), (_key, value) => (v.is(text, value) ? clearText(value) : value));
}

function parseDraft(value: unknown): Draft | null {
  if (JSON.stringify(value).split('"kind"').length > maxBlocks) return null;
  if (!v.is(draftSchema, value)) return null;
  const { parts, paid, spot, volatility, highest, lookedAt } = value;
  // A sent contract is known by its JSON, so the keys have the same order as in a new draft.
  return { spot, volatility, highest, lookedAt, parts, paid };
}
