import { minimize } from '../../engines/explore/minimize.js';
import { fuzz } from '../../engines/fuzz/fuzz.js';
import { always, decisionsIn } from '../../engines/properties/properties.js';
import { run as simulate } from '../../engines/simulate/run.js';
import type { ExploreFaults } from '../../engines/state-space/fault-rules.js';
import { initialLocals } from '../../engines/state-space/initial-local-states.js';
import type { Move } from '../../engines/state-space/moves.js';
import { replay } from '../../engines/state-space/replay.js';
import { isPossibleFace, type NodeEvent } from '../../model/event.js';
import type { AnyRole } from '../../model/role.js';
import { type Local, type LocalStep, localStep } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import {
  addLateClient,
  agreement,
  buildSystem,
  LATE_VALUE,
  listMajorities,
  listSafetyProperties,
  NO_DECISION,
  nameTimer,
  quorum,
  removeTimers,
  type Scenario,
} from './consensus-system.js';

/** A breadth-first search of up to `states` states, or random runs of `steps` steps in all. */
export type SafetySearch = Scenario & { readonly faults: ExploreFaults } & (
    | { readonly states: number; readonly timeouts?: true }
    | { readonly steps: number }
  );

/** The length of a run that tests whether an answer can decide. */
const PROBE_EVENTS = 300;
/** The random steps that replace a breadth-first search that ends before any decision. */
const FALLBACK_STEPS = 10_000;

/** Removes as many timers as possible, such that each client's request alone still leads to a decision. */
function limitTimers(answer: AnyRole, { nodes, clients }: Scenario): { role: AnyRole; note: string } {
  const candidates = [
    { role: removeTimers(answer, 'timers'), note: ' Your timers were left out.' },
    { role: removeTimers(answer, 'timeouts'), note: ' Timers that you set while sending were left out.' },
  ];
  const canDecide = (role: AnyRole): boolean =>
    Object.entries(clients).every(([node, { values }]) => {
      const alone = buildSystem(role, { nodes, clients: { [node]: { values: values.slice(0, 1) } } });
      return decisionsIn(simulate(alone, { limits: { events: PROBE_EVENTS } }).end).length > 0;
    });
  const hasTimers = Object.keys(answer.timer ?? {}).length > 0;
  return candidates.find(({ role }) => hasTimers && canDecide(role)) ?? { role: answer, note: '' };
}

/**
 * Checks agreement and validity, also for a request that would arrive after the end of each run. Passes only if a node
 * decided in some run.
 */
export function checkSafety(answer: AnyRole, search: SafetySearch): Finding {
  const extended = buildSystem(addLateClient(answer), search);
  const late = new LateRequest(extended);
  const isFinal = always('agreement with a late request', (at) => late.findDisagreement(at) === null);
  const options = { properties: [...listSafetyProperties(search), isFinal], faults: search.faults };
  const isRandom = 'steps' in search;
  const { role, note } =
    isRandom || search.timeouts ? { role: answer, note: '' } : limitTimers(answer, search);
  const finding = verify(
    buildSystem(role, search),
    isRandom
      ? { ...options, engine: fuzz, failFast: true, limits: { steps: search.steps } }
      : { ...options, allowIncomplete: true, limits: { states: search.states } },
  );
  if (finding.verdict === 'right') {
    if (!late.sawDecision)
      return isRandom ? NO_DECISION : checkSafety(answer, { ...search, steps: FALLBACK_STEPS });
    const caveat = late.hasDecided ? '' : ' No late request led to a decision.';
    return { ...finding, message: finding.message + note + caveat };
  }
  const { witness, run } = finding;
  if (!witness || !run || finding.property !== isFinal.name) return finding;

  // A start without effects is not a move, but in the extended system every start sets a timer.
  const starts = initialLocals(witness.system).flatMap(({ started }, node): Move[] =>
    started ? [{ move: 'start', node }] : [],
  );
  const whole = replay(extended, [...starts, ...witness.moves, ...(late.findDisagreement(run.end) ?? [])]);
  const shrunk = minimize(extended, whole, agreement);
  return {
    verdict: 'wrong',
    message: "The run below violates 'agreement'.",
    property: agreement.name,
    run: shrunk.run,
    witness: { system: extended, faults: witness.faults, property: agreement, moves: shrunk.moves },
  };
}

/** Checks that nobody decides while only nodes 0 and 1 of four are up, or only node 0 of three. */
export function checkQuorum(answer: AnyRole): Finding {
  const search = (nodes: number, down: readonly number[]): Finding =>
    verify(buildSystem(answer, { nodes, clients: { 0: { values: ['x'] } } }), {
      properties: [quorum],
      faults: { crash: down.length },
      from: down.map((node) => ({ move: 'crash', node })),
      allowIncomplete: true,
      limits: { states: 500 },
    });
  const alone = search(3, [1, 2]);
  return alone.verdict === 'right' ? search(4, [2, 3]) : alone;
}

type Pending = Extract<Move, { move: 'deliver' | 'timer' }>;

interface Continuation {
  readonly moves: readonly Move[];
  readonly decisions: readonly Value[];
}

