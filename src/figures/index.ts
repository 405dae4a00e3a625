/**
 * Figures made from results.
 *
 * @packageDocumentation
 */

export { type ChainedRun, type ChainOfRunsOptions, chainOfRuns } from './chain-of-runs.js';
export type { ChartOptions, FigureOptions } from './chart/options.js';
export { type Covered, type CoveringRingOptions, coveringRing } from './covering-ring.js';
export { type CurveOptions, curve, type Exactly } from './curve.js';
export { Figure, type FigureParts, type PlotlyPart, type Row } from './figure.js';
export { type HeatMapOptions, heatMap } from './heat-map.js';
export { type JudgedRunOptions, judgedRun } from './judged-run.js';
export { type LossCurveOptions, lossCurve } from './loss-curve.js';
export { type OrderTreeOptions, orderTree } from './order-tree.js';
export { type PanelsOptions, panels } from './panels.js';
export type { FigureProvenance, FigureSource, Relayout, Size } from './parts.js';
export { type SameViewOptions, sameView } from './same-view.js';
export type { SaveOptions } from './save-options.js';
export { saveSweep } from './save-sweep.js';
export { type SpaceTimeOptions, spaceTime } from './space-time.js';
export { type StateGraphOptions, stateGraph } from './state-graph.js';
export { type TimelineOptions, timeline } from './timeline.js';
export { type ValencesOptions, valences, type WithValences } from './valences.js';
export { type VerdictMatrixOptions, verdictMatrix } from './verdict-matrix.js';
