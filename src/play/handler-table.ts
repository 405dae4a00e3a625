import { listByzantineMessages } from '../engines/state-space/byzantine-messages.js';
import type { FaultRules } from '../engines/state-space/fault-rules.js';
import { Behaviour, CRASH, RECOVER, START } from '../engines/state-space/local-transitions.js';
import { type AnyRole, normalizeStep, type Step } from '../model/role.js';
import type { System } from '../model/system.js';
import { canonicalJson, deepEqual, type Value } from '../model/value.js';
import { ArgumentError, ProtocolError } from '../util/errors.js';

/*
 * A system as plain data: what its handlers answer, whatever may happen to them. Handlers are pure functions, so a table of their
 * answers does what they do, in a page that has no code of theirs and no kernel.
 */

export interface Recorded {
  readonly nodes: number;
  readonly inputs: readonly Value[];
  readonly fifo: boolean;
  /** The nodes that follow no protocol. */
  readonly byzantine: readonly number[];
  /** For each node the handlers that it has: `on Collect`, `timer resend`. */
  readonly handlers: readonly (readonly string[])[];
  /** Everything that is in the answers, each value once. */
  readonly values: readonly Value[];
  /** For each node its answers, as places in `values`: the handler, its three arguments, the next state, the actions. */
  readonly answers: readonly (readonly (readonly number[])[])[];
  /** Whether that is all that can ever happen. */
  readonly isAll: boolean;
}

/** Two numbers of a page's size: about 100 kB where a protocol comes to no end, and a tenth of that as a rule. */
const MOST_ANSWERS = 4_000;

/** The handlers' arguments, without what a node knows of itself. */
type Asked = readonly [handler: string, state: unknown, given: unknown, from: unknown];
type Answers = (asked: Asked, self: never) => Step<unknown, unknown>;

/**
 * Asks all handlers for everything that may happen to them, as if any message could arrive at any time: first what can happen after
 * one step, then after two, and so on.
 *
 * @param system with its Byzantine nodes silent
 * @param most how many answers are enough
 */
export function record(system: System, rules: FaultRules, most: number = MOST_ANSWERS): Recorded {
  const numbers = new Map<string, number>();
  const numberOf = (value: unknown): number => {
    const text = canonicalJson(value, 'a value');
    const number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    return number;
  };
  const answers = system.roles.map(() => new Map<string, readonly number[]>());
  let count = 0;
  const roles = system.roles.map((role, node) =>
    roleOf(handlersOf(role), (asked, self) => {
      const answer = answerOf(role, asked, self);
      const numbers = [...asked, ...normalizeStep(answer)].map(numberOf);
      const known = answers[node] as Map<string, readonly number[]>;
      const key = numbers.slice(0, asked.length).join();
      if (!known.has(key)) count++;
      known.set(key, numbers);
      return answer;
    }),
  );
  const behaviour = new Behaviour({ ...system, roles });
  listByzantineMessages(behaviour, rules);
  const isAll = askAll(behaviour, rules, () => count < most);
  return {
    nodes: system.nodes,
    inputs: system.inputs,
    fifo: system.network.fifo,
    byzantine: Object.keys(system.faults.byzantine).map(Number),
    handlers: system.roles.map(handlersOf),
    values: [...numbers.keys()].map((text) => JSON.parse(text)),
    answers: answers.map((known) => [...known.values()]),
    isAll,
  };
}

