/** Turns an edition's number into the settings by which its sessions still run differently. */

export interface EditionSettings {
  /** The trace hash covers every record of a large ledger, instead of its root. */
  readonly hashesWholeLedger?: boolean | undefined;
  /** The page plays on until held messages arrive by themselves, instead of stopping for the user. */
  readonly waitsForHeldMessages?: boolean | undefined;
}

export function settingsOf(edition: number): Required<EditionSettings> {
  return { hashesWholeLedger: edition < 5, waitsForHeldMessages: edition < 9 };
}
