/** Something that students would get, and that is not in the public workbook. */
export interface Doubt {
  readonly summary: string;
  /** What to show below the summary. */
  readonly text?: string;
  /** The id of its cell, and the text that the workbook has for that. */
  readonly cell?: { readonly id: string; readonly original: string | undefined };
  /** A confirmation holds while this stays the same. */
  readonly content: string | Uint8Array;
}
