import { fuzz } from '../../engines/fuzz/fuzz.js';
import {
  always,
  atEnd,
  decisionsIn,
  eventually,
  type Property,
  totality,
} from '../../engines/properties/properties.js';
import type { RunMessage } from '../../engines/results/run-record.js';
import { run as simulate } from '../../engines/simulate/run.js';
import { replay } from '../../engines/state-space/replay.js';
import { type Action, listOtherNodes, send } from '../../model/actions.js';
import { type AnyRole, mapHandlers, normalizeStep, type Self, type Step } from '../../model/role.js';
import { type End, type System, system } from '../../model/system.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { assignment } from '../authoring/assignment.js';
import { verify } from '../authoring/verify.js';
import type { Finding } from '../shared/feedback.js';
import { createRole, createWitness, hasFields, nameNodes, VALUES } from './lab-model.js';
import { createTraitor, describeLies, type Lie, listThresholdAttacks } from './threshold-attacks.js';

// The properties of reliable broadcast, and a monitor around each role that enforces the lab's message rules. The nodes
// have no timers, so a run is over when no message is in flight between loyal nodes. If the traitors are known in advance,
// the monitor counts those messages, which turns validity and totality into invariants.

const TYPES = ['Initial', 'Echo', 'Ready'];

type BroadcastMessage = { readonly type: string; readonly value: number };

interface Monitored {
  /** The state of the answer. */
  readonly own: unknown;
  /** The messages that this node has sent to loyal nodes, minus those that it has received from them. */
  readonly balance: number;
  /** The receivers of each message so far, as a bit mask. */
  readonly sent: { readonly [message: string]: number };
  /** The rule that the node has broken, as a sentence without its subject. */
  readonly breach: string | null;
}

type AnyStep = Step<unknown, unknown>;

/**
 * Gives a role a handler for every type of message, and passes each result through `rewrite`. The lab promises
 * that only well-formed messages arrive.
 */
function mapSteps<State>(
  answer: AnyRole,
  getOwn: (me: State) => unknown,
  rewrite: (step: AnyStep, self: Self, me?: State, from?: number) => AnyStep,
): AnyRole {
  const ignored = Object.fromEntries(TYPES.map((type) => [type, (me: unknown) => me]));
  return {
    start: (self) => rewrite(answer.start(self), self),
    on: mapHandlers(
      { ...ignored, ...answer.on },
      (handler) => (me: State, message: unknown, from: number, self: Self) =>
        from !== self.id && !isWellFormed(message as BroadcastMessage)
          ? me
          : rewrite(handler(getOwn(me), message, from, self), self, me, from),
    ),
  };
}

/** Separates a step into its state and its actions. Messages to traitors are left out, since they know everything. */
function splitStep(step: AnyStep, self: Self, traitors: readonly number[]): [unknown, Action[]] {
  const [state, ...actions] = normalizeStep(step);
  const expanded = actions.flatMap((action): Action[] =>
    action?.action === 'broadcast' ? listOtherNodes(self).map((to) => send(to, action.message)) : [action],
  );
  return [state, expanded.filter((action) => action?.action !== 'send' || !traitors.includes(action.to))];
}

const needsHandler = (action: Action): boolean => ['setTimer', 'toss', 'flip'].includes(action?.action);

/** Returns a role that makes the same moves as `addMonitor(answer)`, with only the answer's own state. */
const omitMonitor = (answer: AnyRole, traitors: readonly number[]): AnyRole =>
  mapSteps(
    answer,
    (me) => me,
    (step, self) => {
      const [state, actions] = splitStep(step, self, traitors);
      return [state, ...actions.filter((action) => !needsHandler(action))];
    },
  );

const BLANK: Monitored = { own: null, balance: 0, sent: {}, breach: null };

/** Returns a role whose state is {@link Monitored}. */
const addMonitor = (answer: AnyRole, traitors: readonly number[]): AnyRole =>
  mapSteps<Monitored>(
    answer,
    ({ own }) => own,
    (step, self, me = BLANK, from = self.id) => {
      const [own, actions] = splitStep(step, self, traitors);
      const sent = { ...me.sent };
      let { balance, breach } = me;
      if (from !== self.id && !traitors.includes(from)) balance--;
      for (const action of actions) {
        if (needsHandler(action)) breach ??= 'sets a timer or tosses a coin, which this stage does not allow';
        if (action?.action !== 'send' || action.to === self.id) continue;
        const message = action.message as BroadcastMessage;
        const key = `${message?.type} ${message?.value}`;
        if (!isWellFormed(message))
          breach ??= `sends ${JSON.stringify(message)}, but a message must be exactly { type, value }, with the type Initial, Echo or Ready and the value 0, 1 or 2`;
        if ((sent[key] ?? 0) & (1 << action.to)) breach ??= `sends ${key} to node ${action.to} twice`;
        sent[key] = (sent[key] ?? 0) | (1 << action.to);
        balance++;
      }
      return [{ own, balance, sent, breach }, ...actions.filter((action) => !needsHandler(action))];
    },
  );

