/*
 * The first phase of an untimed run of `fuzz` (see `runner.ts`). It follows a random schedule, and injects faults
 * within the *budget*, which is the user's option `faults`, such as `{ lose: 2, crash: 1 }`. The run's plan
 * (`swarm.ts`) gives the rate of each fault and the way of scheduling.
 *
 * Every move is one that `explore` could make. The delays here only put the events in order, and a partition only loses
 * messages or holds them back.
 */

import type { Toss } from '../../model/event.js';
import type { Value } from '../../model/values/value.js';
import type { Problem } from '../question/problem.js';
import type { Random } from '../random/random.js';
import { type Driver, Execution, type Pending } from '../state-space/execution.js';
import { keepsReserve, needsUnsentMessages } from '../state-space/fault-rules.js';
import type { EventKind, TransitionCache } from '../state-space/transition-cache.js';
import type { Agenda, Entry } from './agenda.js';
import { drawPlan, type Plan } from './swarm.js';

/** When nothing is pending, this many more faults are tried before the run ends. */
const IDLE_FAULTS = 4;

export class FaultyPhase implements Driver {
  readonly execution: Execution;
  readonly plan: Plan;
  private readonly problem: Problem;
  private readonly random: Random;
  private readonly scheduler: Scheduler;
  private readonly left: { lose: number; duplicate: number; crash: number; recover: number };
  private readonly cutsBroadcasts: boolean;
  /** The side of each node while there is a partition, and the messages that it holds back. */
  private sides: boolean[] | null = null;
  private held: Pending[] = [];
  /** The crashed nodes, each with the step at which it restarts. */
  private readonly down: { readonly node: number; readonly until: number }[] = [];
  private readonly everCrashed = new Set<number>();
  /** The message that a consistent liar uses, by sender, receiver and type. */
  private readonly stories = new Map<string, Value>();
  private lastNode = 0;
  private idleFaults = 0;

  constructor(problem: Problem, cache: TransitionCache, random: Random, agenda: Agenda) {
    this.problem = problem;
    this.random = random;
    this.plan = drawPlan(random, problem);
    this.scheduler = new Scheduler(this.plan, problem.system.nodes, random, agenda);
    const { lose, duplicate, crash, recover } = problem.rules;
    this.left = { lose, duplicate, crash, recover };
    this.cutsBroadcasts =
      needsUnsentMessages(problem.rules) && problem.properties.some(({ kind }) => kind === 'eventually');
    this.execution = new Execution(cache, this);
    agenda.clear();
    for (let node = 0; node < problem.system.nodes; node++) {
      if (this.execution.mustStart(node)) agenda.add(this.plan.startSpread * random.fraction(), node);
    }
  }

  chooseFace(toss: Toss): number {
    const isFair = this.plan.flipsFairly && toss.chance !== 0 && toss.chance !== 1;
    return isFair ? this.random.below(toss.sides) : this.random.face(toss);
  }

  schedule(pending: Pending): void {
    this.scheduler.add(pending);
  }

  /** Takes at most one step. Returns false if the run has come to rest. */
  advance(): boolean {
    const { plan, random, execution } = this;
    if (this.down.length > 0 && this.restart(execution.steps)) return true;
    if (random.chance(plan.crash) && this.crash()) return true;
    if (random.chance(plan.lie)) return this.lie();
    if (random.chance(plan.partition)) this.repartition(this.drawSides());
    const entry = this.scheduler.take(execution);
    if (entry === undefined) return this.wake();
    if (typeof entry === 'number') execution.control('start', entry);
    else if (entry.delay === null) this.transmit(entry);
    else execution.happen(entry);
    const last = execution.trace.at(-1);
    if (last !== undefined && last.move !== 'lose') this.lastNode = last.event.kind.node;
    if (typeof entry !== 'number' && entry.delay !== null && random.chance(plan.partitionAtTimer))
      this.repartition(this.drawSides());
    return true;
  }

  /** Perhaps crashes a node just before the healing, if the budget lets one more stay down. Returns whether it did. */
  crashForGood(): boolean {
    const { crash, recover, crashing } = this.problem.rules;
    return (
      this.down.length < crash - recover && crashing.length > 0 && this.random.chance(0.7) && this.crash()
    );
  }