/** A continuation ends after this many moves, or this many timeouts besides the client's. */
const MAX_MOVES = 40;
const MAX_TIMEOUTS = 2;

/**
 * Tests whether a decided value is really chosen, without interpreting any state: it cuts off a majority, sends it a new
 * request, and sees what it decides. A search then need only reach the step that does the damage, not the whole ballot that
 * exposes it, which is often beyond any affordable budget.
 */
class LateRequest {
  /** Whether it has been given a state with a decision. */
  sawDecision = false;
  private readonly system: System;
  private readonly majorities: readonly (readonly number[])[];
  private readonly ids = new Map<string, number>();
  private readonly idsByObject = new WeakMap<object, number>();
  private readonly steps = new Map<string, LocalStep>();
  private readonly continuations = new Map<string, Continuation>();

  /** @param system has a client for {@link LATE_VALUE} at every node */
  constructor(system: System) {
    const { nodes, roles } = system;
    this.system = system;
    this.majorities = roles.flatMap((_, node) => listMajorities(node, nodes));
  }

  /** Whether any late request has led to a decision. */
  get hasDecided(): boolean {
    return [...this.continuations.values()].some(({ decisions }) => decisions.length > 0);
  }

  /** Returns moves that lead from a state with a decision to a different decision, or null if it finds none. */
  findDisagreement({ nodes }: End): readonly Move[] | null {
    const decided = nodes.find((node) => node.decided !== undefined)?.decided;
    if (decided === undefined) return null;
    this.sawDecision = true;
    const states = nodes.map(({ state, crashed }) => (crashed ? null : (state as Value)));
    const ids = states.map((state) => this.identify(state));
    for (const majority of this.majorities) {
      if (majority.some((node) => states[node] === null)) continue;
      const key = `${majority} ${majority.map((node) => ids[node])}`;
      const found = this.continuations.get(key) ?? this.continueSafely(states, majority);
      this.continuations.set(key, found);
      if (found.decisions.some((value) => value !== decided)) return found.moves;
    }
    return null;
  }

  /** A handler's error is left to the search itself, which reports it with the moves that lead there. */
  private continueSafely(states: readonly Value[], majority: readonly number[]): Continuation {
    try {
      return runMuted(() => this.continue([...states], majority));
    } catch (error) {
      if (error instanceof ProtocolError) return { moves: [], decisions: [] };
      throw error;
    }
  }

  /** Delivers the majority's new messages in order, and fires a new timer only when there are none. */
  private continue(states: Value[], majority: readonly number[]): Continuation {
    const moves: Move[] = [];
    const decisions: Value[] = [];
    const messages: Pending[] = [];
    const timers = new Map<string, Pending>();
    const handle = (node: number, first: NodeEvent): number[] => {
      const faces: number[] = [];
      const events = [first];
      for (const event of events) {
        const { after, effects } = this.takeStep(node, states[node] as Value, event);
        states[node] = after.state;
        decisions.push(...after.decisions);
        for (const effect of effects) {
          if (effect.action === 'send' && majority.includes(effect.to))
            messages.push({ move: 'deliver', from: node, to: effect.to, message: effect.message });
          else if (effect.action === 'setTimer')
            timers.set(`${node} ${effect.name}`, { move: 'timer', node, name: effect.name });
          else if (effect.action === 'cancelTimer') timers.delete(`${node} ${effect.name}`);
          else if (effect.action === 'toss') {
            if (faces.length > MAX_MOVES) throw new ProtocolError(node, effect.name, 'keeps tossing');
            faces.push(isPossibleFace(effect, 0) ? 0 : 1);
            events.push({ event: 'toss', name: effect.name, face: faces.at(-1) as number });
          }
        }
      }
      return faces;
    };
    let next: Pending | undefined = {
      move: 'timer',
      node: majority[0] as number,
      name: nameTimer(LATE_VALUE),
    };
    for (let timeouts = 0; next !== undefined && moves.length < MAX_MOVES && decisions.length === 0; ) {
      if (next.move === 'timer') timers.delete(`${next.node} ${next.name}`);
      const faces =
        next.move === 'timer'
          ? handle(next.node, { event: 'timer', name: next.name })
          : handle(next.to, { event: 'message', from: next.from, message: next.message });
      moves.push({ ...next, faces });
      next = messages.shift() ?? (timeouts++ < MAX_TIMEOUTS ? [...timers.values()][0] : undefined);
    }
    return { moves, decisions };
  }

  private takeStep(node: number, state: Value, event: NodeEvent): LocalStep {
    const key = `${node} ${this.identify(state)} ${JSON.stringify(event)}`;
    const before: Local = { state, decisions: [], up: true, started: true };
    const step = this.steps.get(key) ?? localStep(this.system, node, before, event);
    this.steps.set(key, step);
    return step;
  }

  private identify(state: Value): number {
    const isObject = typeof state === 'object' && state !== null;
    const known = isObject ? this.idsByObject.get(state) : undefined;
    if (known !== undefined) return known;
    const text = JSON.stringify(state);
    const id = this.ids.get(text) ?? this.ids.size;
    this.ids.set(text, id);
    if (isObject) this.idsByObject.set(state, id);
    return id;
  }
}