const isWellFormed = (message: BroadcastMessage): boolean =>
  TYPES.includes(message?.type) && VALUES.includes(message.value) && hasFields(message, ['type', 'value']);

type At = End<Monitored | null>;

const listLoyal = ({ nodes }: At) => nodes.filter(({ byzantine }) => !byzantine);

/** Whether all loyal nodes have started, and have received all of each other's messages. */
const isAtRest = (at: At): boolean =>
  listLoyal(at).reduce((sum, { state }) => sum + (state?.balance ?? Number.NaN), 0) === 0;

const hasAllDelivered = (at: At): boolean => listLoyal(at).every(({ decisions }) => decisions.length > 0);

/** The properties that depend only on decisions, and so also apply without the monitor. */
const SAFETY: readonly Property[] = [
  always(
    'integrity',
    (at: At, { inputs }) => at.nodes[0]?.byzantine || decisionsIn(at).every((value) => value === inputs[0]),
  ),
  always('agreement', (at) => decisionsIn(at).length <= 1),
];

const MESSAGE_RULES = always('message rules', (at: At) => at.nodes.every(({ state }) => !state?.breach));

/** For a search that chooses the traitors, and so must judge progress at the end of each run. */
const ATTACKED_PROPERTIES: readonly Property[] = [
  MESSAGE_RULES,
  ...SAFETY,
  atEnd('validity', (at: At) => at.nodes[0]?.byzantine || hasAllDelivered(at)),
  totality,
];

const PROPERTIES: readonly Property[] = [
  MESSAGE_RULES,
  ...SAFETY,
  always('validity', (at: At) => at.nodes[0]?.byzantine || !isAtRest(at) || hasAllDelivered(at)),
  always('totality', (at: At) => !isAtRest(at) || decisionsIn(at).length === 0 || hasAllDelivered(at)),
];

interface Scenario {
  readonly nodes: number;
  /** The ids of silent or scripted traitors, or the number of traitors that the adversary of `fuzz` controls. */
  readonly traitors: readonly number[] | number;
  /** The sender's input. The adversary varies it. */
  readonly value?: number;
  /** The budget of `fuzz`. Without it or `lies`, the search is exhaustive. */
  readonly steps?: number;
  /** What the traitors send, in a single run in which all messages take the same time. */
  readonly lies?: readonly Lie[];
}

/** More than eight nodes can cause by messages to each other, if they keep the message rules. */
const MAX_EVENTS = 2000;

function verifyOneRun(monitored: System, names: readonly string[]): Finding {
  const run = simulate(monitored, { limits: { events: MAX_EVENTS } });
  const violated = PROPERTIES.find(({ holds }) => !holds(run.end, monitored));
  if (violated === undefined) {
    return run.finished
      ? { verdict: 'right', message: '' }
      : {
          verdict: 'not checked',
          message: `A run with ${monitored.nodes} nodes had not ended after ${MAX_EVENTS} events.`,
        };
  }
  return {
    verdict: 'wrong',
    property: violated.name,
    message: `The run below violates '${violated.name}'.`,
    run,
    names,
    witness: createWitness(monitored, run, violated),
  };
}

