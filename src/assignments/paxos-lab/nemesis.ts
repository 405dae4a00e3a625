import { linearizable } from '../../engines/linearizability/instrument-system.js';
import type { Random } from '../../engines/random/random.js';
import type { Pending } from '../../engines/state-space/execution.js';
import type { Schedule, Sent } from './schedule.js';
import { CLIENTS, findCall, SERVERS, startClients } from './store-system.js';

/** The part that a server played in the last epoch. The outsider was cut off. */
type Part = 'leader' | 'follower' | 'outsider';

/** The choices that hold for a whole run. */
export interface Plan {
  /** The number of rounds at the beginning in which several servers compete without any partition. */
  readonly contestedRounds: number;
  /** The number of epochs that may be interrupted, and of those that then run to an answer. */
  readonly openEpochs: number;
  readonly fullEpochs: number;
  /** The pairs that may follow an epoch. */
  readonly successors: readonly (readonly [server: Part, peer: Part])[];
  /** The number of timeouts between calls. With several, a new leader repairs the log before it adds to it. */
  readonly timeoutsPerCall: number;
  /** The probability that an open epoch is interrupted. */
  readonly interruption: number;
  /** The probability that a leader that is not interrupted then times out, which spreads what it has committed. */
  readonly heartbeat: number;
  /** The probability that a new leader gets the other client's call, which competes with that of the last. */
  readonly otherClient: number;
  /** The probability that an epoch begins with a timeout instead of a call. */
  readonly earlyTimeout: number;
  /** The probability that an epoch begins with messages that earlier ones left undelivered. */
  readonly backlog: number;
  /** The probability that a step delivers an old message, and that it delivers a call while the servers are busy. */
  readonly oldMessage: number;
  readonly extraCall: number;
  /** The probability that the follower's last messages arrive again after an epoch. */
  readonly repetition: number;
  /** Whether the outsider gets the client's next call after each epoch. */
  readonly asksOutsider: boolean;
  /** The probability that the follower restarts after an epoch, and that each other server does. */
  readonly followerRestart: number;
  readonly otherRestart: number;
}

/** The server that is urged to lead, and the only one that it can reach. */
type Pair = readonly [server: number, peer: number];

/** What happened in an epoch. */
interface Epoch {
  /** The last server that reacted to a call. */
  leader: number;
  /** The deliveries that changed a state, with the length of the schedule before each. */
  readonly deliveries: { readonly from: number; readonly length: number }[];
}

/** An epoch ends after this many steps, even if the answer floods the network or never replies. */
const MAX_STEPS = 60;
/** After this many calls and timeouts, the peer's timers also run. It may be loyal to a leader until one fires. */
const PATIENCE = 4;
/** An interruption undoes at most this many deliveries. */
const MAX_UNDONE = 12;
const MAX_REPEATED = 6;

const getType = ({ pending }: Sent): string => pending.event.kind.name;

/**
 * Attacks a store without interpreting its messages. A run is a series of epochs, in each of which two servers work alone
 * until a client gets an answer. Only then is it known who led and which steps mattered, so the nemesis rewinds to one of
 * them, and hands the majority to another pair.
 */
export class Nemesis {
  private readonly schedule: Schedule;
  private readonly random: Random;
  private readonly plan: Plan;
  /** The client, 0 or 1, whose call the current epoch serves. */
  private client = 0;

  constructor(schedule: Schedule, random: Random, plan: Plan) {
    this.schedule = schedule;
    this.random = random;
    this.plan = plan;
  }

  /** Plays one run, and stops early if its history is not linearizable. */
  play(): void {
    const { schedule, random, plan } = this;
    startClients(schedule);
    if (plan.contestedRounds > 0) this.contest(plan.contestedRounds);
    let pair: Pair = [0, 1];
    for (let i = 0; i < plan.openEpochs + plan.fullEpochs; i++) {
      const epoch = this.serve(pair);
      const { leader } = epoch;
      const follower = pair[0] === leader ? pair[1] : pair[0];
      const outsider = SERVERS.find((server) => !pair.includes(server)) as number;
      const { length } = schedule;
      if (plan.asksOutsider) this.askAlone(outsider);
      if (!linearizable.holds(schedule.execution.end(), schedule.execution.cache.system)) return;
      schedule.rewind(length);
      if (i < plan.openEpochs && random.chance(plan.interruption)) this.interrupt(epoch);
      else if (random.chance(plan.heartbeat)) this.sendHeartbeat(leader, pair);
      if (random.chance(plan.repetition)) this.repeat(follower, MAX_REPEATED);
      for (const server of SERVERS) {
        while (random.chance(plan.oldMessage)) this.deliverOld(server);
        if (random.chance(server === follower ? plan.followerRestart : plan.otherRestart))
          schedule.restart(server);
      }
      const parts = { leader, follower, outsider };
      const [server, peer] = random.pick(plan.successors);
      pair = [parts[server], parts[peer]];
      if (server !== 'leader' && random.chance(plan.otherClient)) this.client = 1 - this.client;
    }
  }

