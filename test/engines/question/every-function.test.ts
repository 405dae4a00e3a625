/**
 * Questions whose answers theory gives, asked of every function and in every form that can express them. A call either answers, or is
 * refused with a completed call that does.
 */
// @module-tag long
import { describe, expect, test } from 'vitest';
import * as q from '../../../src/index.js';
import { runsReleaseTier } from '../../support/release-tier.js';
import { captureWarnings } from '../compare/protocols.js';
import { paste } from './completed-call.js';

type Parameters = { readonly [name: string]: number };

/** A way to hand a protocol over. */
interface Form {
  readonly build: (parameters: Parameters) => q.System;
  /** The grid's parameters that stand for the same system. */
  readonly given?: Parameters;
  /** Set if it only makes sense with a grid. */
  readonly needsGrid?: true;
  /** The outcome that measures success. */
  readonly outcome: string;
}

interface Question {
  readonly loss?: number;
  readonly down?: number;
  readonly crashed?: number;
  readonly traitors?: number;
  /** Faults that the system itself declares. */
  readonly network?: object;
  readonly lacksInputs?: true;
  /** The probability of success, or whether every run succeeds. */
  readonly answer: number | boolean;
}

interface Protocol {
  readonly forms: { readonly [name: string]: Form };
  readonly properties: readonly q.Property[];
  /** Whether it relies on its timers, which only `timing` lets a search respect. */
  readonly isSynchronous: boolean;
  readonly questions: readonly Question[];
}

const NODES = 3;
const ORDER = [1, null, null];

const agree = ({ nodes }: q.End) =>
  nodes.every((node) => node.crashed || node.decided !== undefined) &&
  new Set(nodes.filter(({ crashed }) => !crashed).map(({ decided }) => decided)).size === 1;
const leaderDecides = ({ nodes }: q.End) => nodes[0]?.decided !== undefined;

const own = (role: q.AnyRole, inputs: q.Value[], ok: (end: q.End) => boolean): Form => ({
  build: ({ nodes }) => q.system({ nodes: nodes as number, role, inputs, outcomes: { ok } }),
  outcome: 'ok',
});

function listBuiltInForms(experiment: Form['build'], outcome: string, given: Parameters = {}) {
  const build: Form['build'] = ({ nodes }) => experiment({ nodes: nodes as number, ...given });
  return {
    'the experiment': { build: experiment, given, outcome, needsGrid: true },
    'a function': { build, outcome },
    'a renamed copy': { build: (size) => q.system({ ...build(size), name: 'mine' }), outcome },
    'a function that hands `loss` on': {
      build: ({ nodes, loss = 0 }) => experiment({ nodes: nodes as number, loss, ...given }),
      outcome,
      needsGrid: true,
    },
  } satisfies Protocol['forms'];
}

const floodInRounds = q.inRounds({
  rounds: 1,
  values: [0, 1],
  send: (_me, _round, node) => node.input,
  receive: (_me, heard, _round, node) => node.decide(heard.includes(0) ? 0 : node.input),
});

const floodMachine = q.machine<{ least: number }, { type: 'Bit'; bit: number }, number>({
  state: ({ input }) => ({ least: input }),
  start(me, node) {
    node.broadcast({ type: 'Bit', bit: me.least });
    node.setTimer('end', 2);
  },
  on: {
    Bit(me, { bit }) {
      if (bit === 0) me.least = 0;
    },
  },
  timer: { end: (me, node) => node.decide(me.least) },
});

const announcer = q.machine<object, { type: 'Bit'; bit: number }, number>({
  state: () => ({}),
  start(_me, node) {
    if (node.id === 0) node.toEveryone({ type: 'Bit', bit: node.input });
  },
  on: {
    Bit(_me, { bit }, from, node) {
      if (from === 0 && (bit === 0 || bit === 1)) node.decide(bit);
    },
  },
});

type PaxosMessage = { type: 'Collect' } | { type: 'Last' } | { type: 'Begin' } | { type: 'Accept' };

/** Only its leader decides, so the default of consensus is refused. */
const paxosNode = q.machine<{ lasts: number; accepts: number }, PaxosMessage, number>({
  state: () => ({ lasts: 0, accepts: 0 }),
  start(_me, node) {
    if (node.id === 0) node.toEveryone({ type: 'Collect' });
  },
  on: {
    Collect: (_me, _message, from, node) => node.send(from, { type: 'Last' }),
    Last(me, _message, _from, node) {
      if (++me.lasts === 2) node.toEveryone({ type: 'Begin' });
    },
    Begin: (_me, _message, from, node) => node.send(from, { type: 'Accept' }),
    Accept(me, _message, _from, node) {
      if (++me.accepts === 2) node.decide(node.input);
    },
  },
});

