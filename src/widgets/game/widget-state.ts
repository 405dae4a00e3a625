import type { Move } from '../../engines/state-space/moves.js';
import type { WayOn } from '../../play/hint-search.js';
import type { Stage } from '../../play/stage-view-model.js';

/** What the page and the one who computes for it both hold. */
export interface Shared {
  /** What has been played: the page sets it, and gets the `stage` for it. */
  readonly moves: readonly Move[];
  readonly stage: Stage;
  readonly goal: string;
  /** What the button says that asks for a way on; empty where nothing ends the game. */
  readonly asks: string;
  /** What cannot be had here, such as in a page without a kernel; empty as a rule. */
  readonly note: string;
  /** The moves from where the page asks for a way on. */
  readonly asked: readonly Move[] | null;
  /** The way from there. */
  readonly answer: (WayOn & { readonly from: readonly Move[] }) | null;
}

/** anywidget's model: https://anywidget.dev/en/afm */
export interface Model {
  get<Key extends keyof Shared>(key: Key): Shared[Key];
  set<Key extends keyof Shared>(key: Key, value: Shared[Key]): void;
  save_changes(): void;
  on(event: `change:${keyof Shared}`, changed: () => void): void;
  off(event: `change:${keyof Shared}`, changed: () => void): void;
}
