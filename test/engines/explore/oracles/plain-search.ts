import { buildEnd } from '../../../../src/engines/properties/end-state.js';
import type { NodeEvent, Toss } from '../../../../src/model/event.js';
import { type Local, localStep, UNSTARTED } from '../../../../src/model/step/local-step.js';
import type { End, System } from '../../../../src/model/system.js';
import { canonicalJson, type Value } from '../../../../src/model/values/value.js';

/*
 * The reference search: a naive breadth-first search that defines what `explore` computes. States are objects, and
 * the visited set holds strings. It is slow, and serves as the oracle for the optimized engine.
 */

export interface Faults {
  readonly lose?: number | 'any';
  readonly duplicate?: number;
  readonly crash?: number | { readonly nodes: readonly number[]; readonly atMost: number };
  readonly recover?: number;
}

export interface Property {
  readonly name: string;
  readonly kind: 'always' | 'sometimes';
  readonly holds: (end: End) => boolean;
}

/** `steps` is the distance to the nearest state that violates or witnesses the property. */
export interface Verdict {
  readonly name: string;
  readonly kind: Property['kind'];
  readonly verdict: 'holds' | 'violated' | 'found' | 'not found';
  readonly steps: number | null;
}

export interface Found {
  readonly states: number;
  /** The number of states outside the constraint, which were not expanded. */
  readonly outside: number;
  readonly transitions: number;
  readonly depth: number;
  readonly verdicts: readonly Verdict[];
}

/**
 * A global state. Messages and timers are sorted JSON strings, with one entry per copy of a message. With FIFO
 * channels, messages are sorted by channel only, oldest first.
 */
export interface State {
  readonly locals: readonly Local[];
  readonly messages: readonly string[];
  readonly timers: readonly string[];
  /** The remaining budget for each kind of fault. */
  readonly left: { readonly [fault in keyof Required<Faults>]: number | 'any' };
}

/** A parsed message or timer: the node that handles it, and the event. */
type PendingEvent = { readonly node: number; readonly event: NodeEvent };
/** What a node does on an event. */
type Step = {
  readonly after: Local;
  readonly tosses: readonly Toss[];
  readonly sends: readonly string[];
  readonly timers: readonly { readonly timer: string; readonly isSet: boolean }[];
};

const [START, CRASH, RECOVER] = [{ event: 'start' }, { event: 'crash' }, { event: 'recover' }] as const;

/** Caches the results of a function of one argument. */
export function memoize<Key, Answer extends {}>(answer: (key: Key) => Answer): (key: Key) => Answer {
  const known = new Map<Key, Answer>();
  return (key) => {
    let found = known.get(key);
    if (found === undefined) {
      found = answer(key);
      known.set(key, found);
    }
    return found;
  };
}

/**
 * Returns a function that maps equal states to the same key, built from the ids of their parts. The model's values
 * are canonical, and the enclosing objects always have the same key order.
 */
export function stateNames(): (state: State) => string {
  let different = 0;
  const numberOf = memoize((_: string) => ++different);
  const localNumber = memoize((local: Local) => numberOf(JSON.stringify(local)));
  // One character per id is faster to build and compare than digits and commas.
  const letters = (numbers: readonly number[]) => String.fromCodePoint(...numbers);
  return ({ locals, messages, timers, left: { lose, duplicate, crash, recover } }) =>
    `${letters(locals.map(localNumber))}${letters(messages.map(numberOf))} ${letters(timers.map(numberOf))} ${lose} ${duplicate} ${crash} ${recover}`;
}

const textOf = (thing: object) => canonicalJson(thing, 'it');
/** Inserts one copy, keeping the list sorted. */
const insertSorted = (texts: readonly string[], one: string) => {
  const after = texts.findIndex((other) => other > one);
  return texts.toSpliced(after < 0 ? texts.length : after, 0, one);
};
/** Removes one copy. */
const removeOne = (texts: readonly string[], one: string) => texts.toSpliced(texts.indexOf(one), 1);

