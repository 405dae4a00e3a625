import { stderr } from 'node:process';

const ERASE = '\r\u001b[2K';

/** Creates a status line on stderr that is redrawn in place. It is shown only on a terminal. */
export function createProgressLine(): { draw(text: string): void; clear(): void; warn(text: string): void } {
  let lastDrawTime = 0;
  const clear = (): void => {
    if (lastDrawTime > 0) stderr.write(ERASE);
  };
  return {
    draw(text) {
      const now = performance.now();
      if (!stderr.isTTY || (lastDrawTime > 0 && now - lastDrawTime < 100)) return;
      lastDrawTime = now;
      stderr.write(`${ERASE}${text}`);
    },
    clear,
    warn(text) {
      clear();
      stderr.write(`${text}\n`);
    },
  };
}

/** Creates a status line with the share of finished trials and the estimated time left. */
export function createTrialProgress(): { onProgress(done: number, total: number): void; clear(): void } {
  const line = createProgressLine();
  const startTime = performance.now();
  // Trials restored from a checkpoint do not count towards the speed.
  let restored: number | undefined;
  return {
    onProgress(done, total) {
      restored ??= done;
      if (done === restored) return;
      const left = ((performance.now() - startTime) / 1000) * ((total - done) / (done - restored));
      line.draw(
        `${Math.floor((100 * done) / total)} % of ${total.toLocaleString('en-US')} trials, ${Math.ceil(left)} s left`,
      );
    },
    clear: () => line.clear(),
  };
}
