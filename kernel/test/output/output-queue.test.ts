/** Unit tests of the output queue. */
import { expect, test } from 'vitest';
import { CellOutput } from '../../src/output/output-queue.js';

function createQueue() {
  const sent: string[] = [];
  const output = new CellOutput((type, content) => {
    sent.push(`${type} ${content.text ?? content.name ?? ''}`);
  });
  return { sent, output };
}

test('new output is held back until an earlier pending output resolves', async () => {
  const { sent, output } = createQueue();
  let resolveOutput: (content: object) => void = () => {};
  output.hold('display_data', new Promise((resolve) => (resolveOutput = resolve as never)));
  output.write('stdout', 'after');
  output.flush();
  expect(sent).toEqual([]);
  resolveOutput({ name: 'figure' });
  await output.settle();
  expect(sent).toEqual(['display_data figure', 'stream after']);
});

test('a pending output that resolves to null is skipped and does not block later output', async () => {
  const { sent, output } = createQueue();
  output.hold('display_data', Promise.resolve(null));
  output.write('stderr', 'x');
  await output.settle();
  expect(sent).toEqual(['stream x']);
});

test('abandon() drops the pending outputs and sends the output queued behind them', async () => {
  const { sent, output } = createQueue();
  const late = Promise.resolve({ name: 'late' });
  output.hold('display_data', late);
  output.write('stdout', 'after');
  output.abandon();
  await late;
  await output.settle();
  expect(sent).toEqual(['stream after']);
});

test('settle() also waits for outputs that are added while it waits', async () => {
  const { sent, output } = createQueue();
  output.hold(
    'display_data',
    Promise.resolve().then(() => {
      output.hold('display_data', Promise.resolve({ name: 'inner' }));
      return { name: 'outer' };
    }),
  );
  await output.settle();
  expect(sent).toEqual(['display_data outer', 'display_data inner']);
});

test('a placeholder holds nothing back, and settle() waits for its content', async () => {
  const { sent, output } = createQueue();
  const rendered = Promise.resolve({ name: 'picture' });
  output.waitFor(output.placeholders.add('a', { renderAgain: () => rendered, isNew: true }, rendered));
  output.write('stdout', 'after');
  expect(sent).toEqual(['stream after']);
  await output.settle();
  expect(sent).toEqual(['stream after', 'update_display_data picture']);
});

test.each([
  ['writes', 1000, (output: CellOutput, i: number) => output.write('stdout', `${i}`)],
  [
    'updates of one display',
    10,
    (output: CellOutput, i: number) =>
      output.message('update_display_data', { text: i, transient: { display_id: 'a' } }),
  ],
])('a flood of %s takes %i messages in 50 ms, and ends with the last one', (_, limit, send) => {
  const { sent, output } = createQueue();
  const start = performance.now();
  for (let i = 1; i <= 200_000; i += 1) send(output, i);
  const windows = Math.ceil((performance.now() - start) / 50) + 1;
  output.flush();
  expect(sent.length).toBeLessThanOrEqual(windows * limit + 1);
  expect(sent.at(-1)?.slice(-6)).toBe('200000');
});
