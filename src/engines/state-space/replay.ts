import { type Effect, isPossibleFace, type NodeEvent, type Toss } from '../../model/event.js';
import { type Local, localStep, withPrintOnce } from '../../model/local-step.js';
import { checkSystem, type End, type System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/value.js';
import { checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { buildEnd, evaluateOutcomes } from '../end-state.js';
import { describeRunSystem, toRunEvent } from '../run-record.js';
import type { Run, RunEvent, RunMessage } from '../simulate/run.js';
import { checkMoves, rejectMove } from './check-moves.js';
import type { Position } from './fault-rules.js';
import { type ExploreFaults, resolveFaults, silenceByzantineNodes } from './fault-rules.js';
import { initialLocals } from './initial-locals.js';
import type { Move } from './moves.js';

type Writable<T> = { -readonly [key in keyof T]: T[key] };
type Message = Writable<RunMessage>;

/**
 * Runs a system once along a list of moves, such as those of a counterexample. Times are 0, 1, 2, …, one for each move.
 * A node whose start has no effects has started before the first move.
 *
 * @param moves what happens, in order: plain data
 * @param options the faults that `explore` was given, if some of them are Byzantine nodes: those follow no protocol
 *   here either. All other faults are moves.
 * @throws ArgumentError for a move that is not possible in its state; the error names it
 * @throws ProtocolError where a handler breaks a rule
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
  checkSystem('replay', system);
  const checked = checkMoves(moves, system, 'replay');
  checkOptionNames('replay', options, ['faults']);
  const lying = withPrintOnce(silenceByzantineNodes(system, resolveFaults(options.faults ?? {}, system)));
  const replayed = new Replay(lying, initialLocals(lying));
  for (const [time, move] of checked.entries()) replayed.make(move, time);
  return replayed.run() as Run<Outcome>;
}

/** A run that is made move by move. */
export class Replay {
  private readonly system: System;
  private readonly locals: Local[];
  private readonly events: RunEvent[] = [];
  private readonly messages: Message[] = [];
  /** The same messages in the order of their channels: a copy that the network made comes right behind its message. */
  private readonly inOrder: Message[] = [];
  /** Timers that run, as `node name`. */
  private readonly timers = new Set<string>();
  private time = 0;
  private readonly lenient: boolean;

  /**
   * @param beginning the first local states, see `beginningOf`
   * @param lenient whether a toss without a given face shows the first possible one, and superfluous faces are ignored
   */
  constructor(system: System, beginning: readonly Local[], lenient?: 'lenient') {
    this.system = system;
    this.lenient = lenient !== undefined;
    this.locals = [...beginning];
  }

  /** Makes a move if it is possible, and returns it with the faces that were shown; else returns null. */
  attempt(move: Move, time: number): Move | null {
    try {
      this.make(move, time);
    } catch (error) {
      if (error instanceof ArgumentError) return null;
      throw error;
    }
    const { faces: _, ...plain } = move as Move & { faces?: readonly number[] };
    return this.shown.length > 0 ? ({ ...plain, faces: [...this.shown] } as Move) : (plain as Move);
  }

  /** The states of the nodes. */
  end(): End {
    return buildEnd(this.system, this.locals);
  }

  position(): Position {
    const { locals, inOrder, timers } = this;
    const running = [...timers].map((timer) => {
      const space = timer.indexOf(' ');
      return { node: Number(timer.slice(0, space)), name: timer.slice(space + 1) };
    });
    return { locals: [...locals], messages: inOrder.filter((one) => !isOver(one)), timers: running };
  }

  /**
   * Makes a move.
   *
   * @throws ArgumentError where it is not possible
   */
  make(move: Move, time: number): void {
    this.time = time;
    this.shown.length = 0;
    const faces = 'faces' in move && move.faces !== undefined ? [...move.faces] : [];
    switch (move.move) {
      case 'start':
        if (this.local(move).started) this.refuse(move, `node ${move.node} has started`);
        this.step(move, move.node, { event: 'start' }, faces);
        break;
      case 'crash':
        if (!this.local(move).up) this.refuse(move, `node ${move.node} is down`);
        for (const timer of this.timers) if (timer.startsWith(`${move.node} `)) this.timers.delete(timer);
        this.step(move, move.node, { event: 'crash' }, faces);
        break;
      case 'recover':
        if (this.local(move).up) this.refuse(move, `node ${move.node} is up`);
        this.step(move, move.node, { event: 'recover' }, faces);
        break;
      case 'timer':
        if (!this.timers.delete(timerKey(move.node, move.name))) this.refuse(move, 'that timer does not run');
        this.step(move, move.node, { event: 'timer', name: move.name }, faces);
        break;
      case 'deliver': {
        const arriving = this.underWay(move);
        const { from, to, message } = arriving;
        const { up, started } = this.local({ node: to });
        if (up && !started) this.refuse(move, `node ${to} has not started`);
        arriving.arrived = time;
        if (up) arriving.receivedBy = this.events.length;
        this.step(move, to, { event: 'message', from, message }, faces, arriving.number);
        break;
      }
      case 'lose': {
        const lost = this.underWay(move);
        lost.lost = true;
        lost.lostAt = time;
        break;
      }
      case 'duplicate': {
        const doubled = this.underWay(move);
        const { from, to, message, sent, sentBy } = doubled;
        this.send(from, to, message, sent, sentBy, { duplicatedAt: time }, doubled);
        break;
      }
      case 'lie':
        if (!(move.from in this.system.faults.byzantine)) {
          this.refuse(
            move,
            `node ${move.from} follows the protocol (of Byzantine nodes of explore, replay is told by its option faults)`,
          );
        }
        this.send(move.from, move.to, move.message, time, null);
    }
    if (!this.lenient && faces.length > 0) this.refuse(move, 'its faces are of more tosses than there are');
  }

  run(): Run {
    const { system, locals, events, messages, timers } = this;
    const end = buildEnd(system, locals);
    return {
      ...describeRunSystem(system),
      seed: 'explore',
      point: 0,
      trial: 0,
      events,
      messages,
      end,
      outcomes: evaluateOutcomes(system, end),
      finished:
        timers.size === 0 && messages.every(isOver) && locals.every(({ started, up }) => started || !up),
    };
  }

  private step(move: Move, node: number, event: NodeEvent, faces: number[], number?: number): void {
    const before = this.locals[node] as Local;
    const step = localStep(this.system, node, before, event);
    // A node that is down sees no events.
    if (before.up || event.event === 'recover') {
      for (const [i, call] of step.calls.entries()) {
        const index = this.events.length;
        this.events.push(toRunEvent(call, index, this.time, node, i === 0 ? number : undefined));
        for (const effect of call.effects) this.put(node, index, effect);
      }
    }
    this.locals[node] = step.after;
    const tosses = step.effects.filter((effect) => effect.action === 'toss');
    this.waiting.push(...tosses);
    for (let toss = this.waiting.shift(); toss !== undefined; toss = this.waiting.shift()) {
      const told = faces.shift();
      const isTold = told !== undefined && isPossibleFace(toss, told);
      if (!isTold && !this.lenient) {
        const never = toss.chance === 0 || toss.chance === 1 ? `; its chance of 1 is ${toss.chance}` : '';
        this.refuse(
          move,
          `faces must say what the toss ${toss.name} shows, from 0 to ${toss.sides - 1}${never}`,
        );
      }
      const face = isTold ? told : isPossibleFace(toss, 0) ? 0 : 1;
      this.shown.push(face);
      this.step(move, node, { event: 'toss', name: toss.name, face }, faces);
    }
  }

  /** The faces that the tosses of the last move have shown. */
  private readonly shown: number[] = [];
  /** Tosses that still have to be made. */
  private readonly waiting: Toss[] = [];

  private put(node: number, index: number, effect: Effect): void {
    if (effect.action === 'send' && effect.to !== node) {
      this.send(node, effect.to, effect.message, this.time, index);
    } else if (effect.action === 'setTimer') this.timers.add(timerKey(node, effect.name));
    else if (effect.action === 'cancelTimer') this.timers.delete(timerKey(node, effect.name));
  }

  private send(
    from: number,
    to: number,
    message: Value,
    sent: number,
    sentBy: number | null,
    more: { readonly duplicatedAt?: number } = {},
    behind: Message | undefined = this.inOrder.at(-1),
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
    this.inOrder.splice(behind === undefined ? 0 : this.inOrder.lastIndexOf(behind) + 1, 0, one);
  }

  /**
   * The oldest copy of that message in flight. With FIFO channels it is the one at the place that the move names; the
   * first one, for an arrival.
   */
  private underWay(move: Extract<Move, { from: number }>): Message {
    if (this.system.network.fifo) return this.inChannel(move);
    const text = canonicalJson(move.message, 'the message of a move');
    const found = this.messages.find(
      (one) =>
        one.from === move.from &&
        one.to === move.to &&
        !isOver(one) &&
        canonicalJson(one.message, 'a message') === text,
    );
    return found ?? this.refuse(move, 'no such message is under way');
  }

  private inChannel(move: Extract<Move, { from: number }>): Message {
    const held = this.inOrder.filter(
      ({ from, to, ...one }) => from === move.from && to === move.to && !isOver(one),
    );
    const place = ('place' in move ? move.place : undefined) ?? 0;
    const found = held[place];
    const text = canonicalJson(move.message, 'the message of a move');
    if (found && canonicalJson(found.message, 'a message') === text) return found;
    return this.refuse(move, `that is not what is at place ${place} of its channel`);
  }

  private local({ node }: { readonly node: number }): Local {
    return this.locals[node] as Local;
  }

  private refuse(move: Move, why: string): never {
    return rejectMove(this.time, move, why);
  }
}

const isOver = ({ lost, arrived }: Pick<RunMessage, 'lost' | 'arrived'>): boolean => lost || arrived !== null;
const timerKey = (node: number, name: string): string => `${node} ${name}`;
