/* Outside a notebook, `show` prints text. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { paxosRound, sweep } from '../../src/index.js';
import { displaySymbol, type MimeBundle, show } from '../../src/jupyter/display.js';

test('results are printed in the order of the calls, however long each takes to render', async () => {
  const printed: unknown[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((text) => void printed.push(text));
  onTestFinished(() => log.mockRestore());
  let finish = (_: MimeBundle): void => {};
  const slow = new Promise<MimeBundle>((resolve) => {
    finish = resolve;
  });

  show({ [displaySymbol]: () => slow });
  show({ [displaySymbol]: async () => ({ 'text/plain': 'fast' }) });
  await new Promise(setImmediate);
  finish({ 'text/plain': 'slow' });
  await new Promise(setImmediate);

  expect(printed).toEqual(['slow', 'fast']);
});

test('a sweep is printed with its rates, also if it is promised', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  const swept = sweep(paxosRound, { loss: [0, 1] }, { trials: 10 });

  show(swept);
  show(Promise.resolve(swept));
  await new Promise(setImmediate);

  const rates = expect.stringMatching(/Rate \(%\).*\n.* 100\.0 \[.*\n.* 0\.0 \[/);
  expect(log.mock.calls).toEqual([[rates], [rates]]);
});
