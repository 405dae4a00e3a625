/*
 * Runs that are scheduled phase by phase instead of message by message. They reach several complete ballots, with the
 * answer's own timers and with up to seven nodes, which no affordable search does.
 */

import { Random } from '../../engines/random/random.js';
import type { Pending } from '../../engines/state-space/execution.js';
import { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { AnyRole } from '../../model/role.js';
import { listNodes } from '../../util/algorithms/collections.js';
import type { Finding } from '../shared/feedback.js';
import {
  buildSystem,
  type Client,
  isClientTimer,
  LOSSY,
  listMajorities,
  listSafetyProperties,
  NO_DECISION,
  quorum,
  RESTARTS,
} from './consensus-system.js';
import { findViolation, Schedule, type Sent } from './schedule.js';

/** What a warm-up allows besides loss, duplication and reordering. */
export interface Model {
  readonly repeatsRequests: boolean;
  readonly restarts: boolean;
}

/** Enough message delays for a protocol with several more phases than Paxos. */
const MAX_HOPS = 12;
/** The most messages that one hop delivers, in case the answer floods the network. */
const MAX_BURST = 30;

const hasDecided = ({ execution }: Schedule, node: number): boolean =>
  execution.end().nodes[node]?.decided !== undefined;

/** What a proposer gets first. Firing all its timers starts a ballot even if the earliest only sends heartbeats. */
type Prompt = 'request' | 'timeout' | 'request and all timers';

/** Everything that follows from one request or timeout. Its messages are known by their cause, not by their contents. */
class Ballot {
  readonly proposer: number;
  private readonly schedule: Schedule;
  private readonly messages: Sent[] = [];
  /** The timers that its latest steps have set. */
  private timers: Pending[] = [];

  /** Prompts the proposer with a request or a timeout, and with the other if it sends nothing. */
  constructor(schedule: Schedule, proposer: number, first: Prompt = 'request') {
    this.schedule = schedule;
    this.proposer = proposer;
    const isRequest = ({ event }: Pending): boolean => isClientTimer(event.kind.name);
    const timeOut = (): void => schedule.timeOut(proposer, (timers) => timers.find((one) => !isRequest(one)));
    const request = (): void => {
      for (const timer of schedule.listTimers(proposer).filter(isRequest)) schedule.fire(timer);
    };
    if (first === 'request and all timers') {
      this.record(() => {
        request();
        for (const timer of schedule.listTimers(proposer))
          if (!isRequest(timer) && schedule.listTimers(proposer).includes(timer)) schedule.fire(timer);
      });
    }
    for (const prompt of first === 'timeout' ? [timeOut, request, timeOut] : [request, timeOut])
      if (this.messages.length === 0) this.record(prompt);
  }

  /**
   * Lets the ballot proceed within a group for some message delays. It stops at a decision, whose announcement would end
   * the competition. If no message is due, the answer may be waiting for a timer that the ballot has set.
   *
   * @param delivery whether only the newest message on each link arrives, and how many copies of each message do
   */
  advance(group: readonly number[], hops: number, { newestOnly = false, copies = 1 } = {}): void {
    const { execution } = this.schedule;
    const decided = execution.countDeciders();
    for (let hop = 0; hop < hops && execution.countDeciders() === decided; hop++) {
      if (this.listDue(group, newestOnly).length === 0) this.fireTimers(group);
      const due = this.listDue(group, newestOnly);
      if (due.length === 0) return;
      for (let copy = 0; copy < copies; copy++) this.deliver(due);
    }
  }

  /** Delivers to the proposer all the replies to its earlier ballot, whether or not they have arrived before. */
  receiveStaleReplies(earlier: Ballot): void {
    this.deliver(earlier.messages.filter(({ to }) => to === this.proposer));
  }

  private listDue(group: readonly number[], newestOnly: boolean): Sent[] {
    const within = this.messages.filter(({ from, to }) => group.includes(from) && group.includes(to));
    const isNewest = (sent: Sent): boolean =>
      sent === within.findLast(({ from, to }) => from === sent.from && to === sent.to);
    return within.filter((sent) => !sent.wasDelivered && (!newestOnly || isNewest(sent)));
  }

  private deliver(messages: readonly Sent[]): void {
    this.record(() => {
      for (const message of messages.slice(0, MAX_BURST)) this.schedule.deliver(message);
    });
  }

  private fireTimers(group: readonly number[]): void {
    const { schedule, timers } = this;
    this.record(() => {
      for (const node of group)
        schedule.timeOut(node, (running) => running.find((one) => timers.includes(one)));
    });
  }

  private record(act: () => void): void {
    const { messages, execution } = this.schedule;
    const { length } = messages;
    const running = [...execution.timers.values()];
    act();
    this.messages.push(...messages.slice(length));
    const set = [...execution.timers.values()].filter(
      (timer) => !running.includes(timer) && !isClientTimer(timer.event.kind.name),
    );
    if (set.length > 0) this.timers = set;
  }
}

type Script = (schedule: Schedule, random: Random, prompt: Prompt) => void;

/** Ballots often collide only between different attempts, such as the second of node 0 and the first of node 3. */
const ATTEMPTS = [1, 2, 3];

interface Duellist {
  readonly node: number;
  /** The number of ballots that it starts. Only the messages of the last one arrive. */
  readonly attempts: number;
  /** The nodes that it reaches. With itself, they are a bare majority. */
  readonly peers: readonly number[];
}

/** The proposers take turns, one round trip at a time, so that both finish a phase before either starts the next. */
function playDuel(schedule: Schedule, prompt: Prompt, duellists: readonly Duellist[]): void {
  const ballots = duellists.map(({ node, attempts }) =>
    Array.from({ length: attempts }, () => new Ballot(schedule, node, prompt)).at(-1),
  );
  for (let hops = 0; hops < MAX_HOPS && schedule.execution.countDeciders() === 0; hops += 2)
    for (const [i, { node, peers }] of duellists.entries()) ballots[i]?.advance([node, ...peers], 2);
}

/** Lists duels of every two proposers, with majorities that share a single other node. */
function* listDuels(nodes: number): Generator<Script> {
  const half = Math.floor(nodes / 2);
  for (const second of listNodes(nodes)) {
    for (const first of listNodes(second)) {
      const others = listNodes(nodes).filter((node) => node !== first && node !== second);
      for (const firstAttempts of ATTEMPTS) {
        for (const secondAttempts of ATTEMPTS) {
          yield (schedule, _, prompt) =>
            playDuel(schedule, prompt, [
              { node: first, attempts: firstAttempts, peers: others.slice(0, half) },
              { node: second, attempts: secondAttempts, peers: others.slice(-half) },
            ]);
        }
      }
    }
  }
}

/** Runs that vary only a few choices, so that they share most of their steps and meet the rare combinations. */
interface Family {
  readonly nodes: number;
  /** The proposer of each ballot, in the order in which they start. */
  readonly proposers: readonly number[];
  /** Who may restart: a proposer before it starts again, or any node after a turn in which it took part. */
  readonly restart?: 'proposer' | 'any';
  /** Whether every message arrives twice, and some turns reach less than a majority. */
  readonly doubles?: true;
}

const FAMILIES: readonly Family[] = [
  { nodes: 3, proposers: [0, 1] },
  { nodes: 3, proposers: [0, 1], restart: 'any' },
  { nodes: 3, proposers: [0, 0], restart: 'proposer' },
  { nodes: 3, proposers: [0, 1, 0] },
  { nodes: 5, proposers: [0, 1], doubles: true },
  { nodes: 5, proposers: [0, 1, 0] },
  { nodes: 5, proposers: [0, 0], restart: 'proposer' },
];

/** Most turns last one round trip, which in Paxos is a phase. */
const TURN_HOPS = [1, 2, 2, 2, 3, MAX_HOPS];

/** Starts, interrupts and resumes ballots at random. After a decision, a majority that has not heard of it tries too. */
function playTurns(
  schedule: Schedule,
  random: Random,
  prompt: Prompt,
  { nodes, proposers, restart, doubles }: Family,
): void {
  const ballots: Ballot[] = [];
  const prefersTimeout = random.chance(0.2);
  const takeTurn = (ballot: Ballot): void => {
    const group = random.pick(listMajorities(ballot.proposer, nodes));
    if (nodes > 3 && random.chance(0.3)) group.pop();
    ballot.advance(group, random.pick(TURN_HOPS), {
      newestOnly: random.chance(0.7),
      copies: doubles ? 2 : 1,
    });
    if (restart === 'any' && random.chance(0.4)) schedule.restart(random.pick(group));
  };
  for (const proposer of proposers) {
    const earlier = ballots.find((one) => one.proposer === proposer);
    if (earlier && restart === 'proposer') schedule.restart(proposer);
    const ballot = new Ballot(schedule, proposer, prefersTimeout ? 'timeout' : prompt);
    ballots.push(ballot);
    for (let turns = 1 + random.below(2); turns > 0; turns--) {
      if (earlier && random.chance(0.5)) ballot.receiveStaleReplies(earlier);
      takeTurn(ballot);
    }
    if (earlier && random.chance(0.5)) ballot.receiveStaleReplies(earlier);
  }
  for (let turns = random.below(3); turns > 0; turns--) takeTurn(random.pick(ballots));
  if (schedule.execution.countDeciders() === 0) return;
  const unaware = listNodes(nodes)
    .flatMap((node) => listMajorities(node, nodes))
    .filter((group) => !group.some((node) => hasDecided(schedule, node)));
  if (unaware.length === 0) return;
  const group = random.pick(unaware);
  new Ballot(schedule, group[0] as number, prompt).advance(group, MAX_HOPS);
}

/** Node 1 first asks for the empty string, which is the only falsy value. */
function createClient(node: number, { repeatsRequests, restarts }: Model): Client {
  const letter = 'abcdefg'.charAt(node);
  const first = node === 1 ? '' : letter;
  if (!repeatsRequests) return { values: [first] };
  return { values: [first, `${letter}2`], repeats: true, ...(restarts && { afterRestart: `${letter}3` }) };
}

/** Checks agreement and validity at the end of each script, and shrinks the first run that violates one. */
function checkScripts<Batch extends { readonly nodes: number }>(
  answer: AnyRole,
  model: Model,
  batches: readonly Batch[],
  listScripts: (batch: Batch, cache: TransitionCache) => Iterable<Script>,
  prompt: Prompt = 'request',
): Finding {
  let total = 0;
  let decisive = 0;
  for (const batch of batches) {
    const { nodes } = batch;
    const scenario = { nodes, clients: listNodes(nodes).map((node) => createClient(node, model)) };
    const properties = listSafetyProperties(scenario);
    const cache = new TransitionCache(buildSystem(answer, scenario));
    const random = new Random('competing ballots');
    for (const script of listScripts(batch, cache)) {
      const schedule = new Schedule(cache, random.restart(total++));
      const faults = model.restarts ? RESTARTS : LOSSY;
      const finding = findViolation(schedule, () => script(schedule, random, prompt), properties, faults);
      if (finding !== null) return finding;
      if (schedule.execution.countDeciders() > 0) decisive += 1;
    }
  }
  if (decisive === 0) {
    return prompt === 'request'
      ? checkScripts(answer, model, batches, listScripts, 'request and all timers')
      : NO_DECISION;
  }
  return {
    verdict: 'right',
    message: `Checked agreement and validity in ${total.toLocaleString('en')} scripted runs, which is not exhaustive. A node decided in ${decisive.toLocaleString('en')} of them.`,
  };
}

/** Checks safety while every two of five or seven nodes compete. */
export const checkDuels = (answer: AnyRole, model: Model): Finding =>
  checkScripts(answer, model, [{ nodes: 5 }, { nodes: 7 }], ({ nodes }) => listDuels(nodes));

/** The limits for each family. Steps that call a handler are what takes time in the grader's sandbox. */
const MAX_RUNS = 1500;
const MAX_HANDLER_STEPS = 2500;

/** Checks safety while the ballots of three or five nodes interrupt each other. */
export function checkInterruptedBallots(answer: AnyRole, model: Model): Finding {
  const families = FAMILIES.filter(({ restart }) => model.restarts || restart === undefined);
  return checkScripts(answer, model, families, function* (family, cache) {
    for (let runs = 0; runs < MAX_RUNS && cache.misses < MAX_HANDLER_STEPS; runs++)
      yield (schedule, random, prompt) => playTurns(schedule, random, prompt, family);
  });
}

const MINORITY_ATTEMPTS = 5;

/** Checks that no proposer gets a decision while only half of the nodes, rounded down, are up. */
export function checkMinorities(answer: AnyRole): Finding {
  let total = 0;
  for (const nodes of [3, 4, 5, 6, 7]) {
    for (const proposer of listNodes(nodes)) {
      const up = listNodes(Math.floor(nodes / 2)).map((i) => (proposer + i) % nodes);
      const system = buildSystem(answer, { nodes, clients: { [proposer]: { values: ['x'] } } });
      const schedule = new Schedule(new TransitionCache(system), new Random('minorities').restart(total++));
      const script = (): void => {
        for (let i = 0; i < MINORITY_ATTEMPTS; i++) new Ballot(schedule, proposer).advance(up, MAX_HOPS);
      };
      for (const node of listNodes(nodes)) if (!up.includes(node)) schedule.crash(node);
      const finding = findViolation(schedule, script, [quorum], { ...LOSSY, crash: nodes - up.length });
      if (finding !== null) return finding;
    }
  }
  return { verdict: 'right', message: `Checked quorum in ${total} scripted runs with three to seven nodes.` };
}
