/** Generated handlers run as a machine in every engine, and on plain objects. The machine must agree, or be refused. */
// @module-tag long
import { expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { machine } from '../../src/model/machine/machine.js';
import { system } from '../../src/model/system.js';
import { canonicalJson } from '../../src/model/values/value.js';
import { ProtocolError } from '../../src/util/arguments/errors.js';
import { Draw } from '../engines/draw.js';

// biome-ignore lint/suspicious/noExplicitAny: the handlers are generated
type Any = any;

const PROGRAMS = Number(process.env.QUORUMLAB_TEST_PROGRAMS ?? 60);
const STEPS = 3;
const FRESH = '{ n: 0, list: [] }';
const PLACES = ['me.a', 'me.b', 'me.log[0]', 'me.log[1]'];
const INPUT = { job: { n: 0, list: [] } };

/** A step stores a constant last, because changing one in the step that stores it is a write to an outside variable. */
function drawStep(draw: Draw, mayChange: boolean): string {
  const place = () => draw.one(PLACES);
  const readable = () => draw.one([...PLACES, 'node.input.job', 'message.item']);
  const share = () => [
    `${place()} = ${readable()};`,
    `${place()} = { ...${readable()} };`,
    `${place()} = ${draw.one([FRESH, `structuredClone(${readable()})`])};`,
    `me.log = Array(2).fill(${readable()});`,
    `me.seen = ${readable()}.n + ${readable()}.list.length + CONSTANT.n;`,
  ];
  const change = () => [
    `${readable()}.n += 1;`,
    `${readable()}.list.push(1);`,
    `me.seen = me.log.indexOf(${readable()}) + 2 * (${place()} === CONSTANT);`,
    draw.one([
      `${place()} = Object.freeze(${FRESH});`,
      `${place()} = { list: [], get n() { return this.list.length; } };`,
      `${place()} = Object.assign(Object.create(null), ${FRESH});`,
      `me.seen = Number('toString' in ${place()});`,
      'me.seen = 1 / me.seen < 0 ? 7 : -0;',
      ...Array(5).fill(''),
    ]),
  ];
  const body = draw.times(1 + draw.below(2), () => draw.one([...share(), ...(mayChange ? change() : [])]));
  return body.join(' ') + (draw.chance(0.1) ? ` ${place()} = CONSTANT;` : '');
}

/** Each step has two branches, which a coin chooses between. */
function drawProgram(draw: Draw, mayChange: boolean): string {
  const part = () => draw.one([FRESH, FRESH, FRESH, FRESH, 'local', 'input.job', 'CONSTANT']);
  const branch = () => `(me, message, node) => { ${drawStep(draw, mayChange)} }`;
  return `const CONSTANT = ${FRESH};
    return {
      state({ input }) { const local = ${FRESH}; return { step: 0, seen: 0, a: ${part()}, b: ${part()}, log: [${part()}, ${FRESH}] }; },
      steps: [${draw.times(STEPS, () => `[${branch()}, ${branch()}]`).join(',\n')}],
    };`;
}

const copy = (value: unknown): Any => JSON.parse(JSON.stringify(value));
const describeState = (me: unknown): string => canonicalJson(copy(me), 'me');

/** Lists the states after each step. With `forgets`, nothing but the data of the state survives a step. */
function runPlainly(source: string, faces: readonly number[], forgets = false): string[] {
  const { state, steps } = new Function(source)();
  const node = { input: copy(INPUT) };
  let me = state(node);
  const states: string[] = [];
  try {
    for (const [i, face] of faces.entries()) {
      if (forgets) [me, node.input] = [copy(me), copy(INPUT)];
      steps[i][face](me, { item: copy(me.a) }, node);
      me.step += 1;
      states.push(describeState(me));
    }
  } catch {
    states.push('throws');
  }
  return states;
}

function createSystem(source: string, isExpected = (_end: Any) => true) {
  const { state, steps } = new Function(source)();
  const role = machine<Any, Any>({
    state,
    start: (_me, node) => node.toss('coin', 2),
    toss: { coin: (me, face, node) => node.send(0, { type: 'Step', face, item: copy(me.a) }) },
    on: {
      Step(me, message, _from, node) {
        steps[me.step][message.face](me, message, node);
        if (++me.step < STEPS) node.toss('coin', 2);
      },
    },
  });
  return system({ nodes: 1, role, inputs: [INPUT], outcomes: { isExpected } });
}

function unlessRefused<Result>(attempt: () => Result): Result | 'refused' {
  try {
    return attempt();
  } catch (error) {
    if (error instanceof ProtocolError) return 'refused';
    throw error;
  }
}

const ALL_FACES = Array.from({ length: 2 ** STEPS }, (_, bits) =>
  Array.from({ length: STEPS }, (_, i) => (bits >> i) & 1),
);

const drawPrograms = (count: number, mayChange: boolean): string[] =>
  Array.from({ length: count }, (_, i) => drawProgram(new Draw(`plain objects ${i}`), mayChange));

test('run gives the result of plain objects, and refuses only a run in which more than data matters', () => {
  const counts = { agreed: 0, refused: 0 };
  for (const source of drawPrograms(PROGRAMS, true)) {
    const target = createSystem(source);
    for (const faces of ALL_FACES.slice(2, 5)) {
      const expected = runPlainly(source, faces);
      const result = unlessRefused(() => describeState(run(target, { faces }).end.nodes[0]?.state));
      counts[result === 'refused' ? 'refused' : 'agreed']++;
      if (result !== 'refused') expect(result, source).toBe(expected.at(-1));
      else if (!/get n|freeze/.test(source))
        expect(runPlainly(source, faces, true), `${faces} ${source}`).not.toEqual(expected);
    }
  }
  expect(Math.min(counts.agreed, counts.refused)).toBeGreaterThan(PROGRAMS / 4);
});

/** Each engine returns whether all the final states that it reaches are expected. */
const ENGINES: { [name: string]: (source: string, isExpected: (end: Any) => boolean) => boolean } = {
  sample: (source, isExpected) =>
    sample(createSystem(source, isExpected), { trials: 60 }).isExpected.rate === 1,
  solve: (source, isExpected) =>
    solve(createSystem(source, isExpected)).outcomes.isExpected.at(0).value === 1,
  explore: (source, isExpected) =>
    explore(createSystem(source), { properties: [always('expected', isExpected)] }).properties[0]?.verdict ===
    'holds',
  fuzz: (source, isExpected) =>
    fuzz(createSystem(source), { properties: [always('expected', isExpected)], limits: { steps: 300 } })
      .properties[0]?.verdict !== 'violated',
};

function judge(engine: string, source: string): boolean | 'refused' {
  const expected = new Set(ALL_FACES.map((faces) => runPlainly(source, faces).at(-1)));
  const isExpected = ({ nodes: [{ state }] }: Any) =>
    state?.step !== STEPS || expected.has(describeState(state));
  return unlessRefused(() => ENGINES[engine]?.(source, isExpected) === true);
}

test.each(Object.keys(ENGINES))('%s reaches only the states of plain objects, or refuses', (engine) => {
  // fuzz takes its time to shrink each refused run.
  const verdicts = drawPrograms(PROGRAMS / (engine === 'fuzz' ? 30 : 3), true).map((source) => {
    const verdict = judge(engine, source);
    expect(verdict, source).not.toBe(false);
    return verdict;
  });
  expect(verdicts).toContain('refused');
});

test.each(Object.keys(ENGINES))('%s accepts any sharing of objects that never change', (engine) => {
  for (const source of drawPrograms(PROGRAMS / 20, false)) expect(judge(engine, source), source).toBe(true);
});
