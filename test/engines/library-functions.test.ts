/** The search for generators skips the library's own functions. Only the built library inspects closures, so this runs a program of its own. */
// @module-tag long
import { execFileSync } from 'node:child_process';
import { beforeAll, expect, test } from 'vitest';
import { root } from '../cli/run-cli.js';

const PROGRAM = `
  import { experiment, paxos, role, run, send, system } from 'quorumlab';
  import { countReads } from './dist/engines/closures/find-generator.node.js';
  import { checkBuilder } from './dist/engines/builders/random-builder.js';

  const { random } = Math;
  let seed = 1;
  const next = () => (seed = (seed * 48271) % 2147483647);
  const attempt = (work) => {
    try {
      work();
      return 'accepted';
    } catch (error) {
      return error.message.split('. ')[0].replace(/^.*?(uses|with) /, '');
    }
  };
  // The handler never makes the call, so only the search can refuse it.
  const runHandler = (use) =>
    attempt(() => run(system({ nodes: 1, role: role({ start: ({ id }) => ({ isRare: id === 1 && use() }) }) })));
  const buildWith = (build) => attempt(() => checkBuilder(build));

  const sizes = { nodes: 3, loss: 0.1 };
  const rounds = [1, 2];
  checkBuilder(({ choice }) => paxos({ ...sizes, rounds: rounds.at(choice) }));
  const reads = countReads();

  const honest = role({ start: () => ({}) });
  const plain = { start: () => random() };
  const withGetter = { get start() { return random(); } };
  const instance = new (class { start() { return random(); } })();
  const list = Object.assign([], plain);
  const byName = { start: () => ({}), unnamed: () => random() };
  const members = Object.fromEntries(
    Object.entries({ plain, withGetter, instance, list, byName }).map(([name, parts]) => [name, runHandler(() => role(parts))]),
  );

  const namesake = { send: () => random() }.send;
  const twin = new Function('createAction', 'return ' + send)(() => next());
  const own = experiment({ name: 'own', about: 'own', slide: 'none', parameters: {}, system: () => ({ nodes: 1 + Math.round(random()), role: honest }) });
  const impostors = {
    'the same name': runHandler(() => namesake()),
    'the same text': runHandler(() => twin()),
    'an experiment': buildWith(() => own()),
  };
  const beside = {
    alias: buildWith(() => paxos({ loss: random() })),
    generator: buildWith(() => paxos({ nodes: 3 + (next() % 2) })),
  };
  console.log(JSON.stringify({ reads, members, impostors, beside }));
`;

const ALIAS = '`random`, which is Math.random';
const GENERATOR = 'a random number generator whose state, `seed`, is outside it';

let findings: { readonly [topic: string]: unknown };

const evaluate = (program: string): string =>
  execFileSync(process.execPath, ['--input-type=module', '--eval', program], { cwd: root, encoding: 'utf8' });

beforeAll(() => {
  findings = JSON.parse(evaluate(PROGRAM));
});

test('a built-in protocol is not inspected if a builder passes it only plain data', () => {
  // The builder itself and a few built-in methods. Paxos leads to hundreds of functions.
  expect(findings.reads).toBeLessThan(10);
});

test('an alias is found in a member that only the library names', () => {
  expect(findings.members).toEqual({
    plain: ALIAS,
    withGetter: ALIAS,
    instance: ALIAS,
    list: ALIAS,
    byName: 'accepted',
  });
});

test("a user's function is searched although it resembles one of the library's", () => {
  expect(findings.impostors).toEqual({
    'the same name': ALIAS,
    'the same text': GENERATOR,
    'an experiment': ALIAS,
  });
});

test("a builder's own source of random numbers is found beside a built-in protocol", () => {
  expect(findings.beside).toEqual({ alias: ALIAS, generator: GENERATOR });
});

test('a generator is found while the program is still importing another entry', () => {
  const printed = evaluate(`
    import { role, system } from 'quorumlab/model';
    import { run } from 'quorumlab/engines';

    let seed = 1;
    const next = () => (seed = (seed * 48271) % 2147483647);
    const importing = import('quorumlab/experiments');
    await new Promise(setImmediate);
    try {
      run(system({ nodes: 1, role: role({ start: ({ id }) => ({ isRare: id === 1 && next() }) }) }));
    } catch (error) {
      console.log(error.message);
    }
    await importing;
  `);
  expect(printed).toContain(GENERATOR);
});