/** Returns the initial state and the successor function of a system. */
export function plainSteps(
  system: System,
  faults: Faults = {},
): { readonly initial: () => State; readonly successors: (now: State) => Iterable<State> } {
  const mayCrash = (node: number) =>
    !(node in system.faults.byzantine) &&
    (typeof faults.crash !== 'object' || faults.crash.nodes.includes(node));

  const { fifo } = system.network;
  const delivery = memoize((text: string): PendingEvent => {
    const { from, to, message } = JSON.parse(text) as { from: number; to: number; message: Value };
    return { node: to, event: { event: 'message', from, message } };
  });
  const timeout = memoize((text: string): PendingEvent => {
    const { node, name } = JSON.parse(text) as { node: number; name: string };
    return { node, event: { event: 'timer', name } };
  });
  const tossEvent = memoize((name: string) =>
    memoize((face: number): NodeEvent => ({ event: 'toss', name, face })),
  );
  const channel = memoize((text: string) => {
    const { from, to } = JSON.parse(text) as { from: number; to: number };
    return `${from} ${to}`;
  });
  const sent = (messages: readonly string[], one: string) =>
    fifo
      ? [...messages, one].sort((a, b) => (channel(a) < channel(b) ? -1 : channel(a) > channel(b) ? 1 : 0))
      : insertSorted(messages, one);

  // Equal local states and equal events are interned, so that each local step is computed once.
  const locals = new Map<string, Local>();
  const intern = (local: Local): Local => {
    const text = JSON.stringify(local);
    const one = locals.get(text) ?? local;
    locals.set(text, one);
    return one;
  };
  const steps = system.roles.map((_, node) =>
    memoize((local: Local) => memoize((event: NodeEvent) => stepOf(node, local, event))),
  );
  function stepOf(node: number, local: Local, event: NodeEvent): Step {
    const { after, effects } = localStep(system, node, local, event);
    return {
      after: intern(after),
      tosses: effects.filter((effect) => effect.action === 'toss'),
      sends: effects.flatMap((effect) =>
        effect.action === 'send' ? textOf({ from: node, to: effect.to, message: effect.message }) : [],
      ),
      timers: effects.flatMap((effect) =>
        effect.action === 'setTimer' || effect.action === 'cancelTimer'
          ? { timer: textOf({ node, name: effect.name }), isSet: effect.action === 'setTimer' }
          : [],
      ),
    };
  }

  function initial(): State {
    const locals = system.roles.map((_, node) => {
      const { after, effects } = localStep(system, node, UNSTARTED, { event: 'start' });
      return effects.length === 0 && after.decisions.length === 0 ? after : UNSTARTED;
    });
    const { lose = 0, duplicate = 0, crash = 0, recover = 0 } = faults;
    const crashes = typeof crash === 'object' ? crash.atMost : crash;
    return { locals, messages: [], timers: [], left: { lose, duplicate, crash: crashes, recover } };
  }

  /** Yields the results of a step: one state for each combination of toss outcomes. */
  function* step(now: State, node: number, event: NodeEvent, tosses: readonly Toss[] = []): Iterable<State> {
    const done = steps[node]?.(now.locals[node] as Local)(event) as Step;
    const { after } = done;
    const messages = done.sends.reduce(sent, now.messages);
    const timers = done.timers.reduce((waiting, { timer, isSet }) => {
      const others = waiting.filter((other) => other !== timer);
      return isSet ? insertSorted(others, timer) : others;
    }, now.timers);
    const then: State = { ...now, locals: now.locals.with(node, after), messages, timers };
    const [toss, ...rest] = [...tosses, ...done.tosses];
    if (toss === undefined) yield then;
    for (let face = 0; face < (toss?.sides ?? 0); face++) {
      // A flip with probability 0 or 1 has only one possible result.
      if ((toss?.chance === 0 && face === 1) || (toss?.chance === 1 && face === 0)) continue;
      yield* step(then, node, tossEvent((toss as Toss).name)(face), rest);
    }
  }

  /** Yields the target of each enabled transition, twice if two transitions lead to the same state. */
  function* successors(now: State): Iterable<State> {
    const { locals, messages, timers, left } = now;
    const may = (fault: keyof Faults) => left[fault] !== 0;
    const used = (fault: keyof Faults): State => {
      const budget = left[fault];
      return budget === 'any' ? now : { ...now, left: { ...left, [fault]: budget - 1 } };
    };
    for (const [node, { up, started }] of locals.entries()) {
      if (up && !started) yield* step(now, node, START);
      if (up && may('crash') && mayCrash(node)) {
        const stopped = timers.filter((timer) => timeout(timer).node !== node);
        yield* step({ ...used('crash'), timers: stopped }, node, CRASH);
      }
      if (!up && may('recover')) yield* step(used('recover'), node, RECOVER);
    }
    for (const timer of timers) {
      const { node, event } = timeout(timer);
      yield* step({ ...now, timers: removeOne(timers, timer) }, node, event);
    }
    const oldest = fifo ? messages.filter((text, i) => i === firstOf(messages, text)) : new Set(messages);
    for (const text of oldest) {
      const { node, event } = delivery(text);
      const without = removeOne(messages, text);
      // A node that crashed before starting discards messages. One that is up must start first.
      if (locals[node]?.started || !locals[node]?.up) {
        yield* step({ ...now, messages: without }, node, event);
      }
      if (may('lose') && !fifo) yield { ...used('lose'), messages: without };
      if (may('duplicate') && !fifo) yield { ...used('duplicate'), messages: insertSorted(messages, text) };
    }
    if (!fifo) return;
    // Any message in a channel may be lost or duplicated in place. Equal neighbours give the same successor.
    const lost = messages.map((_, i) => messages.toSpliced(i, 1));
    if (may('lose')) for (const rest of different(lost)) yield { ...used('lose'), messages: rest };
    const doubled = messages.map((text, i) => messages.toSpliced(i, 0, text));
    if (may('duplicate'))
      for (const more of different(doubled)) yield { ...used('duplicate'), messages: more };
  }

  const different = (all: readonly (readonly string[])[]) =>
    new Map(all.map((texts) => [JSON.stringify(texts), texts])).values();

  function firstOf(messages: readonly string[], text: string): number {
    return messages.findIndex((other) => channel(other) === channel(text));
  }

  return { initial, successors };
}

