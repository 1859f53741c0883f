/**
 * The text that the user is editing, and the texts that they have written before. The tab keeps these, so
 * no button, no other screen and no reload loses one.
 */
import * as v from 'valibot';
import { create } from 'zustand';
import { isEmbedded } from '../../../app/routes/embed.ts';
import { readJson, tabStorage, tryWrite } from '../../../app/store/state/web-storage.ts';
import { writeSituationHash } from '../model/link.ts';
import type { Situation } from '../model/situation.ts';
import type { FormReading } from '../service.ts';

const KEY = 'quorumscope.situation-texts';
const OPEN_KEY = 'quorumscope.situation-draft';
const MAX_KEPT = 10;

export interface KeptText {
  readonly text: string;
  /** The address of the situation that it replaces, or that it became. One without rows stands for any. */
  readonly address: string | null;
  /** The row into which it was pasted. A text about a single replica replaces only that row. */
  readonly row?: number | undefined;
}

export interface Draft extends KeptText {
  /** True for the printed table, until the user changes it. That text is not worth keeping. */
  readonly isPrinted?: boolean;
  readonly problem?: string;
  /** The protocol in whose sandbox the text can be played, if it was refused as a history. */
  readonly sandbox?: string | undefined;
  /** After a reload: the address of the table that was previewed, with the user's corrections. */
  readonly previewed?: string | undefined;
  /** The table as it was read. It is shown in place of the text. */
  readonly preview?: FormReading;
}

interface Drafts {
  readonly draft: Draft | null;
  /** The latest one first. */
  readonly kept: readonly KeptText[];
}

const textEntries = { text: v.string(), address: v.nullable(v.string()), row: v.optional(v.number()) };
const keptSchema = v.array(v.object(textEntries));
const openSchema = v.object({
  ...textEntries,
  isPrinted: v.exactOptional(v.boolean()),
  problem: v.exactOptional(v.string()),
  sandbox: v.optional(v.string()),
  previewed: v.optional(v.string()),
});

const useDrafts = create<Drafts>(() => ({
  draft: v.parse(
    v.fallback(v.nullable(openSchema), null),
    isEmbedded() ? null : readJson(OPEN_KEY, tabStorage),
  ),
  kept: v.parse(v.fallback(keptSchema, []), readJson(KEY, tabStorage)),
}));

useDrafts.subscribe((drafts) => {
  if (isEmbedded()) return;
  const { preview, ...open } = drafts.draft ?? {};
  const previewed = preview && writeSituationHash(preview.situation);
  tryWrite(() => tabStorage.setItem(KEY, JSON.stringify(keepDraft(drafts))));
  tryWrite(() => tabStorage.setItem(OPEN_KEY, JSON.stringify({ previewed, ...open })));
});

function keepDraft({ draft, kept }: Drafts): readonly KeptText[] {
  if (draft === null || draft.isPrinted || draft.text.trim() === '') return kept;
  const { text, address, row } = draft;
  return [{ text, address, row }, ...kept.filter((other) => other.text !== text)].slice(0, MAX_KEPT);
}

/** Opens another text, or with null the table. The text that was open is kept. */
export function replaceDraft(draft: Draft | null): void {
  useDrafts.setState((drafts) => ({ draft, kept: keepDraft(drafts) }));
}

/** Changes the open text or its preview. */
export function editDraft(draft: Draft): void {
  useDrafts.setState({ draft });
}

/** The text in the editor; null while the table is shown. */
export function useDraft(situation: Situation): Draft | null {
  return useDrafts(() => findDraft(situation));
}

export function findDraft(situation: Situation): Draft | null {
  const { draft } = useDrafts.getState();
  const addresses = [writeSituationHash(situation), `#/situation/${situation.protocol}`];
  return addresses.includes(draft?.address ?? '') ? draft : null;
}

/** Opens a text on the screen of a protocol, whichever table that screen then has. */
export function moveDraft(draft: Omit<Draft, 'address'>, protocol: string): void {
  const address = `#/situation/${protocol}`;
  replaceDraft({ ...draft, address });
  if (!location.hash.startsWith(`${address}?`)) location.assign(address);
}

export function useKeptTexts(): readonly KeptText[] {
  return useDrafts((drafts) => drafts.kept);
}
