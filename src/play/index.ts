/**
 * The rules of interactive games, without a user interface: the possible moves, their effects, and hints.
 *
 * @packageDocumentation
 */

export { type Game, type GameOptions, gameOf } from './game.js';
export { type WayOn, wayOn } from './hint-search.js';
export { linkOf, movesOf } from './move-link.js';
export type { Choice } from './next-choices.js';
export {
  type Ended,
  type Stage,
  type StageArrow,
  type StageEvent,
  type StageNode,
  stageOf,
} from './stage-view-model.js';
