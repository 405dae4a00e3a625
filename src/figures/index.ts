/**
 * Charts and diagrams of sweeps, runs and explorations.
 *
 * @packageDocumentation
 */

export { type CurveOptions, curve, type Exactly } from './charts/curve.js';
export { type DistributionOptions, distribution } from './charts/distribution.js';
export { type HeatMapOptions, heatMap } from './charts/heat-map/heat-map.js';
export { type LossCurveOptions, lossCurve } from './charts/loss-curve.js';
export { type PanelsOptions, panels } from './charts/panels.js';
export type { ReferenceLine } from './charts/reference-line.js';
export type { FigureProvenance, FigureSource, LevelCrossing, Relayout, Size } from './core/figure-types.js';
export type { ChartOptions, FigureOptions } from './core/options.js';
export { type AcceptorGridOptions, acceptorGrid } from './diagrams/acceptor-grid/acceptor-grid.js';
export type { AcceptorGridRow, PaxosMessageTypes } from './diagrams/acceptor-grid/read-grid.js';
export { type BoxGridOptions, type BoxStyle, boxGrid, type GridBox } from './diagrams/box-grid.js';
export { type SameViewOptions, sameView } from './diagrams/indistinguishable-runs.js';
export { type OrderTreeOptions, orderTree } from './diagrams/order-tree.js';
export { type ChainedRun, type ChainOfRunsOptions, chainOfRuns } from './diagrams/proofs/chain-of-runs.js';
export { type CompareViewsOptions, compareViews } from './diagrams/proofs/compare-views.js';
export { type Covered, type CoveringRingOptions, coveringRing } from './diagrams/proofs/covering-ring.js';
export {
  type DrawnArgument,
  type DrawnConfiguration,
  type ValenceDiagramOptions,
  valenceDiagram,
} from './diagrams/proofs/valence-diagram.js';
export { type ValencesOptions, valences, type WithValences } from './diagrams/proofs/valences.js';
export { roundTable } from './diagrams/round-table/round-table.js';
export { type SpaceTimeOptions, spaceTime } from './diagrams/space-time/space-time.js';
export { type StateGraphOptions, stateGraph } from './diagrams/state-graph/state-graph.js';
export { type TimelineOptions, timeline } from './diagrams/timeline.js';
export { type ToleranceMapOptions, type ToleranceResults, toleranceMap } from './diagrams/tolerance-map.js';
export { type JudgedRunOptions, judgedRun } from './diagrams/verdict-counterexample.js';
export { type VerdictMatrixOptions, verdictMatrix } from './diagrams/verdict-matrix.js';
export { Figure, type FigureParts, type PlotlyPart, type Row } from './figure/figure.js';
export type { SaveOptions } from './saving/save-options.js';
export { saveSweep } from './saving/save-sweep.js';
