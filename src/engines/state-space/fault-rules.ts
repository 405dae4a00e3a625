import type { Local } from '../../model/local-step.js';
import { rejectUnmetNeed } from '../../model/network-requirements.js';
import { role } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { checkPlainValue, type Value } from '../../model/value.js';
import { checkArray, checkInteger, checkOptionNames, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** What may go wrong while a system is explored. Each number is a limit for one run. */
export interface ExploreFaults {
  /** How many messages may be lost; 'any' for any number. Default 0. */
  readonly lose?: number | 'any';
  /**
   * How many messages may be duplicated. Default 0. With FIFO channels the copy comes right behind the message.
   */
  readonly duplicate?: number;
  /** How many crashes there may be, of any nodes or of some. Default 0. */
  readonly crash?: number | { readonly nodes: readonly number[]; readonly atMost: number };
  /** How many nodes that have crashed may come back. Default 0. */
  readonly recover?: number;
  /**
   * Nodes that follow no protocol, and the messages that each of them may send to any other node, at any time when the
   * same message is not in flight. They do nothing else, whatever their role. (`replay(system, moves, { faults })`
   * repeats what `explore` finds.)
   */
  readonly byzantine?: { readonly [node: number]: readonly unknown[] };
}

/** The same, checked, and with the defaults filled in. */
export interface FaultRules {
  readonly lose: number;
  readonly duplicate: number;
  readonly crash: number;
  /** The nodes that may crash: those that follow the protocol, or some of them. */
  readonly crashing: readonly number[];
  readonly recover: number;
  readonly byzantine: ReadonlyMap<number, readonly Value[]>;
  /** Where the search begins. Default: where the system does. */
  readonly from?: Position;
}

/** Where a run stands, between two moves. */
export interface Position {
  readonly locals: readonly Local[];
  /** Messages in flight; those of a FIFO channel in its order. */
  readonly messages: readonly { readonly from: number; readonly to: number; readonly message: Value }[];
  /** Timers that run. */
  readonly timers: readonly { readonly node: number; readonly name: string }[];
}

/** The largest budget for a kind of fault. */
const MOST = 1_000_000;

/**
 * Fills in the defaults and refuses what is not possible.
 *
 * @throws ArgumentError naming the fault and what is allowed
 */
export function resolveFaults(given: ExploreFaults, system: System): FaultRules {
  const { nodes, faults, network } = system;
  checkOptionNames('faults of explore', given, ['lose', 'duplicate', 'crash', 'recover', 'byzantine']);
  const { lose = 0, duplicate = 0, crash = 0, recover = 0, byzantine = {} } = given;
  const liars = liarsOf(byzantine, nodes);
  const who = typeof crash === 'object' && crash !== null ? crash : { atMost: crash };
  checkOptionNames('crash of explore', who, ['nodes', 'atMost']);
  const everyone = Array.from({ length: nodes }, (_, node) => node);
  const crashing = 'nodes' in who ? checkArray('nodes of crash', who.nodes) : everyone;
  for (const node of crashing) checkInteger('A node that may crash', node, 0, nodes - 1);
  if (network.fifo && liars.size > 0) {
    throw new ArgumentError(
      'Where channels keep the order of their messages (network fifo: true), explore knows no Byzantine nodes.',
    );
  }
  const rules = {
    lose:
      lose === 'any' ? Number.POSITIVE_INFINITY : checkInteger("lose (a number, or 'any')", lose, 0, MOST),
    duplicate: checkInteger('duplicate', duplicate, 0, MOST),
    crash: checkInteger('crash', who.atMost, 0, MOST),
    crashing: everyone.filter(
      (node) => crashing.includes(node) && !liars.has(node) && !(node in faults.byzantine),
    ),
    recover: checkInteger('recover', recover, 0, MOST),
    byzantine: liars,
  };
  if (rules.duplicate > 0) {
    rejectUnmetNeed(
      'noDuplicates',
      system,
      `may duplicate messages (duplicate: ${duplicate})`,
      'duplicate: 0',
    );
  }
  if (!network.fifo) {
    rejectUnmetNeed('inOrder', system, 'can reorder messages under explore', 'network: { fifo: true }');
  }
  return rules;
}

function liarsOf(byzantine: unknown, nodes: number): FaultRules['byzantine'] {
  // A Map would be read as no nodes, and an array as all nodes from 0 on.
  if (typeof byzantine !== 'object' || byzantine === null || Symbol.iterator in byzantine) {
    throw new ArgumentError(
      `byzantine of explore must give messages by node, such as { 2: [{ type: 'Order' }] }, but is ${formatValue(byzantine)}.`,
    );
  }
  return new Map(Object.entries(byzantine).map(([node, messages]) => liarOf(node, messages, nodes)));
}

function liarOf(key: string, messages: unknown, nodes: number): [number, readonly Value[]] {
  if (String(Number(key)) !== key) {
    throw new ArgumentError(`byzantine of explore goes by numbers of nodes, such as 1, but names '${key}'.`);
  }
  const node = checkInteger('A Byzantine node', Number(key), 0, nodes - 1);
  const alphabet = checkArray(`The messages of Byzantine node ${node}`, messages);
  return [
    node,
    alphabet.map((message, i) => checkUserMessage(`Message ${i + 1} of Byzantine node ${node}`, message)),
  ];
}

/**
 * A message that a user gave, copied and frozen.
 *
 * @param what what to call it in an error
 * @throws ArgumentError where it has no type, or is not plain data
 */
export function checkUserMessage(what: string, message: unknown): Value {
  if (typeof (message as { type?: unknown } | null | undefined)?.type === 'string') {
    return checkPlainValue(what, message);
  }
  throw new ArgumentError(`${what} must be an object with a type, but is ${formatValue(message)}.`);
}

/** The role of a Byzantine node: the search sends its messages, and it does nothing by itself. */
const silent = role<Record<string, never>, never>({ start: () => ({}) });

/** The system with its Byzantine nodes silent. */
export function silenceByzantineNodes(system: System, { byzantine }: Pick<FaultRules, 'byzantine'>): System {
  if (byzantine.size === 0) return system;
  const strategies = Object.fromEntries([...byzantine.keys()].map((node) => [node, silent]));
  return {
    ...system,
    roles: system.roles.map((own, node) => strategies[node] ?? own),
    faults: { ...system.faults, byzantine: { ...system.faults.byzantine, ...strategies } },
  };
}
