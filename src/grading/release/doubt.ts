/** Something that students would get, and that may be a solution or a different question. */
export interface Doubt {
  readonly summary: string;
  /** What to show below the summary. */
  readonly text?: string;
  /** A confirmation holds while this stays the same. */
  readonly content: string | Uint8Array;
}
