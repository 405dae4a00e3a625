import { checkProperties, evaluatePredicate, type Property } from '../engines/properties/properties.js';
import { admitSystem } from '../engines/state-space/admit-system.js';
import {
  applyFaults,
  type ExploreFaults,
  type FaultRules,
  resolveFaults,
} from '../engines/state-space/fault-rules.js';
import { resolveNodeNames } from '../figures/core/check-arguments.js';
import type { End, System } from '../model/system.js';
import { distinct } from '../util/algorithms/collections.js';
import {
  checkArray,
  checkBoolean,
  checkInteger,
  checkOptionNames,
  checkRecord,
  checkString,
} from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { isUnknown } from './record-handler-results.js';

/** The rules and presentation of a game. */
export interface GameOptions {
  /** The faults that the player may inject, as in `explore`. Default: any message may be lost. */
  readonly faults?: ExploreFaults;
  /** The game ends when an `always` property is violated or a `sometimes` property holds. Default: none. */
  readonly properties?: readonly Property[];
  /** Like `properties`, but checked only while no message is in flight and no timer is set. Default: none. */
  readonly atRest?: readonly Property[];
  /** Inverts the goal: the player must make this number of moves (1 to 1,000) without triggering `properties`. */
  readonly lasting?: number;
  /** One name per node, such as `['leader', 'acceptor 1', 'acceptor 2']`. Default: `node 0`, `node 1`, … */
  readonly names?: readonly string[];
  /** The parts of a node's state to show and narrate, as paths by label: `{ balance: 'account.balance' }`. Default: all fields. */
  readonly shows?: { readonly [name: string]: string };
  /** What a node does when a timer expires, by the timer's name: with `{ wait: 'give up' }`, the board says `give up`. Default: `timeout wait`. */
  readonly timers?: { readonly [name: string]: string };
  /** A sentence that states the player's goal. */
  readonly goal?: string;
  /** Whether the player can ask for the shortest path to the goal. Default: true. */
  readonly hints?: boolean;
}

export const GAME_OPTIONS = [
  'faults',
  'properties',
  'atRest',
  'lasting',
  'names',
  'shows',
  'timers',
  'goal',
  'hints',
];

/** The words with which a challenge tells its story. It is plain data, because saved games store it. */
export interface Wording {
  /** Replaces decisions, and the contents of fields named `value`: `{ 1: 'tea' }`. */
  readonly values?: { readonly [value: string]: string };
  /** What a node does when a timer expires, by the timer's name: `{ wait: 'stop waiting' }`. */
  readonly timers?: { readonly [name: string]: string };
  /** The fields that play no part in the story, and are left out of messages and states. */
  readonly omits?: readonly string[];
  /** What a node does that never decides: 'stays home'. */
  readonly undecided?: string;
  /** The label in `shows` of a number that is added up over all nodes. */
  readonly total?: string;
  /** The field that stands for a nested object in the caption of a message: `{ accepted: 'value' }`. */
  readonly gists?: { readonly [field: string]: string };
  /** The rule that the board points out first when the protocol has held: one of `referencePaxos`, or a channel's order. */
  readonly safeguards?: 'majority' | 'promise' | 'order';
}

/** A system with validated {@link GameOptions}. */
export interface Game {
  /** The system as it was passed in. */
  readonly given: System;
  readonly faults: ExploreFaults;
  /** The system with its Byzantine nodes silenced, since the player sends their messages. */
  readonly system: System;
  readonly rules: FaultRules;
  readonly properties: readonly Property[];
  readonly atRest: readonly Property[];
  readonly lasting: number | null;
  readonly names: readonly string[];
  readonly shows: { readonly [name: string]: string } | null;
  readonly goal: string;
  readonly hints: boolean;
  /** The label of the hint button. Empty if there are no hints, or nothing ends the game. */
  readonly asks: string;
  /** Whether the handlers are complete. A saved game may hold only part of their behaviour. */
  readonly isAll: boolean;
  /** Whether the game shows a failure of the player's own protocol, so that a violation is no win. */
  readonly isReview?: boolean;
  /** Whether this is a predefined challenge or its repair, whose narration leaves the changes of states to the board. */
  readonly isChallenge?: boolean;
  /** Whether this is the repair of a challenge, whose board always shows the safeguards. */
  readonly isRepair?: boolean;
  /** The words with which a challenge tells its story. Other games have at most `timers`. */
  readonly wording?: Wording;
}

/**
 * Validates `options` and creates a game of `system`.
 *
 * @throws ArgumentError if an option is unknown or out of range
 */
export function gameOf(system: System, options: GameOptions): Game {
  admitSystem('explore', system, 'play()', options?.faults?.inputs);
  checkOptionNames('play()', options, GAME_OPTIONS);
  const { faults = { lose: 'any' }, shows = null, goal = '', hints = true } = options;
  checkBoolean('hints of play()', hints);
  if (goal !== '') checkString('goal of play()', goal);
  for (const [name, part] of Object.entries(shows ?? {})) checkString(`${name} of \`shows\``, part);
  const [properties, atRest] = [options.properties ?? [], options.atRest ?? []].map((those) =>
    checkProperties(checkArray('properties of play()', those) as readonly Property[]),
  ) as [readonly Property[], readonly Property[]];
  const liveness = [...properties, ...atRest].find(({ kind }) => kind === 'eventually');
  if (liveness) {
    throw new ArgumentError(
      `play() cannot check the eventually() property '${liveness.name}', because a game has finitely many moves. Use always() or sometimes().`,
    );
  }
  const lasting =
    options.lasting === undefined ? null : checkInteger('lasting of play()', options.lasting, 1, 1_000);
  const rules = resolveFaults(faults, system);
  const canEnd = lasting !== null || properties.length + atRest.length > 0;
  return {
    given: system,
    faults,
    system: applyFaults(system, rules),
    rules,
    properties,
    atRest,
    lasting,
    names: resolveNodeNames(system.nodes, options.names),
    shows,
    goal,
    hints,
    asks: hints && canEnd ? 'Can I win?' : '',
    isAll: true,
    ...(options.timers !== undefined && { wording: { timers: checkTimers(system, options.timers) } }),
  };
}

function checkTimers({ roles }: System, given: unknown): NonNullable<Wording['timers']> {
  const actions = checkRecord('timers of play()', given, "an object such as { wait: 'give up' }");
  const known = distinct(roles.flatMap(({ timer }) => Object.keys(timer ?? {})));
  return Object.fromEntries(
    Object.entries(actions).map(([name, action]) => {
      if (!known.includes(name)) {
        const remedy = known.length === 0 ? 'Leave that option out' : `Use one of: ${known.join(', ')}`;
        throw new ArgumentError(
          `\`timers\` of play() names '${name}', but no node has such a timer. ${remedy}.`,
        );
      }
      return [name, checkString(`${name} of \`timers\``, action)];
    }),
  );
}

/** Returns the property that ends the game in the given state, or null. */
export function findEndingProperty(
  { system, properties, atRest, isAll }: Game,
  at: End,
  isAtRest: boolean,
): Property | null {
  if (!isAll && at.nodes.some(({ state }) => isUnknown(state))) return null;
  const asked = isAtRest ? [...properties, ...atRest] : properties;
  return asked.find((one) => evaluatePredicate(one, at, system) === (one.kind === 'sometimes')) ?? null;
}