/** @returns whether it came to an end before it had to stop */
function askAll(behaviour: Behaviour, rules: FaultRules, mayGoOn: () => boolean): boolean {
  const asked = new Set<string>();
  for (let before = -1; before < asked.size; ) {
    before = asked.size;
    const events = behaviour.pendingEvents.map(({ node }, pending) => ({ node, pending }));
    for (const [node, { length }] of behaviour.locals.map((locals) => [...locals]).entries()) {
      const crashes = rules.crash > 0 && rules.crashing.includes(node) ? [CRASH, RECOVER] : [];
      const own = events.filter((event) => event.node === node).map(({ pending }) => pending);
      for (let local = 1; local < length; local++) {
        for (const event of [START, ...crashes, ...own]) {
          const key = `${node} ${local} ${event}`;
          if (asked.has(key)) continue;
          if (!mayGoOn()) return false;
          asked.add(key);
          try {
            behaviour.changes(node, local, event);
          } catch (error) {
            // A handler may fail where it is asked for what never happens in a run.
            if (!(error instanceof ProtocolError || error instanceof ArgumentError)) throw error;
          }
        }
      }
    }
  }
  return true;
}

/** What a node is in where its page does not know what its handler answers. */
const UNKNOWN = { 'not in this page': 'run its cell in a notebook to go on' };

export const isUnknown = (state: unknown): boolean => deepEqual(state, UNKNOWN);

/** The system that was recorded. */
export function recalled({ nodes, inputs, fifo, byzantine, handlers, values, answers }: Recorded): System {
  const numbers = new Map(values.map((value, number) => [JSON.stringify(value), number]));
  const roles = answers.map((those, node) => {
    const known = new Map(those.map((numbers) => [numbers.slice(0, 4).join(), numbers.slice(4)]));
    return roleOf(handlers[node] as readonly string[], (asked) => {
      const key = asked.map((value) => numbers.get(canonicalJson(value, 'a value'))).join();
      return (known.get(key)?.map((number) => values[number]) ?? UNKNOWN) as Step<unknown, unknown>;
    });
  });
  return {
    ...{ name: 'recorded', nodes, roles, inputs },
    network: {
      ...{ loss: 0, delay: { law: 'constant', delay: 1 }, lifetime: Number.POSITIVE_INFINITY },
      ...{ fifo, duplication: 0, partitions: [] },
    },
    faults: { crash: [], byzantine: Object.fromEntries(byzantine.map((node) => [node, roles[node]])) },
    ...{ outcomes: {}, measures: {}, exact: {}, parameters: {}, symmetry: [] },
  } as unknown as System;
}

const KINDS = ['on', 'timer', 'toss'] as const;

const handlersOf = (role: AnyRole): readonly string[] =>
  KINDS.flatMap((kind) => Object.keys(role[kind] ?? {}).map((name) => `${kind} ${name}`));

function answerOf(role: AnyRole, [handler, state, given, from]: Asked, self: never): Step<unknown, unknown> {
  const space = handler.indexOf(' ');
  const name = handler.slice(space + 1);
  switch (handler.slice(0, space)) {
    case 'on':
      return role.on?.[name]?.(state, given as never, from as number, self);
    case 'timer':
      return role.timer?.[name]?.(state, self);
    case 'toss':
      return role.toss?.[name]?.(state, given as number, self);
  }
  if (handler === 'start' || role.recover === undefined) return role.start(self);
  return role.recover((role.stable?.(state) ?? null) as never, self);
}

/** A role with these handlers, all of which ask one function. */
function roleOf(handlers: readonly string[], answer: Answers): AnyRole {
  const named = (kind: string, handler: (whole: string) => unknown) =>
    Object.fromEntries(
      handlers
        .filter((whole) => whole.startsWith(`${kind} `))
        .map((whole) => [whole.slice(kind.length + 1), handler(whole)]),
    );
  return {
    start: (self) => answer(['start', null, null, null], self as never),
    on: named(
      'on',
      (whole) => (me: unknown, message: unknown, from: number, self: never) =>
        answer([whole, me, message, from], self),
    ) as never,
    timer: named(
      'timer',
      (whole) => (me: unknown, self: never) => answer([whole, me, null, null], self),
    ) as never,
    toss: named(
      'toss',
      (whole) => (me: unknown, face: number, self: never) => answer([whole, me, face, null], self),
    ) as never,
    stable: (me) => me,
    recover: ((me: unknown, self: never) => answer(['recover', me, null, null], self)) as never,
  };
}
