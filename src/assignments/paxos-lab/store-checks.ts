/* Scripted and random runs of the store on an asynchronous network. */
import { fuzz } from '../../engines/fuzz/fuzz.js';
import type { FuzzOptions } from '../../engines/fuzz/options.js';
import { linearizable } from '../../engines/linearizability/instrument-system.js';
import { Random } from '../../engines/random/random.js';
import { TransitionCache } from '../../engines/state-space/transition-cache.js';
import type { AnyRole } from '../../model/role.js';
import type { System } from '../../model/system.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { LOSSY } from './consensus-system.js';
import { checkOwnProtocol } from './own-protocol.js';
import { PROGRESS_BOUND } from './progress-checks.js';
import { findViolation, Schedule, type Sent } from './schedule.js';
import {
  addHistory,
  buildStore,
  CLIENTS,
  countAnswers,
  describeRuns,
  RESTARTS,
  requireAnswers,
  type Scripts,
  SERVERS,
  startClients,
} from './store-system.js';

/* Scripted runs in which servers compete for slots. They suit stores that start a ballot when they receive a call. */

const ROUND_TRIPS = 4;
/** These limits keep a schedule short even if the answer floods the network or never replies. */
const MAX_BURST = 10;
const MAX_MOVES = 30;

type Link = readonly [from: number, to: number];

const listInFlight = ({ messages }: Schedule, [from, to]: Link): Sent[] =>
  messages.filter((sent) => !sent.wasDelivered && sent.from === from && sent.to === to);

const countReplies = ({ execution }: Schedule): number => countAnswers(execution.end());

/** Replies to clients arrive at once. */
function deliverReplies(schedule: Schedule): void {
  schedule.flush(0, ({ to }) => to === CLIENTS);
}

function deliver(schedule: Schedule, messages: readonly Sent[]): void {
  for (const message of messages) {
    schedule.deliver(message);
    deliverReplies(schedule);
  }
}

/** Delivers the messages that are now in flight on a link. */
function flush(schedule: Schedule, link: Link): void {
  deliver(schedule, listInFlight(schedule, link).slice(0, MAX_BURST));
}

/** Delivers the newest message on a link, and then everything in the other direction. */
function makeRoundTrip(schedule: Schedule, [from, to]: Link): void {
  deliver(schedule, listInFlight(schedule, [from, to]).slice(-1));
  flush(schedule, [to, from]);
}

/** Lets two servers work alone until a client gets an answer. The first one's timers fire in turn when nothing is in flight. */
function serve(schedule: Schedule, [server, peer]: Link): void {
  const answers = countReplies(schedule);
  for (let i = 0, timeouts = 0; i < MAX_MOVES && countReplies(schedule) === answers; i++) {
    const [message] = [...listInFlight(schedule, [peer, server]), ...listInFlight(schedule, [server, peer])];
    if (message !== undefined) schedule.deliver(message);
    else {
      const timers = schedule.listTimers(server);
      const timer = timers[timeouts++ % timers.length];
      if (timer === undefined) return;
      schedule.fire(timer);
    }
    deliverReplies(schedule);
  }
}

const DUEL: Scripts = [[[0, 'append', 'k', 'a']], [[2, 'append', 'k', 'c']]];
const DUEL_LINKS: readonly Link[] = [
  [0, 1],
  [0, 2],
  [2, 0],
  [2, 1],
];

/** Servers 0 and 2 compete for one slot, and server 1 may restart after each round trip. Then each finishes with server 1. */
function playDuel(schedule: Schedule, index: number, restarts: boolean): void {
  for (const server of [0, 2]) flush(schedule, [CLIENTS, server]);
  for (let trip = 0; trip < ROUND_TRIPS; trip++) {
    const link = DUEL_LINKS[Math.floor(index / DUEL_LINKS.length ** trip) % DUEL_LINKS.length] as Link;
    makeRoundTrip(schedule, link);
    if (restarts && link[1] === 1) schedule.restart(1);
  }
  for (const server of [0, 2]) if (countReplies(schedule) < DUEL.length) serve(schedule, [server, 1]);
}

const TWO_SLOTS: Scripts = [
  [
    [0, 'append', 'k', 'a'],
    [0, 'append', 'k', 'b'],
  ],
  [[2, 'append', 'k', 'c']],
];

