/** An answer that `inRounds` has made gets the verdict of a notebook, including its proof. */
// @module-tag long
import { expect, test } from 'vitest';
import { Random } from '../../src/engines/random/random.js';
import { type CourseChecks, findCheck } from '../../src/grading/cells/find-assignments.js';
import * as library from '../../src/index.js';
import { chooseByTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { gradeSources } from './grade-sources.js';

const NAMES = 'compare, consistency, fuzz, inRounds, system, termination, tolerance, unanimity, verify';

/** `attack` searches one size, and `report` makes a message of its whole row. */
const createCourse = (check: string): CourseChecks => ({
  points: {},
  program: `const { assignment, ${NAMES} } = require('quorumlab');
    const attack = (build, nodes = 4, traitors = 1, options = {}) =>
      tolerance(build, { nodes: [nodes], traitors: [traitors] }, { workers: 1, limits: { steps: 300 }, ...options })[0];
    const withRole = (role) => ({ nodes }) => system({ nodes, role });
    const report = ({ verdict, proved, property, search, steps, values, whyNoProof, attack }) => ({
      verdict: proved ? 'right' : 'wrong',
      message: JSON.stringify({ verdict, property, search, steps, values, whyNoProof, moves: attack?.moves }),
    });
    module.exports.default = [{ own: assignment({ name: 'own', points: 4, checks: (answer) => ${check} }) }];`,
});

const grade = async (check: string, answer: string) =>
  (await gradeSources([`check.own(${answer});`], { course: createCourse(check) }))[0];

/** Expects the same verdict and message from the grader as from a direct call, and returns them. */
async function gradeBothWays(check: string, answer: string): Promise<{ verdict: string; message: string }> {
  const value = new Function('library', `const { ${NAMES}, decide } = library; return ${answer}`)(library);
  const { verdict = '', message = '' } = findCheck('own', createCourse(check))?.(value) ?? {};
  expect(await grade(check, answer), answer).toMatchObject({ verdict, message });
  return { verdict, message };
}

/** Berman, Garay and Perry's phase king, which tolerates one traitor among four nodes if `sure` is 3. */
const defineKing = (sure = 3): string => `{
  rounds: 6,
  values: [0, 1],
  state: ({ input }) => ({ bit: input, proposal: null, isSure: false }),
  send: (me, round, node) => (round % 3 === 2 ? me.proposal : round % 3 === 1 || node.id === round / 3 - 1 ? me.bit : null),
  receive(me, heard, round, node) {
    const count = (bit) => heard.filter((one) => one === bit).length;
    const find = (least) => [0, 1].find((bit) => count(bit) >= least) ?? null;
    if (round % 3 === 1) me.proposal = find(3);
    else if (round % 3 === 2) {
      me.bit = find(2) ?? me.bit;
      me.isSure = count(me.bit) >= ${sure};
    } else if (!me.isSure) me.bit = heard[round / 3 - 1] ?? 0;
    if (round === 6) node.decide(me.bit);
  },
}`;
const CONSTANT =
  '{ rounds: 1, values: [0, 1], send: () => null, receive: (me, heard, round, node) => node.decide(0) }';

/** Decides the majority of the inputs. Without traitors, that is consensus. */
const defineVote = ({ state = '{}', before = '' } = {}): string => `{
  rounds: 2,
  values: [0, 1],
  state: ({ input }) => (${state}),
  send: (me, round, node) => node.input,
  receive(me, heard, round, node) {
    ${before};
    if (round === 2) node.decide(heard.filter((bit) => bit === 1).length > node.nodes / 2 ? 1 : 0);
  },
}`;
const CHECK_VOTE = 'report(attack(withRole(answer), 3, 0))';

test('a check that requires a proof passes the phase king, and fails a broken and a constant one', async () => {
  const results = [];
  for (const definition of [defineKing(), defineKing(2), CONSTANT])
    results.push(await gradeBothWays('report(attack(withRole(answer)))', `inRounds(${definition})`));
  expect(results).toMatchObject([
    { verdict: 'right' },
    { verdict: 'wrong', message: expect.stringContaining('consistency') },
    { verdict: 'wrong', message: expect.stringContaining('unanimity') },
  ]);
});

const PROPERTIES = 'properties: [consistency, unanimity, termination]';
const TIMED = `${PROPERTIES}, timing: 'synchronous'`;

test.for<[what: string, check: string]>([
  ['properties', `attack(withRole(answer), 3, 0, { ${PROPERTIES} }).verdict !== 'violated'`],
  ['properties and timing', `attack(withRole(answer), 3, 0, { ${TIMED} }).verdict !== 'violated'`],
  [
    'verify',
    `verify(system({ nodes: 3, role: answer }), { engine: fuzz, ${TIMED}, values: [0, 1], limits: { steps: 500 } })`,
  ],
])('a check with %s tells a vote from a constant, as in a notebook', async ([, check]) => {
  expect((await gradeBothWays(check, `inRounds(${defineVote()})`)).verdict).toBe('right');
  expect((await gradeBothWays(check, `inRounds(${CONSTANT})`)).verdict).toBe('wrong');
});

test('compare measures the same rates in the grader, with a traitor and with loss', async () => {
  const rows = `compare({ mine: withRole(answer) }, { nodes: [3], traitors: [0, 1], loss: [0, 0.2] }, { trials: 20, workers: 1, limits: { steps: 300 } })`;
  const check = `${rows}.map(({ success }) => success.rate).join()`;
  // One traitor can always split a vote of three.
  expect((await gradeBothWays(check, `inRounds(${defineVote()})`)).message.split(',')).toEqual(
    expect.arrayContaining(['1', '0']),
  );
});

/** The ways to hand in a definition `D`, each with the check's way to build a system from that. */
const FORMS: readonly (readonly [answer: string, build: string])[] = [
  ['inRounds(D)', 'withRole(answer)'],
  ['() => inRounds(D)', 'withRole(answer)'],
  ['({ nodes }) => system({ nodes, role: inRounds(D) })', 'answer'],
  ['({ nodes }) => system({ nodes, role: () => inRounds(D), inputs: [1, 0, 1] })', 'answer'],
  ['D', 'withRole(inRounds(answer))'],
  ['D', 'withRole(inRounds({ ...answer, state: ({ input }) => ({ bit: input, log: [] }) }))'],
];

function generateDefinition(random: Random): string {
  const pick = (...choices: string[]): string => choices[random.below(choices.length)] as string;
  const isWrapped = random.below(2) === 0;
  const rounds = 1 + random.below(2);
  const values = isWrapped ? '[{ bit: 0, tag: "a" }, { bit: 1, tag: "a" }]' : '[0, 1]';
  const said = pick('me.bit', 'me.bit', 'node.input');
  return `{
    rounds: ${rounds},
    values: ${pick('', '() => ')}${values},
    state: ({ input }) => ({ bit: input, log: [] }),
    send: (me, round, node) => (${isWrapped ? `{ tag: 'a', bit: ${said} }` : said}),
    receive(me, heard, round, node) {
      ${pick('', 'heard.reverse()', 'heard.pop()', 'me.log.push(heard[0])', 'me.first = heard[0]; me.log = heard')};
      const bits = heard.map((one) => ${isWrapped ? 'one?.bit' : 'one'} ?? ${pick('0', 'me.bit', 'node.input')});
      me.bit = ${pick('Math.min(...bits)', 'bits[0]', 'bits.sort()[1]', 'bits[node.id] ?? 0')};
      if (${pick(`round === ${rounds}`, `round === ${rounds}`, 'true')}) node.decide(me.bit);
    },
  }`;
}

test('generated protocols get the same row in the grader, in whichever form they are handed in', async () => {
  const note = requireCases('proved', 'broken', 'proved with a late input');
  const random = new Random(1);
  for (let i = 0; i < chooseByTier({ ci: 15, release: 30 }); i++) {
    const [form, build] = FORMS[i % FORMS.length] as (typeof FORMS)[number];
    const definition = generateDefinition(random);
    const check = `report(attack(${build}, 3, ${Number(random.below(3) === 0)}))`;
    const { verdict, message } = await gradeBothWays(check, form.replace('D', definition));
    expect(message).toContain('"search":"exact"');
    note(verdict === 'right' ? 'proved' : 'broken');
    note('proved with a late input', verdict === 'right' && definition.includes('?? node.input'));
  }
});

test('nodes may have different roles', async () => {
  const answer = `(id) => inRounds(id === 0 ? ${CONSTANT.replace('rounds: 1', 'rounds: 2')} : ${defineVote()})`;
  expect((await gradeBothWays(CHECK_VOTE, answer)).message).toContain('"search":"exact"');
});

test("the answer's own outcome is judged on as few runs as in a notebook, whether or not it reads the states", async () => {
  const check = `{
    let calls = 0;
    // A property that counts by itself would keep state, which stops a proof.
    const count = () => calls++;
    const mine = answer();
    const agreed = require('quorumlab').atEnd('agreed', (end) => (count(), mine.outcomes.agreed(end)));
    return { verdict: attack(() => mine, 3, 0, { properties: [agreed] }).proved ? 'right' : 'wrong', message: String(calls) };
  }`;
  const role = `inRounds(${defineVote({ before: 'me.first = heard[0]; me.last = heard[2]' })})`;
  for (const field of ['decided', 'state.first']) {
    const agreed = `({ nodes }) => nodes.every((node) => node.${field} === nodes[0].${field})`;
    const answer = `() => system({ nodes: 3, role: ${role}, outcomes: { agreed: ${agreed} } })`;
    expect((await gradeBothWays(check.replace('[agreed]', '[agreed], values: [0, 1]'), answer)).verdict).toBe(
      'right',
    );
  }
});

test.for<[what: string, change: string, isProved: boolean]>([
  ['copied', '({ ...role, on: { ...role.on } })', true],
  ['given another timer', '({ ...role, timer: { endOfRound: (me) => [me, decide(0)] } })', false],
  ['given a wrapped start', '({ ...role, start: (self) => role.start(self) })', false],
  ['given a further handler', '({ ...role, on: { ...role.on, Other: (me) => me } })', false],
  ["given another role's timer", `({ ...role, timer: inRounds(${CONSTANT}).timer })`, false],
])('a role that was %s is searched as in a notebook', async ([, change, isProved]) => {
  const check = `report(attack(withRole(answer), 3, 0, { ${TIMED}, values: [0, 1] }))`;
  const { verdict } = await gradeBothWays(check, `((role) => ${change})(inRounds(${defineVote()}))`);
  expect(verdict).toBe(isProved ? 'right' : 'wrong');
});

test.for<[what: string, parts: Parameters<typeof defineVote>[0], message: RegExp]>([
  [
    'changes a shared array',
    { state: '{ rows: Array(2).fill([]) }', before: 'me.rows[0].push(1)' },
    /same object/,
  ],
  ['sends by itself', { before: 'node.broadcast({ type: "Hello" })' }, /can only decide/],
  ['draws a random number', { before: 'me.coin = Math.random() < 2' }, /Math\.random/],
  [
    'lists keys in their order',
    { state: '{ b: { x: 0, y: 0 } }', before: 'me.a = Object.keys(me.b)' },
    /order of keys/,
  ],
])('a handler that %s gets the feedback of a notebook', async ([, parts, message]) => {
  expect((await gradeBothWays(CHECK_VOTE, `inRounds(${defineVote(parts)})`)).message).toMatch(message);
  await gradeBothWays(CHECK_VOTE.replace('answer', 'inRounds(answer)'), defineVote(parts));
});

test('a handler cannot hide that it reads its input by catching an error', async () => {
  const before = 'try { if (round === 2 && node.input === 1) node.decide(1); } catch {}';
  const definition = defineVote({ before }).replace(
    '=> node.input',
    '=> (round === 1 ? node.input : me.first)',
  );
  const answer = `inRounds(${definition.replace('try', 'me.first ??= heard[0]; try')})`;
  expect((await gradeBothWays(CHECK_VOTE, answer)).message).toContain('consistency');
});

test.for<[limit: string, before: string]>([
  ['steps', 'for (;;);'],
  ['memory', 'for (const all = []; ; ) all.push(new ArrayBuffer(1e7))'],
  ['stack', '(function recurse() { recurse(); })()'],
  ['output', "me.text = 'x'.repeat(2e6)"],
])('a search that exceeds the limit on %s goes to the teacher', async ([limit, before]) => {
  const definition = defineVote({ before: `if (round === 2) { ${before} }` });
  for (const [form, build] of [FORMS[0], FORMS[4], FORMS[5]] as (typeof FORMS)[number][]) {
    expect(
      await grade(`attack(${build}, 3, 0).proved === true`, form.replace('D', definition)),
    ).toMatchObject({
      verdict: 'by hand',
      message: expect.stringContaining(`limit on ${limit}`),
    });
  }
});

test('an answer that changes its input goes to the teacher', async () => {
  const check = 'report(attack(withRole(answer), 3, 0, { values: [[0], [1]] }))';
  const answer = `inRounds(${defineVote().replace('=> node.input', '=> node.input.pop()')})`;
  expect(await grade(check, answer)).toMatchObject({ verdict: 'by hand' });
});
