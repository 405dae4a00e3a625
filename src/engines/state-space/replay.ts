/*
 * Turns a list of moves (`moves.ts`) into a `Run` that diagrams can show, and rejects a move that is impossible. The
 * games are built on it, and the searches confirm their counterexamples with it. It takes each step with `localStep`
 * and uses none of their caches, so a mistake in those cannot produce an impossible run.
 */

import { type Effect, isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { type Local, type LocalStep, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { End, System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/values/value.js';
import { checkOptionNames } from '../../util/arguments/argument-checks.js';
import { ArgumentError, ProtocolError } from '../../util/arguments/errors.js';
import { echoHandlers } from '../../util/side-effects/mute-console.js';
import { buildEnd, evaluateOutcomes } from '../properties/end-state.js';
import { attachRun, listFailedEvents } from '../results/failed-run.js';
import { runSystems } from '../results/result-provenance.js';
import type { Run, RunEvent, RunMessage } from '../results/run-record.js';
import { describeRunSystem, toRunEvent, type Writable } from '../results/run-record.js';
import { admitSystem } from './admit-system.js';
import { applyFaults, type ExploreFaults, type Position, resolveFaults } from './fault-rules.js';
import { initialLocals } from './initial-local-states.js';
import { checkMoves, type Move, rejectMove } from './moves.js';

type Message = Writable<RunMessage>;

/**
 * Runs a system along a list of moves, such as a counterexample. The moves happen at times 0, 1, 2, … A node whose
 * start has no effects counts as started before the first move. Handlers print at every event, as in `run`.
 *
 * @param moves the moves, in order
 * @param options `faults`, as given to `explore`. It is needed only to declare Byzantine nodes, since all other
 *   faults are moves.
 * @throws ArgumentError if a move is impossible in its state; the error names it
 * @throws ProtocolError if a handler breaks a rule
 * @example
 * const both = always('not both attack', ({ nodes }) => nodes.filter(({ decided }) => decided === 'attack').length < 2);
 * const system = twoGenerals({ messages: 2 });
 * const [{ moves }] = explore(system, { properties: [both] }).properties;
 * replay(system, moves ?? []).outcomes.both   // true
 *
 * const faults = { byzantine: { 0: [{ type: 'Propose', number: 1 }] } };
 * const [lied] = explore(system, { properties: [decides('attack')], faults }).properties;
 * replay(system, lied.moves ?? [], { faults }).byzantine   // [0]
 */
export function replay<Outcome extends string>(
  system: System<Outcome>,
  moves: readonly Move[],
  options: { readonly faults?: ExploreFaults } = {},
): Run<Outcome> {
  admitSystem('explore', system, 'replay()', options?.faults?.inputs);
  const checked = checkMoves(moves, system, 'replay()');
  checkOptionNames('replay()', options, ['faults']);
  const silenced = applyFaults(system, resolveFaults(options.faults ?? {}, system));
  const beginning = initialLocals(silenced);
  const replayed = new Replay(silenced, beginning);
  echoHandlers(() => {
    // These starts are not moves, so they are repeated for their output.
    for (const [node, { started }] of beginning.entries())
      if (started) localStep(silenced, node, UNSTARTED, { event: 'start' });
    for (const [time, move] of checked.entries()) replayed.make(move, time);
  });
  return replayed.run() as Run<Outcome>;
}

/** Builds a run move by move. */
export class Replay {
  private readonly system: System;
  private readonly locals: Local[];
  private readonly events: RunEvent[] = [];
  private readonly messages: Message[] = [];
  /** The same messages in channel order, where a duplicate directly follows its original. */
  private readonly inOrder: Message[] = [];
  /** By `linkKey`, the messages that may still be in flight, so that a move of a long run need not search them all. */
  private readonly links = new Map<string, Message[]>();
  /** Running timers, by `timerKey`. */
  private readonly timers = new Map<string, Position['timers'][number]>();
  /** The toss outcomes of the last move. */
  private readonly lastFaces: number[] = [];
  private readonly pendingTosses: Toss[] = [];
  private time = 0;
  private readonly lenient: boolean;

  /**
   * @param beginning the result of `initialLocals`
   * @param lenient whether to default missing toss outcomes to the first possible face, and to ignore extra ones
   */
  constructor(system: System, beginning: readonly Local[], lenient?: 'lenient') {
    this.system = system;
    this.lenient = lenient !== undefined;
    this.locals = [...beginning];
  }

  /** Makes a move and returns it with the actual toss outcomes, or returns null if it is impossible. */
  attempt(move: Move, time: number): Move | null {
    try {
      this.make(move, time);
    } catch (error) {
      if (error instanceof ArgumentError) return null;
      throw error;
    }
    const { faces: _, ...plain } = move as Move & { faces?: readonly number[] };
    return this.lastFaces.length > 0 ? ({ ...plain, faces: [...this.lastFaces] } as Move) : (plain as Move);
  }

  isUp(node: number): boolean {
    return this.local({ node }).up;
  }

  end(): End {
    return buildEnd(this.system, this.locals);
  }

  position(): Position {
    const { locals, inOrder, timers } = this;
    return {
      locals: [...locals],
      messages: inOrder.filter((one) => !isSettled(one)),
      timers: [...timers.values()],
    };
  }

  /** @throws ArgumentError if the move is impossible */
  make(move: Move, time: number): void {
    this.time = time;
    this.lastFaces.length = 0;
    const faces = 'faces' in move && move.faces !== undefined ? [...move.faces] : [];
    switch (move.move) {
      case 'start':
        if (this.local(move).started) this.reject(move, `node ${move.node} has already started`);
        this.step(move, move.node, { event: 'start' }, faces);
        break;
      case 'crash':
        if (!this.local(move).up) this.reject(move, `node ${move.node} has already crashed`);
        for (const [key, { node }] of this.timers) if (node === move.node) this.timers.delete(key);
        this.step(move, move.node, { event: 'crash' }, faces);
        break;
      case 'recover':
        if (this.local(move).up) this.reject(move, `node ${move.node} has not crashed`);
        this.step(move, move.node, { event: 'recover' }, faces);
        break;
      case 'timer':
        if (!this.timers.delete(timerKey(move.node, move.name)))
          this.reject(move, 'that timer is not running');
        this.step(move, move.node, { event: 'timer', name: move.name }, faces);
        break;
      case 'deliver': {
        const arriving = this.findInFlight(move);
        const { from, to, message } = arriving;
        const { up, started } = this.local({ node: to });
        if (up && !started) this.reject(move, `node ${to} has not started`);
        arriving.arrived = time;
        if (up) arriving.receivedBy = this.events.length;
        this.step(move, to, { event: 'message', from, message }, faces, arriving.number);
        break;
      }
      case 'lose': {
        const lost = this.findInFlight(move);
        lost.lost = true;
        lost.lostAt = time;
        if (move.unsent) lost.unsent = true;
        break;
      }
      case 'duplicate': {
        const doubled = this.findInFlight(move);
        const { from, to, message, sent, sentBy } = doubled;
        this.send(from, to, message, sent, sentBy, { duplicatedAt: time }, doubled);
        break;
      }
      case 'lie':
        if (!(move.from in this.system.faults.byzantine)) {
          this.reject(
            move,
            `node ${move.from} is not Byzantine. Pass replay() the same \`faults\` option that explore was given`,
          );
        }
        this.send(move.from, move.to, move.message, time, null);
    }
    if (!this.lenient && faces.length > 0)
      this.reject(move, '`faces` has more entries than the step has tosses');
  }

  run(): Run {
    const run = this.describePartialRun();
    return { ...run, outcomes: evaluateOutcomes(this.system, run.end) };
  }

  /** Returns the run without outcomes, which may not be defined where a handler or a predicate has failed. */
  describePartialRun(): Run {
    const { system, locals, events, messages, timers } = this;
    const end = buildEnd(system, locals);
    runSystems.set(events, system);
    return {
      ...describeRunSystem(system),
      seed: 'explore',
      point: 0,
      trial: 0,
      events,
      messages,
      end,
      outcomes: {},
      finished:
        timers.size === 0 && messages.every(isSettled) && locals.every(({ started, up }) => started || !up),
    };
  }

  private step(move: Move, node: number, event: NodeEvent, faces: number[], number?: number): void {
    const before = this.locals[node] as Local;
    const step = this.takeStep(node, event, number);
    // A node that is down sees no events.
    if (before.up || event.event === 'recover') {
      for (const [i, call] of step.calls.entries()) {
        const index = this.events.length;
        this.events.push(toRunEvent(call, index, this.time, node, i === 0 ? number : undefined));
        for (const effect of call.effects) this.applyEffect(node, index, effect);
      }
    }
    this.locals[node] = step.after;
    const tosses = step.effects.filter((effect) => effect.action === 'toss');
    this.pendingTosses.push(...tosses);
    for (let toss = this.pendingTosses.shift(); toss !== undefined; toss = this.pendingTosses.shift()) {
      const given = faces.shift();
      const isGiven = given !== undefined && isPossibleFace(toss, given);
      if (!isGiven && !this.lenient) {
        const never =
          toss.chance === 0 || toss.chance === 1 ? ` (this toss always shows ${toss.chance})` : '';
        this.reject(
          move,
          `\`faces\` must give the outcome of the toss '${toss.name}', from 0 to ${toss.sides - 1}${never}`,
        );
      }
      const face = isGiven ? given : isPossibleFace(toss, 0) ? 0 : 1;
      this.lastFaces.push(face);
      this.step(move, node, { event: 'toss', name: toss.name, face }, faces);
    }
  }

  /** @throws ProtocolError with the run up to the handler that fails */
  private takeStep(node: number, event: NodeEvent, number: number | undefined): LocalStep {
    try {
      return localStep(this.system, node, this.locals[node] as Local, event);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const failed = listFailedEvents(error, this.events.length, this.time, node, number);
      const run = this.describePartialRun();
      throw attachRun(error, { ...run, events: [...run.events, ...failed], finished: false });
    }
  }

  private applyEffect(node: number, index: number, effect: Effect): void {
    if (effect.action === 'send' && effect.to !== node) {
      this.send(node, effect.to, effect.message, this.time, index);
    } else if (effect.action === 'setTimer')
      this.timers.set(timerKey(node, effect.name), { node, name: effect.name });
    else if (effect.action === 'cancelTimer') this.timers.delete(timerKey(node, effect.name));
  }

  private send(
    from: number,
    to: number,
    message: Value,
    sent: number,
    sentBy: number | null,
    more: { readonly duplicatedAt?: number } = {},
    after: Message | undefined = this.inOrder.at(-1),
  ): void {
    const one: Message = {
      number: this.messages.length + 1,
      from,
      to,
      message,
      sent,
      sentBy,
      lost: false,
      arrived: null,
      receivedBy: null,
      ...more,
    };
    this.messages.push(one);
    this.inOrder.splice(after === undefined ? 0 : this.inOrder.lastIndexOf(after) + 1, 0, one);
    const link = this.links.get(linkKey(one)) ?? [];
    const followsOriginal = this.system.network.fifo && more.duplicatedAt !== undefined;
    link.splice(followsOriginal ? link.indexOf(after as Message) + 1 : link.length, 0, one);
    this.links.set(linkKey(one), link);
  }

  /**
   * Finds the oldest copy of the move's message in flight. With FIFO channels, it must be at the move's `place`
   * (default: the head).
   */
  private findInFlight(move: Extract<Move, { from: number }>): Message {
    const text = canonicalJson(move.message, 'the message of a move');
    const matches = ({ message }: Message) => canonicalJson(message, 'a message') === text;
    const inFlight = this.links.get(linkKey(move))?.filter((one) => !isSettled(one)) ?? [];
    this.links.set(linkKey(move), inFlight);
    if (!this.system.network.fifo) {
      const oldest = inFlight.find(matches);
      return oldest ?? this.reject(move, 'no such message is in flight');
    }
    const place = ('place' in move ? move.place : undefined) ?? 0;
    const found = inFlight[place];
    if (found && matches(found)) return found;
    return this.reject(move, `this message is not at position ${place} of its FIFO channel`);
  }

  private local({ node }: { readonly node: number }): Local {
    return this.locals[node] as Local;
  }

  private reject(move: Move, why: string): never {
    return rejectMove(this.time, move, why);
  }
}

const isSettled = ({ lost, arrived }: RunMessage): boolean => lost || arrived !== null;
const linkKey = ({ from, to }: Pick<RunMessage, 'from' | 'to'>): string => `${from} ${to}`;
const timerKey = (node: number, name: string): string => `${node} ${name}`;
