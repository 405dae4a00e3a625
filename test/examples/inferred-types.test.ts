/** Calls that a student writes without types compile in a cell, and the advice on the others works when it is typed. */
import { expect, test } from 'vitest';
import { prepareReview } from '../../kernel/test/diagnostics/review-cells.js';

const SETUP = `
import { always, atEnd, booksAgree, compare, cutAt, cutWhen, eventually, explore, historyOf, machine, moneyIn, readRows, role, run } from 'quorumlab';
import { sample, snapshot, snapshotIn, snapshotOf, sometimes, sweep, system, table, tolerance, totalIn, type End, type System } from 'quorumlab';
import { lossCurve, type LossCurveOptions, type Outcomes, twoGeneralsResend } from 'quorumlab';
type Worker = { served: boolean };
const worker = machine<Worker, never>({ state: () => ({ served: true }) });
const bank = run(snapshot({ nodes: 3, loss: 0 }));
const stored = snapshotOf(bank, 1);
`;

const READS_STATE = '({ nodes }) => nodes.every((node) => node.state.served)';
const SYSTEM = `system({ nodes: 2, role: worker, outcomes: { done: ${READS_STATE} } })`;
const BUILDER = `({ nodes }) => ${SYSTEM.replace('nodes: 2', 'nodes')}`;

const declareOutcome = (outcome: string): string =>
  `const typed: Outcomes<'some', unknown> = { some: ${outcome} };`;

const OUTCOMES_OF_1_6 = [
  'typed.some(bank.end)',
  'Object.values(typed).every((holds) => holds(bank.end))',
  'const plain: { some: (end: End) => boolean } = typed;',
  `${SYSTEM}.outcomes.done(bank.end)`,
].map((use) => declareOutcome('(end) => end.nodes.length > 0') + use);

const OUTCOMES_OF_1_7 = [
  '(end, { inputs }) => inputs.length === end.nodes.length',
  '(end, given) => given.nodes === end.nodes.length',
  '(end: End, given: System) => given.nodes === end.nodes.length',
  '(end: End, given?: System) => given?.nodes === end.nodes.length',
  '(end: End, quorum?: number) => end.nodes.length >= (quorum ?? 2)',
].map(
  (outcome) =>
    `${declareOutcome(outcome)} const own = system({ nodes: 2, role: worker, outcomes: typed }); typed.some(bank.end, own); own.outcomes.some(bank.end, own); sample({ ...own, outcomes: { ...own.outcomes, more: (end, given) => given?.nodes === 2 } })`,
);

/** The rewrites in the upgrade steps. */
const UPGRADED_OUTCOMES = [
  'system({ nodes: 2, role: worker, outcomes: { enough: (end: End, quorum: number = 3) => end.nodes.length >= quorum } })',
  `[bank.end].filter((end) => ${SYSTEM}.outcomes.done(end))`,
];

const FORMULAS = [
  'exact: (row) => 1 - row.loss ** row.tries',
  "exact: ({ loss }) => 1 - loss, outcomes: 'success'",
  'exact: () => 0.5',
  'exact: (row: { loss: number; tries: number }) => 1 - row.loss ** row.tries',
  "exact: (row) => (row.protocol === 'mine' ? 1 - row.loss : {})",
  'exact: (row) => ({ success: 1 - row.loss })',
  'exact: ({ loss }) => ({ success: 1 - (loss as number) })',
].map((options) => `lossCurve(compare(twoGeneralsResend, { tries: [1, 3], loss: [0, 1] }), { ${options} })`);

const READ_FORMULAS = [
  "const read = ({ exact }: LossCurveOptions) => { const rate = exact ? exact({}) : 0; return typeof rate === 'number' ? rate : rate.mine; };",
  'const createOptions = <Outcome extends string>(rate: number): LossCurveOptions<Outcome> => ({ exact: () => rate });',
];

