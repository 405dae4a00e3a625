import { buildEnd } from '../../../../src/engines/end-state.js';
import type { NodeEvent, Toss } from '../../../../src/model/event.js';
import { type Local, localStep, UNSTARTED } from '../../../../src/model/local-step.js';
import type { End, System } from '../../../../src/model/system.js';
import { canonicalJson, type Value } from '../../../../src/model/value.js';

/*
 * What `explore` means, written down as plainly as possible: breadth first, a state an object, the states seen a set
 * of texts. It is slow. Faster ones are held against it.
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

/** `steps`: how many transitions lead to the nearest state that violates it, or in which it is found. */
export interface Verdict {
  readonly name: string;
  readonly kind: Property['kind'];
  readonly verdict: 'holds' | 'violated' | 'found' | 'not found';
  readonly steps: number | null;
}

export interface Found {
  readonly states: number;
  /** How many of them lie outside the constraint: nothing was done from there. */
  readonly outside: number;
  readonly transitions: number;
  readonly depth: number;
  readonly verdicts: readonly Verdict[];
}

/**
 * All of a moment. Messages and timers are texts, sorted; a message is there once for each of its copies. Where channels
 * keep an order, messages are sorted by channel alone, the oldest of each first.
 */
export interface State {
  readonly locals: readonly Local[];
  readonly messages: readonly string[];
  readonly timers: readonly string[];
  /** How many faults of each kind may yet happen. */
  readonly left: { readonly [fault in keyof Required<Faults>]: number | 'any' };
}

/** What comes to a node, of a message or a timer that is there as a text. */
type Coming = { readonly node: number; readonly event: NodeEvent };
/** What a node does on an event. */
type Step = {
  readonly after: Local;
  readonly tosses: readonly Toss[];
  readonly sends: readonly string[];
  readonly timers: readonly { readonly timer: string; readonly isSet: boolean }[];
};

const [START, CRASH, RECOVER] = [{ event: 'start' }, { event: 'crash' }, { event: 'recover' }] as const;

/** The same function; what it has answered it does not work out again. */
export function remembered<Asked, Answer extends {}>(
  answer: (asked: Asked) => Answer,
): (asked: Asked) => Answer {
  const known = new Map<Asked, Answer>();
  return (asked) => {
    let found = known.get(asked);
    if (found === undefined) {
      found = answer(asked);
      known.set(asked, found);
    }
    return found;
  };
}

/**
 * Gives names to states, the same name to equal ones: the numbers of their parts, each different text having its own. (The
 * model's values are canonical, and all around them is made in one order of keys.)
 */
export function stateNames(): (state: State) => string {
  let different = 0;
  const numberOf = remembered((_: string) => ++different);
  const localNumber = remembered((local: Local) => numberOf(JSON.stringify(local)));
  // A letter for each number: such texts are made, and compared, faster than those with digits and commas.
  const letters = (numbers: readonly number[]) => String.fromCodePoint(...numbers);
  return ({ locals, messages, timers, left: { lose, duplicate, crash, recover } }) =>
    `${letters(locals.map(localNumber))}${letters(messages.map(numberOf))} ${letters(timers.map(numberOf))} ${lose} ${duplicate} ${crash} ${recover}`;
}

const textOf = (thing: object) => canonicalJson(thing, 'it');
/** One copy more, in order. */
const and = (texts: readonly string[], one: string) => {
  const after = texts.findIndex((other) => other > one);
  return texts.toSpliced(after < 0 ? texts.length : after, 0, one);
};
/** One copy less. */
const but = (texts: readonly string[], one: string) => texts.toSpliced(texts.indexOf(one), 1);

