/** What the set-up is doing: a line for each step that has ended and, on a terminal, one for those at work. */

const out = process.stderr;
const windows = process.platform === 'win32' && !process.env.WT_SESSION;
const [good, bad] = windows ? ['ok', 'FAILED'] : ['✔', '✘'];

/** The steps at work, with the time each began. */
const working = /** @type {Map<string, number>} */ (new Map());

/** @param {string} name */
const seconds = (name) => (Date.now() - Number(working.get(name))) / 1000;

/**
 * Says that a step has begun.
 * @param {string} name
 * @returns {(well: boolean) => void} says how it has ended
 */
export function startProgress(name) {
  const live = out.isTTY && !process.env.CI && process.env.TERM !== 'dumb';
  const clear = live ? '\r\x1b[2K' : '';
  working.set(name, Date.now());
  if (!live) out.write(`${name} ...\n`);
  const draw = () => {
    const line = [...working.keys()].map((step) => `${step}  ${seconds(step).toFixed(0)} s`).join(' · ');
    out.write(`${clear}${line.slice(0, (out.columns || 80) - 1)}`);
  };
  // Several may draw: they all draw the same.
  const timer = live ? setInterval(draw, 500) : undefined;
  return (well) => {
    clearInterval(timer);
    const line = `${well ? good : bad} ${name}  ${seconds(name).toFixed(1)} s`;
    working.delete(name);
    out.write(`${clear}${line}\n`);
  };
}
