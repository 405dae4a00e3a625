// @module-tag long
import { expect, test } from 'vitest';
import { gradeSources } from './grade-sources.js';

const HELPERS = `
import { check, machine, send } from 'quorumlab';
const { random } = Math;
const drawnOutside = random();
let calls = 0;
function listLoyal(me: { loyal: number[] }, nodes: number, traitors: number[]) {
  for (let id = 0; id < nodes; id++) if (!traitors.includes(id)) me.loyal.push(id);
}`;

/** Grades a correct traitor for L2.1, whose handler ends with an extra statement. */
async function gradeTraitor(statement: string) {
  const answer = `
    const traitor = machine<{ loyal: number[] }, { type: 'Vote'; bit: number }, number[]>({
      state: () => ({ loyal: [] }),
      start(me, node) {
        listLoyal(me, node.nodes, node.input);
        me.loyal.forEach((to, i) => node.send(to, { type: 'Vote', bit: i % 2 }));
        ${statement}
      },
    });
    check.splitVote(traitor);`;
  const grades = await gradeSources([HELPERS, answer]);
  return grades.find(({ assignment }) => assignment === 'L2.1');
}

test('a machine() answer earns its points, although its cell draws a random number outside the handlers', async () => {
  expect(await gradeTraitor('')).toMatchObject({ verdict: 'right', points: 3 });
});

test('an answer earns its points if only the order of its keys differs between calls', async () => {
  const statement = 'Object.assign(me, { pair: calls++ < 3 ? { a: 1, b: 1 } : { b: 1, a: 1 } });';
  expect(await gradeTraitor(statement)).toMatchObject({ verdict: 'right', points: 3 });
});

test.each([
  ['if (random() > 1) me.loyal = [];', /start: called Math\.random\(\).*node\.flip/],
  ['try { JSON.parse(String(new Date())); } catch {}', /start: called new Date\(\)/],
  ["send(0, { type: 'Vote', bit: 1 });", /start: called the imported send/],
  ['Object.assign(me, { a: { get n() { return 1; } } });', /start: me\.a\.n is a getter/],
  ['return me;', /start: returned an object/],
])('a handler that ends with %s gets the same error as in a notebook', async (statement, error) => {
  expect(await gradeTraitor(statement)).toMatchObject({
    verdict: 'wrong shape',
    points: 0,
    message: expect.stringMatching(error),
  });
});

test('an answer earns its points although its cell repeats a random run', async () => {
  const answer = `
    import { check, run, twoGenerals } from 'quorumlab';
    const countSent = () => run(twoGenerals({ messages: 1, loss: 0.5 })).messages.length;
    let sent = 0;
    for (let i = 0; i < 12; i++) sent += countSent();
    check.safeQuorums((lasts, accepts, nodes) => lasts + accepts >= nodes + sent / 12);`;
  expect(await gradeSources([answer])).toMatchObject([{ verdict: 'right' }]);
});