/**
 * @param most the state limit, above which the result is null
 * @param reduceState a reduction that is applied to each state before it is stored
 * @param onState is called once for each state
 * @param inside the constraint; states outside it are not expanded
 * @param from the state to start from, instead of the initial state
 */
export function plainSearch(
  system: System,
  faults: Faults = {},
  properties: readonly Property[] = [],
  most = Infinity,
  reduceState: (state: State) => State = (state) => state,
  onState: (state: State) => void = () => {},
  inside: (state: State) => boolean = () => true,
  from?: State,
): Found | null {
  const { initial, successors } = plainSteps(system, faults);
  const nameOf = stateNames();
  const seen = new Set<string>();
  const decided = new Map<Property, number>();
  let transitions = 0;
  let depth = 0;
  let outside = 0;
  let level: State[] = [];
  const find = (whole: State, distance: number, among: State[]): void => {
    const state = reduceState(whole);
    const name = nameOf(state);
    if (seen.has(name)) return;
    seen.add(name);
    onState(state);
    among.push(state);
    for (const property of properties) {
      const decides = property.holds(buildEnd(system, state.locals)) === (property.kind === 'sometimes');
      if (decides && !decided.has(property)) decided.set(property, distance);
    }
  };
  find(from ?? initial(), 0, level);
  while (properties.length === 0 || decided.size < properties.length) {
    const next: State[] = [];
    for (const state of level) {
      if (!inside(state)) {
        outside++;
        continue;
      }
      for (const successor of successors(state)) {
        transitions++;
        find(successor, depth + 1, next);
        if (seen.size > most) return null;
      }
    }
    if (next.length === 0) break;
    depth++;
    level = next;
  }
  const verdicts = properties.map((property): Verdict => {
    const { name, kind } = property;
    const steps = decided.get(property) ?? null;
    const words = kind === 'always' ? (['holds', 'violated'] as const) : (['not found', 'found'] as const);
    return { name, kind, verdict: words[steps === null ? 0 : 1], steps };
  });
  return { states: seen.size, outside, transitions, depth, verdicts };
}