/** What may happen: where a system begins, and where each state leads. */
export function plainSteps(
  system: System,
  faults: Faults = {},
): { readonly initial: () => State; readonly successors: (now: State) => Iterable<State> } {
  const mayCrash = (node: number) =>
    !(node in system.faults.byzantine) &&
    (typeof faults.crash !== 'object' || faults.crash.nodes.includes(node));

  const { fifo } = system.network;
  const delivery = remembered((text: string): Coming => {
    const { from, to, message } = JSON.parse(text) as { from: number; to: number; message: Value };
    return { node: to, event: { event: 'message', from, message } };
  });
  const ringing = remembered((text: string): Coming => {
    const { node, name } = JSON.parse(text) as { node: number; name: string };
    return { node, event: { event: 'timer', name } };
  });
  const showing = remembered((name: string) =>
    remembered((face: number): NodeEvent => ({ event: 'toss', name, face })),
  );
  const channel = remembered((text: string) => {
    const { from, to } = JSON.parse(text) as { from: number; to: number };
    return `${from} ${to}`;
  });
  const sent = (messages: readonly string[], one: string) =>
    fifo
      ? [...messages, one].sort((a, b) => (channel(a) < channel(b) ? -1 : channel(a) > channel(b) ? 1 : 0))
      : and(messages, one);

  // Equal local states are one object, and so are equal events: what a node does on an event is asked once.
  const locals = new Map<string, Local>();
  const sole = (local: Local): Local => {
    const text = JSON.stringify(local);
    const one = locals.get(text) ?? local;
    locals.set(text, one);
    return one;
  };
  const steps = system.roles.map((_, node) =>
    remembered((local: Local) => remembered((event: NodeEvent) => stepOf(node, local, event))),
  );
  function stepOf(node: number, local: Local, event: NodeEvent): Step {
    const { after, effects } = localStep(system, node, local, event);
    return {
      after: sole(after),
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

  /** Where a step of a node can lead: a state for each combination of the faces it tosses. */
  function* step(now: State, node: number, event: NodeEvent, tosses: readonly Toss[] = []): Iterable<State> {
    const done = steps[node]?.(now.locals[node] as Local)(event) as Step;
    const { after } = done;
    const messages = done.sends.reduce(sent, now.messages);
    const timers = done.timers.reduce((waiting, { timer, isSet }) => {
      const others = waiting.filter((other) => other !== timer);
      return isSet ? and(others, timer) : others;
    }, now.timers);
    const then: State = { ...now, locals: now.locals.with(node, after), messages, timers };
    const [toss, ...rest] = [...tosses, ...done.tosses];
    if (toss === undefined) yield then;
    for (let face = 0; face < (toss?.sides ?? 0); face++) {
      // A biased one may have a side that never shows.
      if ((toss?.chance === 0 && face === 1) || (toss?.chance === 1 && face === 0)) continue;
      yield* step(then, node, showing((toss as Toss).name)(face), rest);
    }
  }

  /** Where each enabled transition leads; the same state twice where two lead to it. */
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
        const stopped = timers.filter((timer) => ringing(timer).node !== node);
        yield* step({ ...used('crash'), timers: stopped }, node, CRASH);
      }
      if (!up && may('recover')) yield* step(used('recover'), node, RECOVER);
    }
    for (const timer of timers) {
      const { node, event } = ringing(timer);
      yield* step({ ...now, timers: but(timers, timer) }, node, event);
    }
    const oldest = fifo ? messages.filter((text, i) => i === firstOf(messages, text)) : new Set(messages);
    for (const text of oldest) {
      const { node, event } = delivery(text);
      const without = but(messages, text);
      // A node that is down before it started ignores what comes; one that is up has to start first.
      if (locals[node]?.started || !locals[node]?.up) {
        yield* step({ ...now, messages: without }, node, event);
      }
      if (may('lose') && !fifo) yield { ...used('lose'), messages: without };
      if (may('duplicate') && !fifo) yield { ...used('duplicate'), messages: and(messages, text) };
    }
    if (!fifo) return;
    // Any message of a channel may be lost, or have a copy right behind it; of equal neighbours it is the same which.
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
 * @param most where there are more states, it gives up: null
 * @param tidy what is left of a state before it is looked at: all, unless a reduction is written down
 * @param meet is told each state once
 * @param inside the constraint: from a state outside, nothing happens
 * @param from where it begins, if not at the beginning
 */
export function plainSearch(
  system: System,
  faults: Faults = {},
  properties: readonly Property[] = [],
  most = Infinity,
  tidy: (state: State) => State = (state) => state,
  meet: (state: State) => void = () => {},
  inside: (state: State) => boolean = () => true,
  from?: State,
): Found | null {
  const { initial, successors } = plainSteps(system, faults);
  const nameOf = stateNames();
  const seen = new Set<string>();
  const decided = new Map<Property, number>();
  let [transitions, depth, outside] = [0, 0, 0];
  let level: State[] = [];
  const find = (whole: State, distance: number, among: State[]): void => {
    const state = tidy(whole);
    const name = nameOf(state);
    if (seen.has(name)) return;
    seen.add(name);
    meet(state);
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