/** In each of two phases, the leader needs a round trip with one of two followers. */
const PAXOS_RATE = (1 - (1 - 0.7 ** 2) ** 2) ** 2;

const PROTOCOLS: { readonly [name: string]: Protocol } = {
  'one round of flooding': {
    forms: {
      ...listBuiltInForms(q.floodSet, 'agreed', { rounds: 1 }),
      inRounds: own(floodInRounds, [0, 1, 1], agree),
      machine: own(floodMachine, [0, 1, 1], agree),
    },
    properties: [q.consistency, q.unanimity, q.termination],
    isSynchronous: true,
    questions: [
      { answer: true },
      // Both other nodes must hear the only 0.
      { loss: 0.3, answer: 0.7 ** 2 },
      { network: { loss: 0.3 }, answer: 0.7 ** 2 },
      // One crash needs two rounds, unless it comes before the first.
      { crashed: 1, answer: false },
      { crashed: 1, lacksInputs: true, answer: false },
      { down: 1, answer: true },
      { traitors: 1, answer: false },
    ],
  },
  'a plain broadcast': {
    forms: { machine: own(announcer, ORDER, agree) },
    properties: [q.consistency, q.obedience, q.totality],
    isSynchronous: false,
    questions: [
      { answer: true },
      { loss: 0.2, answer: 0.8 ** 2 },
      { network: { delay: q.uniform(1, 3), lifetime: 2 }, answer: 0.5 ** 2 },
      { crashed: 1, answer: false },
      { down: 1, answer: true },
      { traitors: 1, answer: false },
    ],
  },
  'one round of Paxos': {
    forms: { ...listBuiltInForms(q.paxosRound, 'success'), machine: own(paxosNode, ORDER, leaderDecides) },
    properties: [q.consistency, q.atEnd('the leader decides', leaderDecides)],
    isSynchronous: false,
    questions: [
      { answer: true },
      { loss: 0.3, answer: PAXOS_RATE },
      { network: { loss: 0.3 }, answer: PAXOS_RATE },
      { crashed: 1, answer: false },
      { down: 1, answer: true },
      { down: 2, answer: false },
    ],
  },
};

interface Cell extends Question {
  readonly protocol: Protocol;
  readonly form: Form;
  readonly isStated: boolean;
}

const TRIALS = 1_000;

const omitUndefined = (fields: object): Parameters =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));

/** Returns the function of a cell, whose systems have the cell's own faults. */
function toFunction({ form, network, lacksInputs }: Cell): Form['build'] {
  if (!network && !lacksInputs) return form.build;
  return ({ nodes }) => {
    const built = form.build({ nodes: nodes as number });
    return q.system({
      ...built,
      ...(network && { network: { ...built.network, ...network } }),
      ...(lacksInputs && { inputs: built.inputs.map(() => null) }),
    });
  };
}

/** Returns the system of a cell, into which `loss` and `down` are written. */
function toSystem(cell: Cell): q.System {
  const { loss, down } = cell;
  const built = toFunction({ ...cell, ...(loss && { network: { loss } }) })({ nodes: NODES });
  const crash = Array.from({ length: down ?? 0 }, (_, i) => ({ node: NODES - 1 - i, at: 0 }));
  return down ? q.system({ ...built, faults: { crash } }) : built;
}

const toGrid = ({ form, loss, down, crashed, traitors }: Cell) =>
  omitUndefined({ nodes: NODES, ...form.given, loss, down, crashed, traitors });

const state = ({ isStated, protocol }: Cell) => (isStated ? { properties: protocol.properties } : {});

const toBudget = ({ crashed, traitors }: Cell) =>
  (crashed || traitors) && { faults: omitUndefined({ crash: crashed, byzantine: traitors }) };

/** A search that finds nothing uses all its steps. */
const limit = ({ answer }: Cell) => ({ limits: { steps: answer === true ? 2_000 : 50_000 }, workers: 1 });

const isMeasured = (cell: Cell) => !cell.isStated && !cell.crashed && !cell.traitors;
const isSearched = (cell: Cell) => !cell.loss && !cell.down;

interface Asker {
  readonly canAsk: (cell: Cell) => boolean;
  /** Returns the function, its first argument and the others. */
  readonly pose: (
    cell: Cell,
  ) => [ask: (...given: never[]) => unknown, protocol: unknown, ...others: object[]];
}