  /** Lets two servers work alone until a client gets an answer. When they are idle, calls and timeouts take turns. */
  private serve(pair: Pair): Epoch {
    const { schedule, random, plan } = this;
    const [server, peer] = pair;
    const epoch: Epoch = { leader: server, deliveries: [] };
    const isDue = ({ from, to, wasDelivered }: Sent) =>
      !wasDelivered && pair.includes(from) && pair.includes(to);
    const begin = schedule.messages.length;
    let oldest = random.chance(plan.backlog)
      ? (this.pickRecent(schedule.messages.filter(isDue))?.index ?? begin)
      : begin;
    for (let step = 0, turn = Number(random.chance(plan.earlyTimeout)); step < MAX_STEPS; step++) {
      const reply = schedule.find(begin, ({ to, wasDelivered }) => to === CLIENTS && !wasDelivered);
      const message = reply ?? schedule.find(oldest, isDue);
      if (reply === undefined && random.chance(plan.oldMessage)) this.disturb(pair, message);
      else if (reply === undefined && random.chance(plan.extraCall)) this.call(epoch.leader);
      else if (message !== undefined) {
        const { length } = schedule;
        if (!schedule.deliver(message)) continue;
        epoch.deliveries.push({ from: message === reply ? CLIENTS : message.from, length });
        if (message === reply) break;
      } else if (turn++ % (plan.timeoutsPerCall + 1) === 0) {
        if (this.call(server)) epoch.leader = server;
        else if (turn > 1 && this.call(peer)) epoch.leader = peer;
      } else {
        if (turn > PATIENCE && random.chance(0.5)) {
          this.timeOut(peer, true);
          if (random.chance(0.3)) continue;
          oldest = schedule.messages.length;
        }
        this.timeOut(server, turn > 2);
      }
    }
    return epoch;
  }

  /**
   * Returns to a moment before the answer, most often one at which the leader has done something that nobody has heard of.
   * It may then get calls that it cannot replicate.
   */
  private interrupt({ leader, deliveries }: Epoch): void {
    const { schedule, random } = this;
    const moments = deliveries
      .slice(-MAX_UNDONE)
      .flatMap(({ from, length }) => Array(from === leader ? 3 : 1).fill(length));
    if (moments.length > 0) schedule.rewind(random.pick(moments));
    if (random.chance(0.5)) return;
    this.call(leader);
    if (random.chance(0.3)) this.call(leader, 1 - this.client);
  }

  private sendHeartbeat(leader: number, pair: Pair): void {
    const { schedule } = this;
    const begin = schedule.messages.length;
    this.timeOut(leader, false);
    schedule.flush(begin, ({ from, to }) => from === leader && pair.includes(to));
    schedule.flush(begin, ({ to }) => to === leader);
  }

  /** Starts two or three servers at once, and delivers most of each round's messages in a random order. */
  private contest(rounds: number): void {
    const { schedule, random } = this;
    const passive = random.below(SERVERS.length + 1);
    for (const server of SERVERS)
      if (server !== passive && !this.call(server, random.below(2))) this.timeOut(server, false);
    for (let round = 0; round < rounds; round++) {
      const due = schedule.messages.filter(({ from, wasDelivered }) => from !== CLIENTS && !wasDelivered);
      while (due.length > 0) {
        const [message] = due.splice(random.below(due.length), 1) as [Sent];
        if (random.chance(0.7)) schedule.deliver(message);
      }
    }
  }

  private pickRecent(messages: readonly Sent[]): Sent | undefined {
    return this.random.pick(messages.slice(-this.random.pick([1, 3, messages.length])));
  }

  /** Delivers old messages that may be mistaken for the `next` one, or for the reply to it. */
  private disturb(pair: Pair, next: Sent | undefined): void {
    const { schedule, random } = this;
    if (next === undefined || random.chance(0.2)) this.deliverOld(random.pick(pair));
    else if (random.chance(0.6)) {
      const alike = schedule.messages
        .slice(0, next.index)
        .filter((old) => old.to === next.to && getType(old) === getType(next));
      for (const old of alike.slice(-3)) schedule.deliver(old);
    } else this.repeat(next.from, 3);
  }

  /** Delivers again the last messages that a server has had from the others, newest first. */
  private repeat(server: number, count: number): void {
    const { schedule } = this;
    const received = schedule.messages.filter(
      ({ from, to, wasDelivered }) => wasDelivered && to === server && from !== CLIENTS,
    );
    for (const old of received.slice(-count).reverse()) schedule.deliver(old);
  }

  /** Calls a server that hears only old messages. It may still believe that it leads. */
  private askAlone(server: number): void {
    const { schedule } = this;
    const begin = schedule.messages.length;
    if (this.call(server)) this.repeat(server, 3);
    schedule.flush(begin, ({ to }) => to === CLIENTS);
  }

  /** Calls are so many that most are left out. */
  private deliverOld(server: number): void {
    const { schedule, random } = this;
    const old = schedule.messages.filter(
      ({ from, to }) => to === server && (from !== CLIENTS || random.chance(0.2)),
    );
    if (old.length > 0) schedule.deliver(random.pick(old));
  }

  private timeOut(server: number, inAnyOrder: boolean): void {
    const { schedule, random } = this;
    schedule.timeOut(server, (timers: readonly Pending[]) =>
      inAnyOrder && random.chance(0.5) ? random.pick(timers) : timers[0],
    );
  }

  /** Delivers a client's current call, and returns whether the server sends anything in response. */
  private call(server: number, client = this.client): boolean {
    const { schedule } = this;
    const call = findCall(schedule, client, server);
    if (call === undefined) return false;
    const { length } = schedule.messages;
    schedule.deliver(call);
    return schedule.messages.length > length;
  }
}
