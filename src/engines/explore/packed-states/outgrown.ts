/** What a layout has no room for. */
export type Overflow =
  | { readonly node: number }
  /** Pending events with more copies than their fields can count. */
  | { readonly pendingEvents: readonly number[] }
  /** A channel with more contents than its field can tell apart. */
  | { readonly channel: number }
  /** New pending events, or channels. */
  | { readonly more: true }
  /** More steps. */
  | { readonly steps: true };
