import type { Reduction } from '../explore/reduction/plan-reductions.js';
import type { FaultRules } from './fault-rules.js';
import type { Channels } from './fifo-channels.js';
import { type Behaviour, CRASH, RECOVER, START } from './local-transitions.js';
import { KINDS, MOVE } from './moves.js';

/** A global state as a plain object. */
export interface GlobalState {
  readonly locals: readonly number[];
  /** How many losses, duplicates, crashes and recoveries may still happen. */
  readonly left: readonly [number, number, number, number];
  /** The content of each channel, where these are FIFO. */
  readonly channels: readonly number[];
  /** The pending events, and the number of copies of each. */
  readonly pendingEvents: ReadonlyMap<number, number>;
}

/** A transition: the move, as a number, and which of its choices. */
export interface Edge {
  readonly code: number;
  readonly choice: number;
  readonly to: GlobalState;
  /**
   * Names an event that must not be postponed for ever (weak fairness): the start of a node, a timer, the arrival of a
   * message or of the next one in a channel. Null for a fault, which need never happen.
   */
  readonly due: string | null;
}

/** A transition whose state is worked out when it is asked for: who only lists the moves needs none. */
class Transition implements Edge {
  readonly code: number;
  readonly choice: number;
  readonly due: string | null;
  readonly #reach: () => GlobalState;
  #to: GlobalState | undefined;

  constructor(code: number, choice: number, due: string | null, reach: () => GlobalState) {
    this.code = code;
    this.choice = choice;
    this.due = due;
    this.#reach = reach;
  }

  get to(): GlobalState {
    this.#to ??= this.#reach();
    return this.#to;
  }
}

const [LOSE, DUPLICATE, CRASHES, RECOVERIES] = [0, 1, 2, 3] as const;

/**
 * The transitions of a state, one by one. The hot loop does the same a thousand times faster, but keeps no transitions.
 * This is for small systems, and for questions that need them, such as liveness.
 */
export function* successors(behaviour: Behaviour, rules: FaultRules, state: GlobalState): Generator<Edge> {
  const { locals, left, pendingEvents } = state;
  const { channels } = behaviour;

  function* steps(
    node: number,
    event: number,
    code: number,
    /** Takes what happens out of the pending events, and returns all else as it is before the step. */
    before: (counts: Map<number, number>) => GlobalState,
    due: string | null,
  ): Generator<Edge> {
    const changes = behaviour.changes(node, locals[node] as number, event) ?? [];
    for (const [choice, change] of changes.entries()) {
      yield new Transition(code, choice, due, () => {
        const counts = new Map(pendingEvents);
        const from = before(counts);
        const contents = [...from.channels];
        for (const pending of change.sends) put(channels, contents, counts, pending);
        for (const timer of change.stops) counts.delete(timer);
        for (const timer of change.runs) counts.set(timer, 1);
        const locals = from.locals.with(node, change.next);
        return { locals, left: from.left, channels: contents, pendingEvents: counts };
      });
    }
  }
  const may = (budget: number): boolean => (left[budget] as number) > 0;
  const spent = (budget: number): GlobalState => ({
    ...state,
    left: left.with(budget, (left[budget] as number) - 1) as unknown as GlobalState['left'],
  });
  const count = (counts: Map<number, number>, pending: number, by: number): void => {
    const copies = (counts.get(pending) ?? 0) + by;
    if (copies > 0) counts.set(pending, copies);
    else counts.delete(pending);
  };
  const counted = (from: GlobalState, pending: number, by: number): GlobalState => {
    const counts = new Map(from.pendingEvents);
    count(counts, pending, by);
    return { ...from, pendingEvents: counts };
  };
  const move = (kind: keyof typeof MOVE, number: number): number => MOVE[kind] + KINDS * number;
  const fault = (kind: keyof typeof MOVE, number: number, choice: number, reach: () => GlobalState): Edge =>
    new Transition(move(kind, number), choice, null, reach);

  for (const node of locals.keys()) {
    yield* steps(node, START, move('start', node), () => state, `start ${node}`);
  }
  for (const pending of pendingEvents.keys()) {
    const { node, event } = behaviour.pendingEvents[pending] as (typeof behaviour.pendingEvents)[number];
    const without = (counts: Map<number, number>) => {
      count(counts, pending, -1);
      return state;
    };
    yield* steps(node, pending, move('happen', pending), without, `${event.event} ${pending}`);
    if (event.event === 'timer') continue;
    if (may(LOSE)) yield fault('lose', pending, 0, () => counted(spent(LOSE), pending, -1));
    if (may(DUPLICATE)) yield fault('duplicate', pending, 0, () => counted(spent(DUPLICATE), pending, 1));
  }
  for (const [channel, content] of state.channels.entries()) {
    if (!channels || !content) continue;
    const pending = channels.head(channel, content);
    const holds = (from: GlobalState, held: number): GlobalState => ({
      ...from,
      channels: from.channels.with(channel, held),
    });
    const rest = () => holds(state, channels.rest(channel, content));
    const node = channels.receivers[channel] as number;
    yield* steps(node, pending, move('happen', pending), rest, `channel ${channel}`);
    for (const { pending: lost, place, left } of may(LOSE) ? channels.losses(channel, content) : []) {
      yield fault('lose', lost, place, () => holds(spent(LOSE), left));
    }
    for (const { pending: doubled, place, left } of may(DUPLICATE)
      ? channels.doubles(channel, content)
      : []) {
      yield fault('duplicate', doubled, place, () => holds(spent(DUPLICATE), left));
    }
  }
  for (const [node, messages] of rules.byzantine) {
    for (const other of locals.keys()) {
      for (const message of other === node ? [] : messages) {
        const pending = behaviour.pending({ node: other, event: { event: 'message', from: node, message } });
        if (!pendingEvents.has(pending)) yield fault('lie', pending, 0, () => counted(state, pending, 1));
      }
    }
  }
  for (const node of rules.crashing) {
    if (may(CRASHES)) {
      const stopped = (counts: Map<number, number>) => {
        for (const timer of behaviour.timers[node] ?? []) counts.delete(timer);
        return spent(CRASHES);
      };
      yield* steps(node, CRASH, move('crash', node), stopped, null);
    }
    if (may(RECOVERIES)) yield* steps(node, RECOVER, move('recover', node), () => spent(RECOVERIES), null);
  }
}

