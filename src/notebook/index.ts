/**
 * What a notebook cell needs: to show values, tables, progress and widgets.
 *
 * @packageDocumentation
 */

export { challenge } from './challenge.js';
export { check } from './check.js';
export { openComm, registerComm } from './comm.js';
export { counterexample } from './counterexample.js';
export { decisions } from './decisions.js';
export {
  clearOutput,
  type Display,
  type Displayable,
  html,
  markdown,
  newDisplay,
  show,
} from './display.js';
export { type EventList, type EventListOptions, eventList } from './events.js';
export { type ExplainOptions, type Explanation, explain } from './explain.js';
export { type GuessedOptions, guessed } from './guessed.js';
export type { Comm, CommMessage } from './kernel.js';
export { myPoints } from './my-points.js';
export { type Play, type PlayOptions, play } from './play.js';
export { type PlayedGenerals, type PlayGeneralsOptions, playGenerals } from './play-generals.js';
export { withProgress } from './progress.js';
export { type Sliders, type SlidersOptions, sliders } from './sliders.js';
export { percent, type Table, type TableRow, table } from './table.js';
export { type Widget, type WidgetOptions, widget } from './widget.js';