const ASKERS: { readonly [name: string]: Asker } = {
  sample: {
    canAsk: (cell) => isMeasured(cell) && !cell.form.needsGrid,
    pose: (cell) => [q.sample, toSystem(cell), { trials: TRIALS }],
  },
  solve: {
    canAsk: (cell) => isMeasured(cell) && !cell.form.needsGrid && !Object.hasOwn(cell.network ?? {}, 'delay'),
    pose: (cell) => [q.solve, toSystem(cell), {}],
  },
  sweep: {
    canAsk: isMeasured,
    pose: (cell) => [q.sweep, toFunction(cell), toGrid(cell), { trials: TRIALS }],
  },
  compare: {
    canAsk: () => true,
    pose: (cell) => {
      const trials = typeof cell.answer === 'number' ? TRIALS : 20;
      return [q.compare, toFunction(cell), toGrid(cell), { ...state(cell), trials, workers: 1 }];
    },
  },
  tolerance: {
    canAsk: (cell) => isSearched(cell) && Object.keys(cell.form.given ?? {}).length === 0,
    pose: (cell) => {
      const faulty = cell.crashed ? { crashed: [cell.crashed] } : { traitors: [cell.traitors ?? 0] };
      return [
        q.tolerance,
        toFunction(cell),
        { nodes: [NODES], ...faulty },
        { ...state(cell), ...limit(cell) },
      ];
    },
  },
  fuzz: {
    canAsk: (cell) => isSearched(cell) && cell.isStated && !cell.form.needsGrid,
    pose: (cell) => {
      const timing = cell.protocol.isSynchronous && { timing: 'synchronous' };
      return [
        q.fuzz,
        toSystem(cell),
        { ...state(cell), ...toBudget(cell), ...timing, ...limit(cell), failFast: true },
      ];
    },
  },
  explore: {
    canAsk: (cell) => ASKERS.fuzz!.canAsk(cell) && !cell.protocol.isSynchronous && !cell.traitors,
    pose: (cell) => [q.explore, toSystem(cell), { ...state(cell), ...toBudget(cell) }],
  },
};

/** Reads the rate of success from any result, or else whether no violation was found. */
// biome-ignore lint/suspicious/noExplicitAny: a refusal may lead to any function
function readAnswer(result: any, { form, loss, network }: Cell): number | boolean {
  if (Array.isArray(result)) return result[0].success?.rate ?? result[0].verdict !== 'violated';
  if (result.properties) return result.properties.every(({ verdict }: q.Verdict) => verdict !== 'violated');
  const outcome = (result.points?.[0].sample ?? result).outcomes[form.outcome];
  return outcome.rate ?? outcome.at(loss ?? Reflect.get(network ?? {}, 'loss') ?? 0).value;
}

function ask(asker: Asker, cell: Cell): number | boolean {
  const [call, protocol, ...others] = asker.pose(cell);
  try {
    return readAnswer(call(...([protocol, ...others] as never[])), cell);
  } catch (error) {
    if (!(error instanceof q.ArgumentError)) throw error;
    return readAnswer(paste(error.message, { protocol, options: others.at(-1) as object }), cell);
  }
}

/** The release tier adds the remaining forms. */
const FORMS_IN_CI = ['the experiment', 'a renamed copy', 'inRounds', 'machine'];

for (const [title, protocol] of Object.entries(PROTOCOLS))
  describe(title, () => {
    for (const question of protocol.questions)
      for (const [formName, form] of Object.entries(protocol.forms)) {
        const { answer, ...faults } = question;
        if (!runsReleaseTier && !FORMS_IN_CI.includes(formName)) continue;
        if ((question.network && form.needsGrid) || (question.lacksInputs && form.outcome !== 'ok')) continue;
        const cases = Object.entries(ASKERS).flatMap(([name, asker]) =>
          [false, true]
            .map(
              (isStated) =>
                [
                  name,
                  isStated ? 'stated' : 'default',
                  asker,
                  { ...question, protocol, form, isStated },
                ] as const,
            )
            .filter(([, , , cell]) => asker.canAsk(cell)),
        );
        test.each(cases)(
          `as ${formName}, with ${JSON.stringify(faults)}: %s, %s properties`,
          (_, __, asker, cell) => {
            captureWarnings();
            const got = ask(asker, cell);
            if (typeof got === 'boolean') expect(got).toBe(answer === true);
            else if (typeof answer === 'boolean') expect(got > 1 - 1e-9).toBe(answer);
            else
              expect(Math.abs(got - answer)).toBeLessThan(4.5 * Math.sqrt((answer * (1 - answer)) / TRIALS));
          },
        );
      }
  });

test('a crash by chance does not count towards the size of a protocol, in any function', () => {
  captureWarnings();
  const crash = [2, 3].map((node) => ({ node, at: 100, chance: 0.5 }));
  const built = q.system({ ...q.floodSet({ nodes: 4 }), faults: { crash } });
  // The default size is two rounds, in each of which four nodes tell three others. The crashes come too late to save a message.
  expect(q.compare(built, {}, { trials: 20 })[0]?.messages?.mean).toBe(2 * 4 * 3);
  expect(q.sample(built, { trials: 20 }).outcomes.agreed?.rate).toBe(1);
});