/** Server 2's replies for the first slot reach server 0 while it fills the second. Then the others go on without it. */
function playLateReplies(schedule: Schedule, roundTrips: number): void {
  flush(schedule, [CLIENTS, 0]);
  serve(schedule, [0, 1]);
  for (const peer of [1, 2]) flush(schedule, [0, peer]);
  flush(schedule, [CLIENTS, 0]);
  for (let trip = 0; trip < roundTrips; trip++) makeRoundTrip(schedule, [0, 1]);
  flush(schedule, [2, 0]);
  flush(schedule, [CLIENTS, 2]);
  serve(schedule, [2, 1]);
}

const FAMILIES = [
  { scripts: TWO_SLOTS, play: playLateReplies, count: ROUND_TRIPS },
  { scripts: DUEL, play: playDuel, count: DUEL_LINKS.length ** ROUND_TRIPS },
];

/** Checks linearizability in every scripted schedule, and shrinks the first run that violates it. */
export function checkCompetingServers(answer: AnyRole, restarts: boolean): Finding {
  let [total, answered] = [0, 0];
  for (const { scripts, play, count } of FAMILIES) {
    const cache = new TransitionCache(buildStore(answer, scripts));
    const random = new Random('competing servers');
    for (let index = 0; index < count; index++) {
      const schedule = new Schedule(cache, random.restart(total++));
      const script = (): void => {
        startClients(schedule);
        play(schedule, index, restarts);
      };
      const finding = findViolation(schedule, script, [linearizable], RESTARTS);
      if (finding !== null) return addHistory(finding);
      if (countReplies(schedule) > 0) answered += 1;
    }
  }
  return { verdict: 'right', message: describeRuns(total, answered) };
}

export const TWO_KEYS: Scripts = [
  [
    [0, 'put', 'k', 'a'],
    [1, 'append', 'm', 'b'],
    [2, 'get', 'k'],
  ],
  [
    [2, 'append', 'k', 'c'],
    [0, 'put', 'k', 'd'],
    [1, 'get', 'm'],
  ],
];

export const RACING_WRITES: Scripts = [
  [
    [0, 'append', 'k', 'a'],
    [2, 'append', 'k', 'b'],
  ],
  [
    [1, 'append', 'k', 'c'],
    [0, 'append', 'k', 'd'],
  ],
];

/** The empty string as a result, as a new value, and as a value that is overwritten. */
export const EMPTY_VALUES: Scripts = [
  [
    [0, 'get', 'k'],
    [1, 'put', 'k', 'a'],
    [2, 'put', 'k', ''],
    [0, 'get', 'k'],
  ],
  [
    [2, 'put', 'k', ''],
    [1, 'append', 'k', 'c'],
    [0, 'append', 'm', ''],
  ],
];

type Options = Pick<FuzzOptions, 'faults' | 'limits'>;

/** A store has no inputs. An answer that reads one anyway gets null, and the search judges it like any other. */
const acceptNullInputs = (store: System): System => ({
  ...store,
  roles: store.roles.map((role) => ({ ...role, acceptsNullInput: true })),
});

function search(answer: AnyRole, scripts: Scripts, options: Options): Finding {
  const finding = verify(acceptNullInputs(buildStore(answer, scripts)), {
    ...options,
    engine: fuzz,
    failFast: true,
    bound: PROGRESS_BOUND,
    properties: [linearizable, requireAnswers(scripts)],
  });
  return addHistory(finding);
}

export const checkOwnStore = (answer: AnyRole): Finding | string =>
  checkOwnProtocol(answer, 'Call', (own) => buildStore(own, TWO_KEYS));

export const checkOneServerDown = (answer: AnyRole): Finding =>
  search(answer, TWO_KEYS, {
    faults: { ...LOSSY, crash: { nodes: SERVERS, atMost: 1 } },
    limits: { steps: 20_000 },
  });

export const checkEmptyValues = (answer: AnyRole): Finding =>
  search(answer, EMPTY_VALUES, { faults: LOSSY, limits: { steps: 5000 } });

export const checkRestarts = (answer: AnyRole): Finding =>
  search(answer, RACING_WRITES, { faults: RESTARTS, limits: { steps: 30_000 } });
