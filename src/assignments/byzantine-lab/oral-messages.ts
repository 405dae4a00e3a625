import { always, eventually, type Property } from '../../engines/properties/properties.js';
import { Random } from '../../engines/random/random.js';
import type { RunMessage } from '../../engines/results/run-record.js';
import { type Run, run } from '../../engines/simulate/run.js';
import type { AnyRole } from '../../model/role.js';
import { type End, type System, system } from '../../model/system.js';
import { ordersSent } from '../../protocols/byzantine/relay-paths.js';
import { listNodes } from '../../util/algorithms/collections.js';
import { formatList } from '../../util/text/format-text.js';
import { assignment } from '../authoring/assignment.js';
import { AnswerError, type Finding, reportWrong } from '../shared/feedback.js';
import { createRole, createWitness, hasFields, nameNodes, VALUES } from './lab-model.js';
import {
  type Attack,
  createSplitAttack,
  createTraitor,
  drawAttack,
  type Lie,
  listDefaultSplits,
  listSplitAttacks,
  listValueAttacks,
  type Order,
  ROUND_MS,
  shrinkAttack,
  type Target,
} from './traitor-scripts.js';

// Runs an implementation of OM(m) under attack, and reports the first violation.

type Size = Pick<Target, 'nodes' | 'depth'>;

const DELAY_MS = 1;
/** Shrinking may simulate about this many messages in all. */
const SHRINK_MESSAGES = 15_000;
/** A diagram of a run with more messages shows only those that matter most. */
const MAX_DRAWN = 20;

const listLoyalLieutenants = ({ nodes }: End) =>
  nodes.flatMap((one, node) => (node === 0 || one.byzantine ? [] : [{ ...one, node }]));
const listDecisions = (end: End) => listLoyalLieutenants(end).flatMap(({ decisions }) => decisions);

const PROPERTIES: readonly Property[] = [
  eventually('termination', (end) =>
    listLoyalLieutenants(end).every(({ decisions }) => decisions.length > 0),
  ),
  always(
    'IC2',
    (end, { inputs }) => end.nodes[0]?.byzantine || listDecisions(end).every((value) => value === inputs[0]),
  ),
  always('IC1', (end) => new Set(listDecisions(end)).size <= 1),
];

interface Outcome {
  readonly system: System;
  readonly run: Run;
  readonly violated: Property | undefined;
}

function runAttack(general: AnyRole, { nodes, depth }: Size, { order, traitors, lies }: Attack): Outcome {
  const generals = system({
    name: `your OM(${depth})`,
    nodes,
    role: general,
    inputs: listNodes(nodes).map((node) => (node === 0 ? order : null)),
    faults: { byzantine: Object.fromEntries(traitors.map((node) => [node, createTraitor(node, lies)])) },
    until: ROUND_MS * (depth + 1),
  });
  const allowed = 10 * ordersSent(nodes, depth);
  const one = run(generals, { limits: { events: allowed + 1000 } });
  if (!one.finished && one.messages.length > allowed + lies.length) {
    throw new AnswerError(
      `A run of OM(${depth}) with ${nodes} nodes sends more than ${allowed.toLocaleString('en')} messages, which is ten times as many as the algorithm needs.`,
    );
  }
  const malformed = one.messages.find((message) => !traitors.includes(message.from) && !isOrder(message));
  if (malformed !== undefined) {
    throw new AnswerError(
      `Node ${malformed.from} sends ${JSON.stringify(malformed.message)}. A message must be exactly { type: 'Order', path, value }, with a path that ends with its sender, and the value 0, 1 or 2.`,
    );
  }
  const violated = PROPERTIES.find(
    ({ kind, holds }) => (one.finished || kind === 'always') && !holds(one.end, generals),
  );
  return { system: generals, run: one, violated };
}

function isOrder({ from, message }: RunMessage): boolean {
  const { type, path, value } = message as Order;
  return (
    hasFields(message as Order, ['type', 'path', 'value']) &&
    type === 'Order' &&
    VALUES.includes(value) &&
    Array.isArray(path) &&
    path.every(Number.isInteger) &&
    path.at(-1) === from
  );
}