  private transmit(message: Pending): void {
    const { plan, random, execution, left } = this;
    const { node } = message.event.kind;
    const isCut = this.isCut(message);
    if (left.lose > 0 && (isCut ? plan.partitionLoses : random.chance(plan.lose))) {
      left.lose -= 1;
      execution.lose(message);
    } else if (isCut) this.held.push(message);
    else if (execution.mustStart(node)) {
      execution.control('start', node);
      this.schedule(message);
    } else {
      if (left.duplicate > 0 && random.chance(plan.duplicate)) {
        left.duplicate -= 1;
        execution.duplicate(message);
      }
      execution.happen(message);
    }
  }

  /** Bugs often need a fault right after a step, so half of the crashes hit the node that took the last one. */
  private crash(): boolean {
    const { random, execution, left, lastNode } = this;
    const { crashing } = this.problem.rules;
    const node = random.chance(0.5) && crashing.includes(lastNode) ? lastNode : random.pick(crashing);
    if (left.crash === 0 || !execution.isUp(node)) return false;
    if (!keepsReserve(this.problem.rules, [...this.everCrashed, node])) return false;
    this.everCrashed.add(node);
    left.crash -= 1;
    execution.control('crash', node);
    if (this.cutsBroadcasts && random.chance(0.7)) this.leaveUnsent(node);
    this.down.push({ node, until: execution.steps + this.plan.downtime * random.exponential() });
    return true;
  }

  /** Drops some of the messages in flight from a node that has just crashed: on each link, the latest ones if it is FIFO. */
  private leaveUnsent(node: number): void {
    const { random, execution } = this;
    for (const link of execution.links.values()) {
      if (link[0]?.event.kind.from !== node) continue;
      for (const message of link.toReversed()) {
        if (random.chance(0.5)) execution.leaveUnsent(message);
        else if (this.problem.system.network.fifo) break;
      }
    }
  }

  /** Restarts a node that is due by the given step, if there is one. */
  private restart(step: number): boolean {
    const at = this.left.recover > 0 ? this.down.findIndex(({ until }) => until <= step) : -1;
    if (at < 0) return false;
    this.left.recover -= 1;
    for (const { node } of this.down.splice(at, 1)) this.execution.control('recover', node);
    return true;
  }

  /** A lie is delivered at once, since sending it earlier would change nothing. */
  private lie(): true {
    const { random, execution, problem } = this;
    const { node: from, messages } = random.pick(problem.liars);
    const to = (from + 1 + random.below(problem.system.nodes - 1)) % problem.system.nodes;
    let message = random.pick(messages);
    if (this.plan.liesConsistently) {
      const key = `${from} ${to} ${(message as { readonly type: string }).type}`;
      message = this.stories.get(key) ?? message;
      this.stories.set(key, message);
    }
    if (execution.mustStart(to)) execution.control('start', to);
    else execution.happen(execution.lie(execution.cache.events.message(from, to, message)) as Pending);
    return true;
  }

  private drawSides(): boolean[] | null {
    const { random, lastNode } = this;
    const { roles, nodes } = this.problem.system;
    switch (random.pick(this.plan.partitionShapes)) {
      case 'none':
        return null;
      case 'halves':
        return roles.map(() => random.chance(0.5));
      case 'isolate':
        return roles.map((_, node) => node === lastNode);
      case 'quorum': {
        let wanted = Math.floor(nodes / 2);
        let others = nodes - 1;
        return roles.map((_, node) => node === lastNode || (random.below(others--) < wanted && wanted-- > 0));
      }
      case 'shift': {
        const moved = random.below(nodes);
        return roles.map((_, node) => (this.sides?.[node] === true) !== (node === moved));
      }
    }
  }

  private repartition(sides: boolean[] | null): void {
    const { held } = this;
    this.sides = sides;
    this.held = [];
    for (const message of held) {
      if (this.isCut(message)) this.held.push(message);
      else this.schedule(message);
    }
  }

  private isCut({ event: { kind } }: Pending): boolean {
    return this.sides !== null && this.sides[kind.from] !== this.sides[kind.node];
  }

