import type { StateGraph } from '../../../engines/explore/state-graph.js';
import { canonicalJson, type Value } from '../../../model/values/value.js';
import { distinct } from '../../../util/algorithms/collections.js';
import { formatList } from '../../../util/text/format-text.js';
import { BIVALENT, FAINT, PAPER, type SeriesStyle, seriesStyle } from '../../core/theme.js';
import { describeValue } from '../../narration/describe-value.js';

/** A group of states that share a style. */
export interface StateClass {
  /** The legend entry. */
  readonly name: string;
  readonly colour: string;
  readonly symbol: string;
  readonly isBivalent?: true;
}

/** The classes in legend order, and the class of each state. */
export interface Classes {
  readonly classes: readonly StateClass[];
  readonly classByState: readonly StateClass[];
}

/** Distinct decided values, by their canonical JSON. */
type Decisions = Map<string, Value>;

const DISAGREEMENT_COLOUR = '#d00000';
/** Styles for decided values, none close to the colour of disagreement. */
const VALUE_STYLES = [0, 2, 3, 5, 4, 6].map(seriesStyle);

const UNDECIDED: StateClass = { name: 'nothing decided', colour: PAPER, symbol: 'circle' };
const UNDECIDABLE: StateClass = { name: 'no decision can follow', colour: FAINT, symbol: 'circle' };
const DISAGREEMENT: StateClass = { name: 'two values decided', colour: DISAGREEMENT_COLOUR, symbol: 'x' };

/** Classifies states by what has been decided: nothing, one value, or several. */
export function classifyByDecision(graph: StateGraph): Classes {
  const valueClasses = createValueClasses(collectDecisions(graph), (value) => `${value} decided`);
  const classByState = graph.states.map(({ decided }) => {
    if (decided.length > 1) return DISAGREEMENT;
    return findValueClass(valueClasses, decided[0]) ?? UNDECIDED;
  });
  return dropUnusedClasses([UNDECIDED, ...valueClasses.values(), DISAGREEMENT], classByState);
}

/**
 * Classifies states by the decisions reachable from them. A state with several is bivalent.
 *
 * Source: M. J. Fischer, N. A. Lynch and M. S. Paterson, "Impossibility of distributed consensus with one faulty
 * process", JACM 32 (1985), section 3.
 */
export function classifyByValency(graph: StateGraph): Classes {
  const decisions = collectDecisions(graph);
  const valueClasses = createValueClasses(decisions, (value) => `only ${value} can follow`);
  const bivalent = createBivalentClass(decisions);
  const reachableByState = findReachableDecisions(graph);
  const classByState = graph.states.map(({ decided }, index) => {
    if (decided.length > 1) return DISAGREEMENT;
    const reachable = reachableByState[index] ?? [];
    if (reachable.length > 1) return bivalent;
    return findValueClass(valueClasses, reachable[0]) ?? UNDECIDABLE;
  });
  return dropUnusedClasses([bivalent, ...valueClasses.values(), UNDECIDABLE, DISAGREEMENT], classByState);
}

const serializeDecision = (value: Value): string => canonicalJson(value, 'a decision');

function indexDecisions(values: readonly Value[]): Decisions {
  return new Map(values.map((value) => [serializeDecision(value), value]));
}

/** Collects the values that are decided anywhere in the graph, in search order. */
function collectDecisions({ states }: StateGraph): Decisions {
  return indexDecisions(states.flatMap(({ decided }) => decided));
}

/** Finds for each state the distinct values decided in it or in any state reachable from it. */
function findReachableDecisions({ states, edges }: StateGraph): Value[][] {
  const reachable = states.map(({ decided }) => indexDecisions(decided));
  // Propagate backwards to a fixed point; cycles need more than one pass.
  let hasChanged = true;
  while (hasChanged) {
    hasChanged = false;
    for (const { from, to } of edges.toReversed()) {
      if (addDecisions(reachable[from] as Decisions, reachable[to] as Decisions)) hasChanged = true;
    }
  }
  return reachable.map((decisions) => [...decisions.values()]);
}

/** Adds `source` to `target`, and returns whether any value was new. */
function addDecisions(target: Decisions, source: Decisions): boolean {
  const sizeBefore = target.size;
  for (const [key, value] of source) target.set(key, value);
  return target.size > sizeBefore;
}

/** The class of each decided value, by its canonical JSON. */
type ValueClasses = ReadonlyMap<string, StateClass>;

/** Gives each value a class. If there are too few styles, the last one stands for all remaining values. */
function createValueClasses(decisions: Decisions, formatName: (value: string) => string): ValueClasses {
  const lastStyle = VALUE_STYLES.length - 1;
  const hasEnoughStyles = decisions.size <= VALUE_STYLES.length;
  const remainder = createClass(formatName('another value'), lastStyle);
  const classes = new Map<string, StateClass>();
  for (const [key, value] of decisions) {
    const style = classes.size;
    const hasOwnStyle = hasEnoughStyles || style < lastStyle;
    classes.set(key, hasOwnStyle ? createClass(formatName(describeValue(value)), style) : remainder);
  }
  return classes;
}

function createClass(name: string, style: number): StateClass {
  const { colour, symbol } = VALUE_STYLES[style] as SeriesStyle;
  return { name, colour, symbol };
}

function createBivalentClass(decisions: Decisions): StateClass {
  const names = Array.from(decisions.values(), (value) => describeValue(value));
  const alternatives = formatList(names).replace(/ and (?=[^,]*$)/, ' or ');
  return { name: `bivalent: ${alternatives}`, ...BIVALENT, isBivalent: true };
}

function findValueClass(classes: ValueClasses, value: Value | undefined): StateClass | undefined {
  return value === undefined ? undefined : classes.get(serializeDecision(value));
}

/** Keeps one legend entry for each class that some state has. */
function dropUnusedClasses(candidates: readonly StateClass[], classByState: readonly StateClass[]): Classes {
  const classes = distinct(candidates).filter((candidate) => classByState.includes(candidate));
  return { classes, classByState };
}
