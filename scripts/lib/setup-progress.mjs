/** Prints a line for each finished set-up step and, on a terminal, a status line for the running ones. */

const out = process.stderr;
const windows = process.platform === 'win32' && !process.env.WT_SESSION;
const [good, bad] = windows ? ['ok', 'FAILED'] : ['✔', '✘'];

/** The start time of each running step. */
const running = /** @type {Map<string, number>} */ (new Map());

/** @param {string} name */
const seconds = (name) => (Date.now() - Number(running.get(name))) / 1000;

/**
 * Reports that a step has started.
 * @param {string} name
 * @returns {(succeeded: boolean) => void} reports that it has ended
 */
export function startProgress(name) {
  const live = out.isTTY && !process.env.CI && process.env.TERM !== 'dumb';
  const clear = live ? '\r\x1b[2K' : '';
  running.set(name, Date.now());
  if (!live) out.write(`${name} ...\n`);
  const draw = () => {
    const line = [...running.keys()].map((step) => `${step}  ${seconds(step).toFixed(0)} s`).join(' · ');
    out.write(`${clear}${line.slice(0, (out.columns || 80) - 1)}`);
  };
  // Concurrent steps each have a timer, but draw the same line.
  const timer = live ? setInterval(draw, 500) : undefined;
  return (succeeded) => {
    clearInterval(timer);
    const line = `${succeeded ? good : bad} ${name}  ${seconds(name).toFixed(1)} s`;
    running.delete(name);
    out.write(`${clear}${line}\n`);
  };
}