const ACCEPTED = [
  ...OUTCOMES_OF_1_6,
  ...OUTCOMES_OF_1_7,
  ...UPGRADED_OUTCOMES,
  ...FORMULAS,
  ...READ_FORMULAS,
  'lossCurve(sweep(twoGeneralsResend, { loss: [0, 1] }), { exact: (row) => 1 - row.loss })',
  'system({ nodes: 2, role: worker, outcomes: { valid: ({ nodes }, { inputs }) => inputs.some((one) => one === nodes[0].decided) } })',
  'const enough = (end: End, quorum = 2) => end.nodes.length >= quorum; sample(system({ nodes: 2, role: worker, outcomes: { enough } })).enough.rate',
  `compare(${BUILDER}, { nodes: 2 })`,
  `compare({ Lock: ${BUILDER} }, { nodes: 2 })`,
  `compare([${BUILDER}], { nodes: 2 })`,
  'compare(() => system({ nodes: 2, role: worker, measures: { served: (end) => end.nodes.filter((n) => n.state.served).length } }), {})',
  `sweep(${BUILDER}, { nodes: 2 }).points[0].sample.done.rate`,
  `tolerance(${BUILDER}, { nodes: [4], traitors: [1] })`,
  `sample(${SYSTEM}).done.rate`,
  `explore(${SYSTEM})`,
  `const build = (): System => ${SYSTEM};`,
  ...['always', 'atEnd', 'eventually', 'sometimes'].map(
    (kind) => `compare(${BUILDER}, { nodes: 2 }, { properties: [${kind}('served', ${READS_STATE})] })`,
  ),
  'moneyIn(stored); booksAgree(stored)',
  'const recorded = snapshotIn(bank.end, 1); moneyIn(recorded)',
  'stored.states.map((account) => account.balance)',
  ...['stored', 'snapshotOf(bank, 1)', 'snapshotIn(bank.end, 1)'].map(
    (given) =>
      `totalIn(${given}, { state: (account) => account.balance, message: (transfer) => transfer.amount })`,
  ),
  'cutAt(bank, 3).states[0].balance',
  'cutWhen(bank, (state) => state.done)',
  'historyOf(bank, (state) => state.calls)',
  "table(readRows('in.csv'))",
  "table(readRows('in.csv'), { columns: ['nodes'] })",
  "const rows: { nodes: number }[] = readRows('in.csv'); table(rows)",
  `table({ first: explore(${SYSTEM}) })`,
];

const MISSPELT = [
  declareOutcome('(end, given) => given.inputss.length > 0'),
  `sweep(${BUILDER}, { nodes: 2 }).points[0].sample.donne`,
  `sample(${SYSTEM}).donne`,
  `system<'done', Worker>({ nodes: 2, role: worker, outcomes: { done: (end) => end.nodes[0].state.serve } })`,
  'compare(() => system({ nodes: 2, role: worker, outcomes: { done: (end: End<Worker>) => end.nodes[0].state.serve } }), {})',
  "always<Worker>('served', (end) => end.nodes[0].state.serve)",
  "readRows<{ nodes: number }>('in.csv')[0].nodess",
];

const NARROW = 'machine({ state: () => ({ value: null }), start(me) { me.value = 1; } })';

const ADVISED = [
  NARROW,
  `system({ nodes: 2, role: ${NARROW} })`,
  `compare({ Mine: ({ nodes }) => system({ nodes, role: ${NARROW} }) }, { nodes: 2 })`,
  'machine({ state: () => ({ seen: [] }), on: { Vote(me, { bit }, from, node) { me.seen.push(bit + node.input); } } })',
  "machine<{}, { type: 'Vote'; bit: number }>({ state: () => ({}), start(me, node) { node.broadcast({ type: 'Vote', bit: node.input }); } })",
  'role<{ bit: number }, never>({ start: (self) => ({ bit: self.input }) })',
  'role({ start: () => ({ seen: [] }), on: { Vote: (me, vote) => ({ seen: me.seen.concat(vote.bit) }) } })',
];

const review = prepareReview([...ACCEPTED, ...MISSPELT, ...ADVISED].map((code) => SETUP + code));

test.each(ACCEPTED)('%j compiles', (code) => {
  expect(review(SETUP + code)).toMatchObject({ errors: [], warnings: [] });
});

test.each(MISSPELT)('the misspelt name in %j is caught', (code) => {
  expect(review(SETUP + code).errors).toEqual([expect.stringContaining('Did you mean')]);
});

test('the advice on the types of a role compiles when it is typed', () => {
  const corrected = ADVISED.map((code) => {
    const [, callee, types] = /Write (\w+)(<.*>)\(…\)/.exec(review(SETUP + code).errors.join('\n')) ?? [];
    return SETUP + code.replace(new RegExp(`${callee}(<.*>)?\\(`), `${callee}${types}(`);
  });
  const reviewAgain = prepareReview(corrected);
  expect(corrected.map((code) => reviewAgain(code).errors)).toEqual(ADVISED.map(() => []));
});
