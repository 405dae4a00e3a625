// Plain JavaScript, because the set-up also imports it, before anything is compiled.

/**
 * Formats a configuration file for Jupyter, in ASCII. Jupyter reads some of them in the system's code page, which on
 * Windows would turn the UTF-8 of `Zoë` into `ZoÃ«`.
 * @param {object} value
 * @returns {string}
 */
export function formatJupyterJson(value) {
  // Without the `u` flag, a character beyond U+FFFF matches as two surrogates, which is how JSON escapes it.
  const json = JSON.stringify(value, null, 2).replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `${json}\n`;
}
