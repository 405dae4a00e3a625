/** Decides which place of a notebook a link such as `#results` names. JupyterLab's plugin and the reports share it. */

/**
 * A place that a link can name.
 * @typedef {object} Target
 * @property {string} id an explicit id or name, or a heading's text with hyphens for spaces, which is JupyterLab's anchor
 * @property {boolean} isHeading
 */

/**
 * Finds the target with exactly this anchor, or else the heading to which GitHub gives it, or else the first heading with the
 * same letters and digits.
 * @template {Target} T
 * @param {readonly T[]} targets in the order of the notebook
 * @param {string} fragment as in a link, with its `#`
 * @returns {T | undefined}
 */
export function findTarget(targets, fragment) {
  const anchor = decodeFragment(fragment);
  const letters = keepLettersAndDigits(anchor);
  const headings = letters === '' ? [] : targets.filter(({ isHeading }) => isHeading);
  return (
    targets.find(({ id }) => id === anchor) ??
    headings[listGitHubAnchors(headings).indexOf(anchor.toLowerCase())] ??
    headings.find(({ id }) => keepLettersAndDigits(id) === letters)
  );
}

/**
 * GitHub numbers the repeats of a heading, as in `notes-1` for the second.
 * @param {readonly Target[]} headings
 * @returns {string[]}
 */
function listGitHubAnchors(headings) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  return headings.map(({ id }) => {
    const anchor = spellAsGitHub(id);
    const repeats = counts.get(anchor) ?? 0;
    counts.set(anchor, repeats + 1);
    return repeats === 0 ? anchor : `${anchor}-${repeats}`;
  });
}

/** @param {string} fragment */
function decodeFragment(fragment) {
  try {
    return decodeURIComponent(fragment.slice(1));
  } catch {
    // The percent sign is part of the heading.
    return fragment.slice(1);
  }
}

const spellAsGitHub = (/** @type {string} */ id) => id.toLowerCase().replace(/[^\p{L}\p{N}_-]/gu, '');

const keepLettersAndDigits = (/** @type {string} */ text) => spellAsGitHub(text).replace(/[_-]/g, '');
