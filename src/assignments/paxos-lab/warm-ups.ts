/* The warm-ups of lab 1: Paxos for one value. The notebook states every model and limit that these checks rely on. */

import { termination } from '../../engines/properties/properties.js';
import type { AnyRole } from '../../model/role.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { checkDuels, checkInterruptedBallots, checkMinorities, type Model } from './competing-ballots.js';
import { buildSystem, LOSSY, RESTARTS, type Scenario } from './consensus-system.js';
import { checkOwnProtocol } from './own-protocol.js';
import { checkProgress, checkPromptRetry, type ProgressSearch, requireDecision } from './progress-checks.js';
import { checkQuorum, checkSafety, type SafetySearch } from './safety-checks.js';

const ONE_RESTART = { crash: 1, recover: 1 };

const ONE_CLIENT = { 0: { values: ['x'], afterRestart: 'z' } };
const TWO_CLIENTS = { ...ONE_CLIENT, 1: { values: ['y'], afterRestart: 'w' } };
const THREE_REQUESTS = { 0: { values: ['x', 'z'] }, 1: { values: ['y'] } };
/** The empty string is the only falsy value that a client may request. */
const EMPTY_VALUE = { 0: { values: [''], afterRestart: 'z' } };

const countMinority = (nodes: number): number => Math.floor((nodes - 1) / 2);

const requestEverywhere = (nodes: number): Scenario => ({
  nodes,
  clients: listNodes(nodes).map((node) => ({ values: ['abcde'.charAt(node)] })),
});

/** One request, while a minority of the other nodes may crash. Every message arrives, so an answer need not resend or relay. */
const requestOnce = (nodes: number, node: number, value: string): ProgressSearch => ({
  nodes,
  clients: { [node]: { values: [value] } },
  faults: {
    crash: { nodes: listNodes(nodes).filter((other) => other !== node), atMost: countMinority(nodes) },
    crashBetweenSteps: true,
  },
  goal: termination,
  steps: 3000,
});

const requestRepeatedly = (faults: ProgressSearch['faults'], value = 'x'): ProgressSearch => ({
  nodes: 3,
  clients: { 2: { values: [value], repeats: true } },
  faults,
  goal: requireDecision(2),
  steps: 8000,
});

const healWithMinorityDown = (scenario: Scenario, low: number, high: number): ProgressSearch => ({
  ...scenario,
  delays: [low, high],
  faults: { ...LOSSY, crash: countMinority(scenario.nodes) },
  goal: termination,
  steps: 15_000,
});

const safety = (search: SafetySearch) => (answer: AnyRole) => checkSafety(answer, search);

/** Warm-ups 2 to 4 each require safety among competing proposers, in their own models. */
const listBallotChecks = (model: Model) => ({
  'interrupted ballots': (answer: AnyRole) => checkInterruptedBallots(answer, model),
  'larger clusters': (answer: AnyRole) => checkDuels(answer, model),
});

/** Every warm-up starts with these, so that doing nothing, deciding a constant or trusting one node fails. */
const BASIC_CHECKS = {
  'own protocol': (answer: AnyRole) =>
    checkOwnProtocol(answer, 'Request', (own) => buildSystem(own, requestEverywhere(3))),
  'one request': (answer: AnyRole) =>
    checkProgress(answer, [
      requestOnce(3, 0, 'x'),
      requestOnce(3, 1, 'y'),
      requestOnce(3, 2, 'z'),
      requestOnce(5, 3, 'w'),
      { ...requestOnce(4, 1, ''), steps: 500 },
      { ...requestOnce(7, 6, 'v'), steps: 500 },
    ]),
  'no majority up': checkQuorum,
  'a minority retries': checkMinorities,
};

export const warmUpBasic = assignment<AnyRole>({
  name: 'warmUpBasic',
  points: 0,
  checks: BASIC_CHECKS,
  mistakes: [
    {
      when: (_, { property }) => property === 'quorum',
      message: 'A node decided although no more than half of the nodes were up.',
    },
  ],
  hints: [
    'Write down your messages first, and then what a proposer and an acceptor must remember about them.',
    'node.toEveryone(message) includes the sender, so the proposer needs no special case for its own acceptor.',
    'Every node must decide. In your protocol, which nodes can tell that a majority has accepted, and what do the others know?',
  ],
});