/** A kind of forgery. Feedback names it only if the attack fails without it. */
interface Forgery {
  /** Lists the ways to leave it out of a script. */
  readonly omit: (lies: readonly Lie[]) => Lie[][];
  readonly message: string;
}

const keepLastOfEachPath = (lies: readonly Lie[]): Lie[] => [
  ...new Map(lies.map((lie) => [`${lie.from} ${lie.to} ${lie.path}`, lie])).values(),
];

const FORGERIES: readonly Forgery[] = [
  {
    omit: (lies) => [lies.filter(({ path, from }) => path.at(-1) === from)],
    message: "A traitor sends a path that ends with another node's id. Compare the path with `from`.",
  },
  {
    omit: (lies) => [lies.filter(({ path }) => path[0] === 0 && new Set(path).size === path.length)],
    message:
      'A traitor invents a path that does not occur in the algorithm. Use only the paths that you expect.',
  },
  {
    omit: (lies) => [lies.filter(({ at, path }) => at + DELAY_MS <= ROUND_MS * path.length)],
    message:
      "A traitor's message arrives after its round, and changes the outcome. It must count as missing.",
  },
  {
    // An answer may keep either the first or the last value of a path.
    omit: (lies) => [lies, lies.toReversed()].map(keepLastOfEachPath),
    message: 'A traitor sends the same path more than once. Each path has one value, and one vote.',
  },
];

/** Runs the generals without traitors, and then under each attack. Returns the first failure, or the number of runs. */
function attackGenerals(
  general: AnyRole,
  size: Size,
  listAttacks: (target: Target) => Iterable<Attack>,
): Finding | number {
  const peace = runAttack(general, size, { order: 2, traitors: [], lies: [] });
  if (peace.violated) return reportViolation(peace, size);
  if (!peace.run.finished) return reportUnfinished(peace);
  let runs = 1;
  for (const attack of listAttacks({ ...size, honest: peace.run.messages })) {
    runs++;
    const outcome = runAttack(general, size, attack);
    if (!outcome.violated) {
      if (outcome.run.finished) continue;
      return reportUnfinished(outcome);
    }
    const succeeds = (shorter: Attack) => runAttack(general, size, shorter).violated === outcome.violated;
    const maxRuns = Math.floor(SHRINK_MESSAGES / ordersSent(size.nodes, size.depth));
    const shrunk = shrinkAttack(attack, succeeds, maxRuns);
    const violation = reportViolation(shrunk === attack ? outcome : runAttack(general, size, shrunk), size);
    const isHarmless = (lies: readonly Lie[]): boolean =>
      lies.length < shrunk.lies.length && !runAttack(general, size, { ...shrunk, lies }).violated;
    const forgery = FORGERIES.find(({ omit }) => omit(shrunk.lies).every(isHarmless));
    return { ...violation, ...reportWrong(forgery, violation.message) };
  }
  return runs;
}

const reportUnfinished = ({ system, run }: Outcome): Finding => ({
  verdict: 'not checked',
  message: `A run of ${system.name} with ${system.nodes} nodes had not ended after ${run.events.length.toLocaleString('en')} events. Use fewer timers, and fewer messages from a node to itself.`,
});

