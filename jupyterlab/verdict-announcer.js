/** Tells a screen reader how a cell's checks ended, whether a guess was right, and what was warned of. JupyterLab announces no output. */

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {(options: Lab) => Promise<boolean>} RunCell */

const VERDICT = 'application/vnd.quorumlab.verdict+json';

/** A warning, with the lines that continue it and are indented further. A list indents the warnings of its results. */
const WARNING = /^([ \t]*)Warning: .*(?:\r?\n\1[ \t]+\S.*)*/gm;
/** A loop can print any number of warnings, and speech is slow. */
const MAX_WARNINGS = 5;

/**
 * Returns a function that runs a cell, and then puts its verdicts into a hidden live region. So does an error, which would
 * otherwise leave the student waiting for a verdict. Warnings follow, because they say that a result misleads.
 * @param {RunCell} runCell
 * @returns {RunCell}
 */
export function announceVerdicts(runCell) {
  const region = Object.assign(document.createElement('div'), { className: 'ql-announcements' });
  // Unlike a status, a log is not read again from its start when the next cell of Run All adds to it.
  region.setAttribute('role', 'log');
  region.setAttribute('aria-live', 'polite');
  region.setAttribute('aria-label', 'Results of the last run');
  region.style.cssText = 'position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)';
  document.body.append(region);
  return async (options) => {
    const { cell } = options;
    if (cell.model.type !== 'code') return runCell(options);
    // A screen reader announces only what is added, so the same verdict needs a new element.
    region.replaceChildren();
    // A cell that is not run after all keeps its outputs.
    const earlier = new Set(listOutputs(cell));
    try {
      return await runCell(options);
    } finally {
      const outputs = listOutputs(cell).filter((output) => !earlier.has(output));
      for (const textContent of [...outputs.flatMap(describeOutput), ...describeWarnings(outputs)])
        region.append(Object.assign(document.createElement('p'), { textContent }));
    }
  };
}

/**
 * @param {Lab} cell
 * @returns {Lab[]} none for a cell that has been deleted
 */
function listOutputs({ model }) {
  return Array.from({ length: model?.outputs.length ?? 0 }, (_, i) => model.outputs.get(i));
}

/**
 * Returns a verdict's first line and the list below it, or an error's first line. Other outputs give nothing.
 * @param {Lab} output
 * @returns {string[]}
 */
function describeOutput(output) {
  if (output.type === 'error') {
    const { ename, evalue } = output.toJSON();
    return `${ename}: ${evalue}`.split('\n', 1);
  }
  // The words say the same as the mark before them.
  return VERDICT in output.data || output.metadata?.quorumlab?.judgesGuess === true
    ? String(output.data['text/plain'])
        .replace(/^[✓✗○] /, '')
        .replaceAll('\n• ', ' ')
        .split('\n', 1)
    : [];
}

/**
 * Returns each warning once, although a result may repeat one that was printed.
 * @param {Lab[]} outputs
 * @returns {string[]}
 */
function describeWarnings(outputs) {
  const found = outputs.flatMap((output) => readText(output).match(WARNING) ?? []);
  const warnings = [...new Set(found.map((warning) => warning.replace(/\s+/g, ' ').trim()))];
  if (warnings.length <= MAX_WARNINGS) return warnings;
  return [...warnings.slice(0, MAX_WARNINGS), `The cell's output has ${warnings.length} warnings in all.`];
}

/**
 * Returns the text in which the library may warn: that of stderr, or of a displayed result.
 * @param {Lab} output
 * @returns {string}
 */
function readText(output) {
  if (output.type !== 'stream') return [output.data['text/plain'] ?? ''].flat().join('');
  const { name, text } = output.toJSON();
  return name === 'stderr' ? [text].flat().join('') : '';
}