  /** Continues a run in which nothing is due, if a partition, a crash or a fault can still change that. */
  private wake(): boolean {
    const { plan } = this;
    if (this.held.length > 0) {
      this.repartition(this.random.chance(0.5) ? null : this.drawSides());
      return true;
    }
    if (this.restart(Number.POSITIVE_INFINITY)) return true;
    if (plan.lie > 0) return this.lie();
    return plan.crash > 0 && this.idleFaults++ < IDLE_FAULTS && this.crash();
  }
}

/** Initial ranks are below this, and those of demoted links and timers above. */
const RANKS = 2 ** 20;

/** Decides the order of messages and timers in the faulty phase, by random delays or by priorities. */
class Scheduler {
  private readonly plan: Plan;
  private readonly nodes: number;
  private readonly random: Random;
  private readonly agenda: Agenda;
  /** The mean delay of each message type, link and timer name, drawn at its first use. */
  private readonly typeDelays = new Map<string, number>();
  private readonly linkDelays = new Map<number, number>();
  private readonly timerDelays = new Map<string, number>();
  /** The factor for real timer lengths, or 0 until the first timer is set. */
  private timerScale = 0;
  /** The time until which each link is stalled. */
  private readonly stalls = new Map<number, number>();
  /** The rank of each link and timer. The lowest goes first, and serves as its time in the agenda. */
  private readonly ranks = new Map<number | EventKind, number>();
  private lastRank = RANKS;

  constructor(plan: Plan, nodes: number, random: Random, agenda: Agenda) {
    this.plan = plan;
    this.nodes = nodes;
    this.random = random;
    this.agenda = agenda;
  }

  add(pending: Pending): void {
    const { agenda } = this;
    if (this.plan.demotions > 0) agenda.addAt(this.findRank(pending), pending);
    else agenda.add(this.drawDelay(pending), pending);
  }

  take(execution: Execution): Entry | undefined {
    const { agenda, plan } = this;
    for (;;) {
      const entry = agenda.take(execution);
      if (plan.demotions === 0 || typeof entry !== 'object') return entry;
      // Its link may have been demoted while it waited.
      if (this.findRank(entry) > agenda.now) this.add(entry);
      else {
        const isDemoted = entry.delay !== null || this.random.chance(plan.demotions);
        if (isDemoted) this.ranks.set(this.findQueue(entry), ++this.lastRank);
        return entry;
      }
    }
  }

  private findQueue({ event: { kind }, delay }: Pending): number | EventKind {
    return delay === null ? kind.from * this.nodes + kind.node : kind;
  }

  private findRank(pending: Pending): number {
    const queue = this.findQueue(pending);
    let rank = this.ranks.get(queue);
    if (rank === undefined) {
      rank = this.random.below(RANKS);
      this.ranks.set(queue, rank);
    }
    return rank;
  }

  private drawDelay({ event: { kind }, delay }: Pending): number {
    const { plan, random } = this;
    if (delay === null) {
      const link = kind.from * this.nodes + kind.node;
      const mean =
        (random.chance(plan.stragglers) ? plan.stragglerDelay : 1) *
        this.drawOnce(this.typeDelays, kind.name, plan.typeDelays) *
        this.drawOnce(this.linkDelays, link, plan.linkDelays);
      return mean * random.exponential() + (plan.stall > 0 ? this.drawStall(link) : 0);
    }
    if (plan.firstTimer === 0)
      return random.exponential() * this.drawOnce(this.timerDelays, kind.name, plan.timerDelays);
    const length = random.delay(delay);
    if (this.timerScale === 0 && length > 0) this.timerScale = plan.firstTimer / length;
    return length * this.timerScale;
  }

  /** Returns how long a link remains stalled. A new stall may begin with this message. */
  private drawStall(link: number): number {
    const { plan, random, agenda } = this;
    const remaining = (this.stalls.get(link) ?? 0) - agenda.now;
    if (remaining > 0 || !random.chance(plan.stall)) return Math.max(0, remaining);
    const length = plan.stragglerDelay * random.exponential();
    this.stalls.set(link, agenda.now + length);
    return length;
  }

  private drawOnce<Key>(known: Map<Key, number>, key: Key, choices: readonly number[]): number {
    if (choices.length === 1) return choices[0] as number;
    let drawn = known.get(key);
    if (drawn === undefined) {
      drawn = this.random.pick(choices);
      known.set(key, drawn);
    }
    return drawn;
  }
}
