import { toss } from '../../model/actions.js';
import type { NetworkOptions } from '../../model/network.js';
import type { AnyRole, Self } from '../../model/role.js';
import { type Outcomes, type SystemOptions, system } from '../../model/system.js';
import { invalidArgument } from '../../util/argument-checks.js';
import type { Counted } from '../define-experiment.js';
import { checkNodeCount } from '../parameter-checks.js';
import { createTraitor, type Strategy, strategies } from './traitor-strategies.js';
import { findWorstTraitors, type Traitors } from './worst-case-search.js';

/** Describes a Byzantine experiment: a loyal role whose input is a bit, and the traitors that replace it. */
interface ByzantineSetup<Outcome extends string> {
  readonly name: string;
  readonly nodes: number;
  readonly role: AnyRole;
  /** The nodes that toss a coin for their input. The others have the input 0. */
  readonly randomInput: 'all' | 'first';
  readonly network: NetworkOptions;
  readonly outcomes: Outcomes<Outcome, unknown>;
  /** The ids of the traitors. */
  readonly traitors: readonly number[];
  readonly strategy: Strategy;
  /** Whether nodes send on timers only. A random traitor can then ignore incoming messages. */
  readonly byClock: boolean;
  /** The outcome that the `worst` strategy tries to violate. */
  readonly target: NoInfer<Outcome>;
  /** Adapts the system for the search for the `worst` strategy, for example by removing message loss. */
  readonly forSearch?: (options: ByzantineOptions<Outcome>) => ByzantineOptions<Outcome>;
}

/** The options of a system with traitors. */
export interface ByzantineOptions<Outcome extends string> extends SystemOptions<Outcome, unknown> {
  readonly role: (id: number) => AnyRole;
  readonly faults: { readonly byzantine: Traitors };
  readonly outcomes: Outcomes<Outcome, unknown>;
}

/** Creates the system options of a Byzantine experiment, with traitors derived from the loyal role. */
export function createByzantineOptions<Outcome extends string>(
  setup: ByzantineSetup<Outcome>,
): ByzantineOptions<Outcome> {
  const { role, randomInput, traitors, strategy, byClock, target, forSearch, ...common } = setup;
  const tossing = withRandomBit(role);
  const loyal = (id: number) => (id === 0 || randomInput === 'all' ? tossing : role);
  const inputs = Array.from({ length: common.nodes }, () => 0);
  const withTraitors = (byzantine: Traitors) => ({ ...common, role: loyal, inputs, faults: { byzantine } });

  if (traitors.length === 0) return withTraitors({});
  if (strategy === 'worst') {
    const build = (roles: Traitors) => system(forSearch?.(withTraitors(roles)) ?? withTraitors(roles));
    return withTraitors(findWorstTraitors(build, traitors, role, target));
  }
  // A random traitor needs no input. If it also ignores messages, it has fewer states and is faster to simulate.
  const base = strategy === 'random' ? () => (byClock ? { ...role, on: {} } : role) : loyal;
  const roles = traitors.map((id) => [id, createTraitor(strategy, base(id), common.nodes, traitors)]);
  return withTraitors(Object.fromEntries(roles));
}

/**
 * Chooses the traitors' ids: node 0 if `first` is 'traitor', and then the highest ids.
 *
 * @param first the loyalty of node 0, if the experiment has that parameter
 * @param title what node 0 is called in errors, such as 'commander'
 * @throws ArgumentError if `traitors` is inconsistent with `nodes` or `first`
 */
export function chooseTraitorIds(
  name: string,
  nodes: number,
  traitors: number,
  first: 'loyal' | 'traitor' | null = null,
  title = '',
): number[] {
  const what = `traitors of ${name}`;
  checkNodeCount(what, traitors, nodes);
  if (first === 'loyal' && traitors === nodes)
    throw invalidArgument(what, `at most ${nodes - 1} when the ${title} is loyal`, traitors);
  if (first === 'traitor' && traitors === 0)
    throw invalidArgument(what, `at least 1 when the ${title} is a traitor`, traitors);
  const others = first === 'traitor' ? traitors - 1 : traitors;
  return [
    ...(first === 'traitor' ? [0] : []),
    ...Array.from({ length: others }, (_, i) => nodes - others + i),
  ];
}

/** Wraps a role so that it tosses a coin for its input before starting. Only its `start` handler sees that input. */
export function withRandomBit(role: AnyRole): AnyRole {
  return {
    ...role,
    start: () => [null, toss('input', 2)],
    toss: { ...role.toss, input: (_: unknown, input: number, self: Self) => role.start({ ...self, input }) },
  };
}

/** Reports the mean number of messages per trial. */
export const meanMessages = (_: unknown, { trials, traffic }: Counted) => ({
  messages: traffic.sent / trials,
});

/** Parameters shared by all experiments with traitors. */
export const STRATEGY = {
  kind: 'word',
  choices: strategies,
  default: 'random',
  about: "the traitors' strategy; worst searches all messages that they can send",
} as const;

export const TRAITORS = {
  kind: 'whole',
  least: 0,
  most: 30,
  default: 1,
  about: 'how many nodes are traitors: those with the highest numbers',
} as const;

/** Creates a parameter for the loyalty of one node. */
export const loyaltyParameter = (about: string) =>
  ({ kind: 'word', choices: ['loyal', 'traitor'], default: 'loyal', about }) as const;

/** The number of orders grows exponentially with the depth, so the number of generals is limited. */
export const MAX_GENERALS = 30;

/** Parameters shared by all experiments with a commander. */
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