/** Puts a message on its way: into its channel, where these are FIFO, or among the others. */
function put(
  channels: Channels | undefined,
  contents: number[],
  counts: Map<number, number>,
  message: number,
): void {
  if (channels) {
    const channel = channels.of(message);
    contents[channel] = channels.with(channel, contents[channel] ?? 0, message);
  } else counts.set(message, (counts.get(message) ?? 0) + 1);
}

/** The state that a search begins in. */
export function initialState(behaviour: Behaviour, { from, ...rules }: FaultRules): GlobalState {
  const counts = new Map<number, number>();
  const contents: number[] = [];
  for (const { from: sender, to, message } of from?.messages ?? []) {
    const pending = behaviour.pending({ node: to, event: { event: 'message', from: sender, message } });
    put(behaviour.channels, contents, counts, pending);
  }
  for (const { node, name } of from?.timers ?? []) {
    counts.set(behaviour.pending({ node, event: { event: 'timer', name } }), 1);
  }
  return {
    locals: from?.locals.map((local, node) => behaviour.local(node, local)) ?? behaviour.beginning,
    left: [rules.lose, rules.duplicate, rules.crash, rules.recover],
    channels: contents,
    pendingEvents: counts,
  };
}

/** A state without the pending events that are dead in it. */
export function dropDeadEvents(
  { pendingEvents }: Behaviour,
  state: GlobalState,
  isDead: Reduction['isDead'],
): GlobalState {
  if (isDead === undefined) return state;
  const alive = [...state.pendingEvents].filter(([pending]) => {
    const { node } = pendingEvents[pending] as (typeof pendingEvents)[number];
    return !isDead(node, state.locals[node] as number, pending);
  });
  return { ...state, pendingEvents: new Map(alive) };
}

/** A text that is the same for equal states, and only for these. */
export function stateKey({ locals, left, channels, pendingEvents }: GlobalState): string {
  let key = `${locals.join()};${left.join()};`;
  // A channel that was never used equals an empty one.
  for (const [channel, content] of channels.entries()) if (content) key += `${channel},${content},`;
  key += ';';
  for (const pending of [...pendingEvents.keys()].sort((a, b) => a - b))
    key += `${pending},${pendingEvents.get(pending)},`;
  return key;
}