export const warmUpSafety = assignment<AnyRole>({
  name: 'warmUpSafety',
  points: 0,
  checks: {
    ...BASIC_CHECKS,
    ...listBallotChecks({ repeatsRequests: true, restarts: false }),
    'two requests': safety({ nodes: 3, clients: TWO_CLIENTS, faults: {}, states: 500_000 }),
    'three requests': safety({ nodes: 3, clients: THREE_REQUESTS, faults: {}, states: 500_000 }),
    timeouts: safety({ nodes: 3, clients: TWO_CLIENTS, faults: {}, states: 500_000, timeouts: true }),
    duplicates: safety({ nodes: 5, clients: ONE_CLIENT, faults: { duplicate: 2 }, states: 50_000 }),
    'three nodes': safety({ nodes: 3, clients: THREE_REQUESTS, faults: LOSSY, steps: 20_000 }),
    'five nodes': safety({ nodes: 5, clients: THREE_REQUESTS, faults: LOSSY, steps: 10_000 }),
    'an empty value': safety({
      nodes: 3,
      clients: { ...TWO_CLIENTS, ...EMPTY_VALUE },
      faults: {},
      states: 100_000,
    }),
    'repeated requests': (answer) =>
      checkProgress(answer, [requestRepeatedly(LOSSY), requestRepeatedly(LOSSY, '')]),
  },
  hints: [
    'In the diagram, find the step at which a majority has accepted the first value. Which later step should have been refused?',
    'A reply may be a duplicate, or may belong to an earlier ballot. Count senders, and only for the current ballot and phase.',
    'Are your ballots unique, for any number of nodes? Does the proposer adopt the value of the highest ballot reported? Does accepting a ballot also raise the promise?',
    "The empty string is a value, and 0 may be a ballot. Both count as false in `if (x)` and `x || y`, so use null for 'none' and compare with it.",
  ],
});

export const warmUpRecovery = assignment<AnyRole>({
  name: 'warmUpRecovery',
  points: 0,
  checks: {
    ...BASIC_CHECKS,
    ...listBallotChecks({ repeatsRequests: true, restarts: true }),
    'one client and a restart': safety({
      nodes: 3,
      clients: ONE_CLIENT,
      faults: { ...ONE_RESTART, duplicate: 1 },
      states: 700_000,
    }),
    'two clients and a restart': safety({
      nodes: 3,
      clients: TWO_CLIENTS,
      faults: ONE_RESTART,
      states: 1_000_000,
    }),
    'an empty value and a restart': safety({
      nodes: 3,
      clients: EMPTY_VALUE,
      faults: ONE_RESTART,
      states: 100_000,
    }),
    'many restarts': safety({ nodes: 3, clients: TWO_CLIENTS, faults: RESTARTS, steps: 20_000 }),
    'progress after restarts': (answer) => checkProgress(answer, [requestRepeatedly(RESTARTS)]),
  },
  mistakes: [
    {
      when: ({ recover }, { run }) =>
        recover === undefined && run?.events.some(({ kind }) => kind === 'recover') === true,
      message:
        'Your role has no `stable` fields and no `recover` handler, so a node restarts with its initial state.',
    },
  ],
  hints: [
    'Compare the state of the node before its crash and after its restart. What had it told the others that it no longer knows?',
    'A promise and an acceptance are commitments, and other nodes rely on them long after they were sent.',
    'Replies from before the crash may still arrive. Can the restarted proposer use the same ballot again, with another value?',
  ],
});

export const warmUpLiveness = assignment<AnyRole>({
  name: 'warmUpLiveness',
  points: 0,
  checks: {
    ...BASIC_CHECKS,
    ...listBallotChecks({ repeatsRequests: false, restarts: false }),
    'fast network': (answer) =>
      checkProgress(
        answer,
        [3, 5].map((nodes) => healWithMinorityDown(requestEverywhere(nodes), 1, 2)),
      ),
    'slow network': (answer) => checkProgress(answer, [healWithMinorityDown(requestEverywhere(3), 200, 300)]),
    'brief outage': (answer) => checkPromptRetry(answer, requestEverywhere(3)),
  },
  hints: [
    'Set a timer whenever you start a ballot. If it fires before the node has decided, start a higher ballot.',
    'A node may miss the announcement. How does it learn the value after the others have decided?',
    'If ballots keep starting, each is abandoned or pre-empted before it can finish. How long does a ballot take on the slowest network, and how long is it left undisturbed?',
  ],
});
