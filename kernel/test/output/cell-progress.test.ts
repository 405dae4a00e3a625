/** A cell that works for long in the library shows one progress bar, which leaves no text behind. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Client, type Received } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run(`
    import { clearOutput, machine, run, sample, sweep, system, twoGenerals } from 'quorumlab';
    const generals = twoGenerals({ messages: 3, loss: 0.2 });
    const greeter = machine<{ calls: number }, never>({ state: () => ({ calls: 0 }), start(me) { me.calls++; } });
    /** Calls \`work\` once more after the bar has become due, however slow the machine is. */
    function repeat(work: (seed: number) => unknown): void {
      let seed = 0;
      work(seed++);
      for (const end = Date.now() + 1100; Date.now() < end; ) work(seed++);
      work(seed);
    }`);
});
afterAll(() => kernel.close());

const ATTENDED = { allow_stdin: true };

const listBars = (messages: readonly Received[]): Received[] =>
  messages.filter(({ content }) => content.data?.['text/html']?.includes('<progress'));

/** The text of each output that a notebook keeps after these messages. */
function listKept(messages: readonly Received[]): string[] {
  const kept = new Map<unknown, string>();
  for (const { type, content } of messages) {
    if (type === 'clear_output') kept.clear();
    else
      kept.set(
        content.transient?.display_id ?? content,
        content.data?.['text/plain'] ?? content.text ?? content.ename,
      );
  }
  return [...kept.values()];
}

test.each([
  ['short samples', 'sample(generals, { trials: 10, seed })'],
  ["single runs of a user's machine", 'run(system({ nodes: 2, role: greeter }))'],
])('a loop of %s shows one bar, which is cleared before the result', async (_, call) => {
  const { outputs } = await kernel.run(`repeat((seed) => ${call}); 7`, ATTENDED);
  expect(new Set(listBars(outputs).map(({ content }) => content.transient.display_id)).size).toBe(1);
  expect(listKept(outputs)).toEqual(['7']);
});

test('removing the bar keeps the earlier output, also if the cell fails', async () => {
  const { outputs } = await kernel.run(
    "console.log('before'); repeat((seed) => run(generals, { seed })); throw new RangeError();",
    ATTENDED,
  );
  expect(listBars(outputs)).not.toEqual([]);
  expect(listKept(outputs)).toEqual(['before\n', '', 'RangeError']);
});

test('the bar does not replace a frame that waits to be cleared', async () => {
  const code = "console.log('frame'); clearOutput(true); repeat((seed) => run(generals, { seed }));";
  const { outputs } = await kernel.run(code, ATTENDED);
  expect(outputs.map(({ type }) => type)).toEqual(['stream', 'clear_output']);
});

test('the bar is removed before a clear that waits for an output', async () => {
  const { outputs } = await kernel.run(
    'repeat((seed) => run(generals, { seed })); clearOutput(true);',
    ATTENDED,
  );
  expect(listBars(outputs)).not.toEqual([]);
  expect(outputs.slice(-2).map(({ content }) => content.wait)).toEqual([false, true]);
});

test('an interrupt removes the bar', async () => {
  const id = await kernel.begin('for (let seed = 0; ; seed++) run(generals, { seed });', ATTENDED);
  await kernel.until(() => listBars(kernel.under(id)).length > 0);
  await kernel.ask('interrupt_request', {}, 'control');
  expect(listKept((await kernel.answer(id)).outputs)).toEqual(['Interrupted']);
});

test.each([
  'sample(generals, { trials: 1e13 })',
  'sweep(twoGenerals, { loss: [0.1, 0.2] }, { trials: 1e13 })',
])('the bar of %s shows the time left, instead of a warning', async (call) => {
  const id = await kernel.begin(call, ATTENDED);
  const countEstimates = (): number =>
    listBars(kernel.under(id)).filter(({ content }) => /(days|years) left/.test(content.data['text/plain']))
      .length;
  await kernel.until(() => countEstimates() >= 5);
  await kernel.ask('interrupt_request', {}, 'control');
  expect(listKept((await kernel.answer(id)).outputs)).toEqual(['Interrupted']);
});

test('a client that runs a notebook unattended gets no bar', async () => {
  const { outputs } = await kernel.run('repeat((seed) => sample(generals, { trials: 10, seed })); 7');
  expect(outputs.map(({ type }) => type)).toEqual(['execute_result']);
});

describe("the bar of an assignment's checks", () => {
  const SEARCH = 'sample(generals, { trials: 1e13 })';

  /** Runs an assignment whose search does not end, and returns the text of its bars until it is interrupted. */
  async function watchChecks(definition: string, isEnough: (bars: string[]) => boolean): Promise<string[]> {
    const id = await kernel.begin(
      `import { assignment } from 'quorumlab';
      assignment({ name: 'slow', points: 1, ${definition} })(0);`,
      ATTENDED,
    );
    const readBars = (): string[] =>
      listBars(kernel.under(id)).map(({ content }) => content.data['text/plain'].trim());
    await kernel.until(() => isEnough(readBars()));
    await kernel.ask('interrupt_request', {}, 'control');
    expect(listKept((await kernel.answer(id)).outputs)).toEqual(['Interrupted']);
    return readBars();
  }

  test("counts them, in place of a search's time left, until an interrupt removes it", async () => {
    const checks = `{ first: () => true, second: () => !!${SEARCH}, third: () => true }`;
    const bars = await watchChecks(`checks: ${checks}`, ({ length }) => length >= 5);
    expect(bars.at(-1)).toBe('Check 2 of 3');
    expect(bars.join()).not.toContain('left');
  });

  test("shows the time left of a single check's search", async () => {
    const bars = await watchChecks(`checks: () => !!${SEARCH}`, (bars) => /left|Check/.test(bars.join()));
    expect(bars.at(-1)).toContain('left');
  });

  test('counts the same checks as the verdict, names none, and leaves only the result', async () => {
    const { outputs } = await kernel.run(
      `import { assignment } from 'quorumlab';
      const slow = () => (repeat((seed) => run(generals, { seed })), true);
      assignment({ name: 'slow', points: 1, checks: { open: slow }, hidden: { secret: slow } })(0).message`,
      ATTENDED,
    );
    const bars = listBars(outputs).map(({ content }) => content.data['text/plain'].trim());
    expect([...new Set(bars)].slice(-2)).toEqual(['Check 1 of 2', 'Check 2 of 2']);
    expect(listKept(outputs)).toEqual([expect.stringContaining('All 2 checks passed.')]);
  });
});