function checkScenario(answer: unknown, { nodes, traitors, value = 1, steps, lies }: Scenario): Finding {
  const isSearched = typeof traitors === 'number';
  const [count, known] = isSearched ? [traitors, []] : [traitors.length, traitors];
  const node = createRole(answer, count, 'myBroadcast(k)');
  const assign = <Part>(part: Part) => ({ byzantine: Object.fromEntries(known.map((id) => [id, part])) });
  const scripted = lies ? assign(createTraitor(lies)) : {};
  const build = (role: AnyRole, inputs: readonly unknown[]) =>
    system({ name: 'your broadcast', nodes, role, inputs, faults: scripted });
  const monitored = build(
    addMonitor(node, known),
    listNodes(nodes).map((id) => (id === 0 ? value : null)),
  );
  const options = {
    properties: PROPERTIES,
    faults: assign([]),
    names: nameNodes(nodes, 'sender'),
  };
  const adversary = isSearched && {
    properties: ATTACKED_PROPERTIES,
    faults: { byzantine: count },
    values: VALUES,
  };
  const found = lies
    ? verifyOneRun(monitored, options.names)
    : steps === undefined
      ? verify(monitored, options)
      : verify(monitored, { ...options, ...adversary, engine: fuzz, limits: { steps }, failFast: true });
  if (found.witness === undefined) return found;

  const { name } = found.witness.property;
  const states = found.run?.end.nodes.map(({ state }) => state as Monitored | null) ?? [];
  const offender = states.findIndex((state) => state?.breach);
  const safety = SAFETY.find((property) => property.name === name);
  const detail =
    name === 'message rules'
      ? ` Node ${offender} ${states[offender]?.breach}.`
      : safety
        ? ''
        : ' All messages between loyal nodes have arrived, but a loyal node has not delivered.';
  const inputs = (found.witness.faults.inputs ?? found.witness.system.inputs) as System['inputs'];
  const plain = build(omitMonitor(node, known), inputs);
  const sender = found.run?.byzantine.includes(0) ? 'is a traitor' : `broadcasts ${inputs[0]}`;
  const script = lies ? ` ${describeLies(lies)}` : '';
  const run = replay(plain, found.witness.moves, { faults: found.witness.faults });
  return {
    ...found,
    message: `${found.message}${detail} Here n = ${nodes}, k = ${count}, and the sender ${sender}.${script} Messages to traitors are not drawn.`,
    run: { ...run, messages: run.messages.filter(({ to }) => !run.byzantine.includes(to)) },
    // The other properties need the monitor. `play` does not evaluate a liveness property.
    witness: { ...found.witness, system: plain, property: safety ?? eventually(name, () => false) },
  };
}

/** Checks the scenarios in order, and goes on after a search that cannot finish. `passed` says what they search. */
const checkScenarios =
  (scenarios: readonly Scenario[], passed: string) =>
  (answer: unknown): Finding => {
    let unfinished: Finding | undefined;
    for (const scenario of scenarios) {
      const found = checkScenario(answer, scenario);
      if (found.verdict === 'not checked') unfinished ??= found;
      else if (found.verdict !== 'right') return found;
    }
    return unfinished ?? { verdict: 'right', message: passed };
  };

const listLies = ({ run }: Finding): RunMessage[] =>
  run?.messages.filter(({ from }) => run.byzantine.includes(from)) ?? [];

const hasRepeat = (messages: readonly RunMessage[]): boolean =>
  new Set(messages.map(({ from, to, message }) => JSON.stringify([from, to, message]))).size <
  messages.length;

export const BROADCAST_CHECKS = {
  'n = 3k + 1': checkScenarios(
    [
      ...[1, 2, 3].map((traitor) => ({ nodes: 4, traitors: [traitor], value: traitor - 1 })),
      { nodes: 4, traitors: 1, steps: 70_000 },
      ...listThresholdAttacks(4, 1),
      ...listThresholdAttacks(7, 2),
      { nodes: 7, traitors: 2, steps: 40_000 },
    ],
    'No property was violated. Every delivery order was searched for 4 nodes and a silent traitor. Lying traitors were only fuzzed and scripted, with 4 and 7 nodes.',
  ),
  'more nodes': checkScenarios(
    [
      ...listThresholdAttacks(5, 1),
      ...listThresholdAttacks(6, 1),
      ...listThresholdAttacks(8, 2),
      { nodes: 5, traitors: 1, steps: 30_000 },
      { nodes: 6, traitors: 1, steps: 20_000 },
      { nodes: 8, traitors: 2, steps: 20_000 },
    ],
    'With 5, 6 and 8 nodes, traitors were only fuzzed and scripted.',
  ),
};

/**
 * Asynchronous reliable broadcast, as a function from the number of traitors to a role. The adversary of `fuzz` chooses the
 * traitors, the sender's value and the lies. Scripted traitors also stay silent, back a false value, or attack each threshold.
 */
export const warmUpBroadcast = assignment<(traitors: number) => AnyRole>({
  name: 'warmUpBroadcast',
  points: 0,
  checks: BROADCAST_CHECKS,
  mistakes: [
    {
      when: (_, failure) =>
        listLies(failure).some(
          ({ from, message }) => from !== 0 && (message as BroadcastMessage).type === 'Initial',
        ),
      message: 'The attack uses an Initial that does not come from the sender. A node must ignore it.',
    },
    {
      when: (_, failure) => hasRepeat(listLies(failure)),
      message: 'The attack repeats a message. A node must treat several copies from one sender like one.',
    },
  ],
});
