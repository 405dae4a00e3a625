/**
 * Output for notebook cells: values, tables, progress bars, widgets, games and assignment checks.
 *
 * @packageDocumentation
 */

export {
  clearOutput,
  type Display,
  type Displayable,
  html,
  markdown,
  newDisplay,
  show,
} from '../jupyter/display.js';
export type { Comm, CommMessage } from '../jupyter/kernel-contract.js';
export { type ScriptedRunOptions, scriptedRun } from '../play/scripted-run.js';
export { openComm, registerComm } from '../widgets/comm.js';
export { challenge, type Play, type PlayOptions, play } from '../widgets/game/play.js';
export {
  type PlayedGenerals,
  type PlayGeneralsOptions,
  playGenerals,
} from '../widgets/generals/play-generals.js';
export { type Sliders, type SlidersOptions, sliders } from '../widgets/sliders/sliders.js';
export { type Widget, type WidgetOptions, widget } from '../widgets/widget.js';
export { type Attack, type AttackInOptions, attackIn, toleranceTable } from './attack.js';
export { check, loadChecks } from './check-assignments.js';
export { compare } from './compare.js';
export { type GuessedOptions, guessed } from './compare-guess.js';
export { counterexample } from './counterexample.js';
export { type EventList, type EventListOptions, eventList } from './event-list.js';
export { type ExplainOptions, type Explanation, explain } from './explain-run.js';
export { type PracticeProblem, playHomework, practiceProblem } from './generated-problems.js';
export { myPoints } from './my-points.js';
export { decisions } from './node-decisions.js';
export { withProgress } from './progress-bar.js';
export { percent, type Table, type TableOptions, type TableRow, table } from './table.js';
