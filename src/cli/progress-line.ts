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
