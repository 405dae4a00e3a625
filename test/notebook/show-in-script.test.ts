/* Outside a notebook, `show` prints text. */
import { expect, onTestFinished, test, vi } from 'vitest';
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
