import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { ArgumentError } from '../../util/errors.js';
import { createTraitor, type Strategy, strategies } from './traitor-strategies.js';
import { findWorstTraitors, type Traitors } from './worst-case-search.js';

/** How a protocol is played, loyally and not. */
export interface TraitorSetup<Outcome extends string> {
  readonly nodes: number;
  /** The numbers of the traitors. */
  readonly traitors: readonly number[];
  readonly strategy: Strategy;
  /** A node that is loyal, or pretends to be: its input is a random bit where the protocol asks for one. */
  readonly loyal: (id: number) => AnyRole;
  /** The same with a given input. */
  readonly given: (id: number) => AnyRole;
  /** Whether nodes speak when a time has come, and not when they hear something: then one who tosses coins need not listen. */
  readonly byClock: boolean;
  readonly build: (traitors: Traitors) => System<Outcome>;
  /** What the worst traitors are to break. */
  readonly outcome: NoInfer<Outcome>;
}

/** The traitors' roles. */
export function createTraitors<Outcome extends string>(cast: TraitorSetup<Outcome>): Traitors {
  const { nodes, traitors, strategy, loyal, given, byClock, build, outcome } = cast;
  const each = (role: (id: number) => AnyRole): Traitors =>
    Object.fromEntries(traitors.map((id) => [id, role(id)]));
  if (traitors.length === 0) return {};
  if (strategy === 'worst') return findWorstTraitors(build, each(given), outcome).traitors;
  if (strategy === 'random') {
    // One who does not listen has fewer states, and is simulated faster.
    return each((id) =>
      createTraitor(strategy, byClock ? { ...given(id), on: {} } : given(id), nodes, traitors),
    );
  }
  return each((id) => createTraitor(strategy, loyal(id), nodes, traitors));
}

/**
 * Who the traitors are: node 0, if it is said to be one, and for the rest those with the highest numbers.
 *
 * @param first whether node 0 is one, where that is asked for, and what it is `called`
 * @throws ArgumentError where there are more of them than can be
 */
export function chooseTraitorIds(
  name: string,
  nodes: number,
  traitors: number,
  first: 'loyal' | 'traitor' | null = null,
  called = '',
): number[] {
  const refuse = (limit: string, why: string): never => {
    throw new ArgumentError(`traitors of ${name} must be ${limit}, as ${why}, but is ${traitors}.`);
  };
  if (traitors > nodes) refuse(`at most ${nodes}`, `there are ${nodes} nodes`);
  if (first === 'loyal' && traitors === nodes) refuse(`at most ${nodes - 1}`, `the ${called} is loyal`);
  if (first === 'traitor' && traitors === 0) refuse('at least 1', `the ${called} is one`);
  const others = first === 'traitor' ? traitors - 1 : traitors;
  return [
    ...(first === 'traitor' ? [0] : []),
    ...Array.from({ length: others }, (_, i) => nodes - others + i),
  ];
}

/** The parameters that all experiments with traitors have. */
export const STRATEGY = {
  kind: 'word',
  choices: strategies,
  default: 'random',
  about: 'what traitors do; worst: searched for among all that they can say',
} as const;

export const TRAITORS = {
  kind: 'whole',
  least: 0,
  most: 30,
  default: 1,
  about: 'how many nodes are traitors: those with the highest numbers',
} as const;

/** Whether a certain node is loyal. */
export const loyaltyParameter = (about: string) =>
  ({ kind: 'word', choices: ['loyal', 'traitor'], default: 'loyal', about }) as const;

/** What generals tell each other grows with the number of traitors that they are made for, as a power of how many they are. */
export const MAX_GENERALS = 30;

/** The parameters that all experiments with a commander have. */
export const GENERALS = {
  nodes: {
    kind: 'whole',
    least: 2,
    most: MAX_GENERALS,
    default: 4,
    about: 'generals, the commander (node 0) included',
  },
  traitors: {
    ...TRAITORS,
    about: 'traitors: the commander, if it is one, and the lieutenants with the highest numbers',
  },
  commander: loyaltyParameter('whether the commander is loyal'),
} as const;
