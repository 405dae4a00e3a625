import {
  type ExploreFaults,
  type FaultRules,
  resolveFaults,
  silenceByzantineNodes,
} from '../engines/state-space/fault-rules.js';
import { checkProperties, evaluatePredicate, type Property } from '../engines/state-space/properties.js';
import { resolveNodeNames } from '../figures/narration/node-names.js';
import { withPrintOnce } from '../model/local-step.js';
import { checkSystem, type End, type System } from '../model/system.js';
import { checkArray, checkInteger, checkOptionNames, checkString } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { isUnknown } from './handler-table.js';

/** What can be played: who plays with what, and what the player tries to reach. */
export interface GameOptions {
  /** What the player may do to the network and the nodes, as `explore` has it. Default: lose any message. */
  readonly faults?: ExploreFaults;
  /** What ends the game: a property `always` that is violated, or one `sometimes` that is found. Default: none. */
  readonly properties?: readonly Property[];
  /** The same for properties that count only while nothing is under way: no message, and no timer. Default: none. */
  readonly atRest?: readonly Property[];
  /** Instead of an end that is to be reached: for how many moves the player has to keep off what `properties` end. */
  readonly lasting?: number;
  /** What the nodes are called, such as `['leader', 'acceptor 1', 'acceptor 2']`. Default: `node 0`, `node 1`, … */
  readonly names?: readonly string[];
  /**
   * What is seen of a node's state: parts of it, by what they are called, such as `{ balance: 'account.balance' }`. Default: all its
   * fields, by their own names.
   */
  readonly shows?: { readonly [name: string]: string };
  /** What the player is asked to do, in a sentence. */
  readonly goal?: string;
}

/** The same, checked, and with the defaults filled in. */
export interface Game {
  readonly given: System;
  readonly faults: ExploreFaults;
  /** With its Byzantine nodes silent: the player speaks for them. */
  readonly system: System;
  readonly rules: FaultRules;
  readonly properties: readonly Property[];
  readonly atRest: readonly Property[];
  readonly lasting: number | null;
  readonly names: readonly string[];
  readonly shows: { readonly [name: string]: string } | null;
  readonly goal: string;
  /** What a player asks who does not see how to go on; empty where nothing ends the game. */
  readonly asks: string;
  /** Whether it is known what the nodes do, whatever happens: a page without a kernel may know a part. */
  readonly isAll: boolean;
}

/**
 * A system as it is played.
 *
 * @throws ArgumentError for an option that is unknown or out of range
 */
export function gameOf(system: System, options: GameOptions): Game {
  checkSystem('play', system);
  checkOptionNames('play', options, ['faults', 'properties', 'atRest', 'lasting', 'names', 'shows', 'goal']);
  const { faults = { lose: 'any' }, shows = null, goal = '' } = options;
  if (goal !== '') checkString('goal of play', goal);
  for (const [name, part] of Object.entries(shows ?? {})) checkString(`${name} of shows`, part);
  const [properties, atRest] = [options.properties ?? [], options.atRest ?? []].map((those) =>
    checkProperties(checkArray('properties of play', those) as readonly Property[]),
  ) as [readonly Property[], readonly Property[]];
  const endless = [...properties, ...atRest].find(({ kind }) => kind === 'eventually');
  if (endless) {
    throw new ArgumentError(
      `play cannot show that '${endless.name}' never happens, since a play always ends: use always or sometimes.`,
    );
  }
  const lasting =
    options.lasting === undefined ? null : checkInteger('lasting of play', options.lasting, 1, 1_000);
  const rules = resolveFaults(faults, system);
  return {
    given: system,
    faults,
    system: withPrintOnce(silenceByzantineNodes(system, rules)),
    rules,
    properties,
    atRest,
    lasting,
    names: resolveNodeNames(system.nodes, options.names),
    shows,
    goal,
    asks: lasting === null ? questionOn([...properties, ...atRest]) : 'Can it go on?',
    isAll: true,
  };
}

function questionOn(properties: readonly Property[]): string {
  if (properties.length === 0) return '';
  return properties.some(({ kind }) => kind === 'always') ? 'Can it still go wrong?' : 'Can it still happen?';
}

/** The property that ends the game where the nodes stand, if one does. */
export function findEndingProperty(
  { system, properties, atRest, isAll }: Game,
  at: End,
  isAtRest: boolean,
): Property | null {
  if (!isAll && at.nodes.some(({ state }) => isUnknown(state))) return null;
  const asked = isAtRest ? [...properties, ...atRest] : properties;
  return asked.find((one) => evaluatePredicate(one, at, system) === (one.kind === 'sometimes')) ?? null;
}