function reportViolation({ system, run, violated }: Outcome, { nodes, depth }: Size): Finding {
  const property = violated as Property;
  const { byzantine } = run;
  const loyal = listLoyalLieutenants(run.end);
  const first = loyal[0] as (typeof loyal)[number];
  const expected = byzantine.includes(0) ? first.decided : system.inputs[0];
  const victim =
    loyal.find(({ decisions }) =>
      property.kind === 'eventually' ? decisions.length === 0 : decisions.some((value) => value !== expected),
    ) ?? first;
  const decided = (one: typeof first) =>
    `node ${one.node} decides ${one.decisions.map((value) => JSON.stringify(value)).join(' and then ')}`;
  const result =
    property.kind === 'eventually'
      ? `node ${victim.node} has not decided after ${system.until} ms`
      : property.name === 'IC2'
        ? `the loyal commander orders ${expected}, but ${decided(victim)}`
        : [...new Set([first, victim])].map(decided).join(', but ');
  const traitors =
    byzantine.length === 0
      ? 'no traitor'
      : `traitor${byzantine.length > 1 ? 's' : ''} ${formatList(byzantine.map(String))}`;

  const isLie = ({ from }: RunMessage) => byzantine.includes(from);
  const excerpts: [note: string, keeps: (message: RunMessage) => boolean][] = [
    ['', () => true],
    [" The diagram shows only the traitors' messages.", (one) => isLie(one)],
    [
      ` The diagram shows only the first two rounds of messages to node ${victim.node}.`,
      ({ to, sent }) => to === victim.node && sent < 2 * ROUND_MS,
    ],
  ];
  const [note, keeps] =
    excerpts.find(([, test], i) => {
      const count = run.messages.filter(test).length;
      return count <= MAX_DRAWN && (i === 0 || count > 0);
    }) ?? (excerpts.at(-1) as (typeof excerpts)[number]);
  return {
    verdict: 'wrong',
    property: property.name,
    message: `The run below violates '${property.name}' in OM(${depth}) with ${nodes} nodes and ${traitors}: ${result}. Arrows are labelled [path]: value.${note}`,
    run: { ...run, messages: run.messages.filter(keeps) },
    names: nameNodes(nodes, 'commander'),
    diagram: {
      label: (message) => `[${(message as Order).path}]: ${(message as Order).value}`,
      highlight: isLie,
      timerNames: false,
    },
    witness: createWitness(system, run, property),
  };
}

type Plan = readonly [nodes: number, listAttacks: (target: Target) => Iterable<Attack>];

/** Returns a function that lists `count` random attacks. */
const drawAttacks =
  (count: number) =>
  (target: Target): Attack[] => {
    const random = new Random(target.nodes, target.depth);
    return Array.from({ length: count }, (_, i) => drawAttack(target, random.restart(i)));
  };

/** Carries out the plans in order. `describe` gets the number of runs of each, for the text of a pass. */
function checkPlans(
  general: AnyRole,
  depth: number,
  plans: readonly Plan[],
  describe: (runs: readonly number[]) => string,
): Finding {
  const runs: number[] = [];
  for (const [nodes, listAttacks] of plans) {
    const result = attackGenerals(general, { nodes, depth }, listAttacks);
    if (typeof result !== 'number') return result;
    runs.push(result);
  }
  return { verdict: 'right', message: describe(runs) };
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export const checkOneTraitor = (general: AnyRole): Finding =>
  checkPlans(
    general,
    1,
    [
      [4, listValueAttacks],
      [4, drawAttacks(200)],
      [4, listDefaultSplits],
      [5, drawAttacks(150)],
      [6, drawAttacks(50)],
    ],
    ([all, ...sampled]) =>
      `Checked IC1, IC2 and termination exhaustively for the values and silences of one traitor among 4 nodes (${all} runs). Forgeries and larger systems were only sampled (${sum(sampled)} runs).`,
  );

const checkDepth =
  (depth: number, plans: readonly Plan[]) =>
  (answer: unknown): Finding =>
    checkPlans(
      createRole(answer, depth, 'myGeneral(m)'),
      depth,
      plans,
      (runs) => `The properties hold in ${sum(runs)} runs, which is not exhaustive.`,
    );

/** OM(m), as a function from m to a role. */
export const warmUpOral = assignment<(depth: number) => AnyRole>({
  name: 'warmUpOral',
  points: 0,
  checks: {
    'OM(1)': (answer) => checkOneTraitor(createRole(answer, 1, 'myGeneral(m)')),
    'OM(0)': checkDepth(0, [[3, () => VALUES.map((order) => ({ order, traitors: [], lies: [] }))]]),
    'OM(2)': checkDepth(2, [
      [7, (target) => [...listSplitAttacks(target), ...drawAttacks(30)(target)]],
      [8, drawAttacks(5)],
    ]),
    'OM(3)': checkDepth(3, [[10, (target) => [createSplitAttack(target)]]]),
  },
});
