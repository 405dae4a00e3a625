/**
 * Answers a guess in one click. In `metadata.quorumlab`, a guess's cell lists its `choices`, and `judgedBy` is the id of the cell
 * that gives the verdict. A notebook may come from anyone, so neither is trusted.
 */
import { readGuess, writeGuess } from '../export/src/guess-line.js';

/** @typedef {any} Lab An object of JupyterLab, whose types are not installed. */
/** @typedef {(options: Lab) => Promise<boolean>} RunCell */
/** @typedef {string | number} Choice */

/** @type {(cell: Lab) => string} */
const getSource = ({ model }) => model.sharedModel.getSource();

/**
 * Writes a choice as a literal on one line, in the notebooks' single quotes.
 * @param {Choice} choice
 */
export function toLiteral(choice) {
  if (typeof choice === 'number') return String(choice);
  const escaped = JSON.stringify(choice)
    .slice(1, -1)
    .replaceAll("'", "\\'")
    // JSON allows these two line breaks in a string.
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
  return `'${escaped}'`;
}

/**
 * @param {Lab} cell
 * @returns {Choice[]}
 */
function listChoices({ model }) {
  const choices = model.type === 'code' && model.getMetadata('quorumlab')?.choices;
  if (!Array.isArray(choices)) return [];
  return choices.filter((choice) => typeof choice === 'string' || Number.isFinite(choice));
}

/**
 * Finds the cell that judges a guess. It must be below the guess, because a cell uses only the lines above it.
 * @param {Lab} cell
 * @returns {Lab | undefined}
 */
function findJudge(cell) {
  const id = cell.model?.type === 'code' && cell.model.getMetadata('quorumlab')?.judgedBy;
  /** @type {Lab[]} */
  const cells = cell.parent?.widgets ?? [];
  return cells.slice(cells.indexOf(cell) + 1).find(({ model }) => model.id === id && model.type === 'code');
}

/**
 * Returns a function that runs a cell and, if it holds a guess that is filled in, the cell that judges it.
 * @param {RunCell} runCell
 * @returns {RunCell}
 */
export function judgeGuesses(runCell) {
  /** The number of the latest request to run each cell. @type {WeakMap<object, number>} */
  const latestRequests = new WeakMap();
  let requests = 0;
  /** @type {RunCell} */
  const run = (options) => {
    latestRequests.set(options.cell, ++requests);
    return runCell(options);
  };
  return async (options) => {
    const { cell } = options;
    const judge = findJudge(cell);
    if (!judge || readGuess(getSource(cell))?.value === undefined) return run(options);
    const isDone = await run(options);
    // Without a kernel, a cell succeeds but gets no execution count.
    if (!isDone || judge.isDisposed || cell.model.executionCount === null) return isDone;
    // Run All, or a quick Shift+Enter, has queued the judge behind the guess already.
    if (Number(latestRequests.get(judge)) > Number(latestRequests.get(cell))) return true;
    try {
      return await run({ ...options, cell: judge });
    } finally {
      revealVerdict(cell, judge);
    }
  };
}

/**
 * Scrolls to the judge's last output, which may be below a figure, unless the reader has moved on to another cell.
 * @param {Lab} guess
 * @param {Lab} judge
 */
function revealVerdict(guess, judge) {
  if (![guess, judge].includes(judge.parent?.activeCell)) return;
  const verdict = judge.outputArea.widgets.at(-1)?.node;
  // The margin shows the fold below, and leaves room for a figure that grows as it is drawn.
  verdict?.style.setProperty('scroll-margin-bottom', '5em');
  verdict?.scrollIntoView({ block: 'nearest' });
}

/**
 * @param {string} name the extension's name
 * @param {(name: string) => Promise<Lab>} getSharedModule loads one of JupyterLab's modules
 */
export async function createGuessPlugin(name, getSharedModule) {
  const { NotebookActions } = await getSharedModule('@jupyterlab/notebook');
  const { Widget } = await getSharedModule('@lumino/widgets');
  const offerChoices = (/** @type {Lab} */ { content: notebook, sessionContext }) => {
    const seen = new WeakSet();
    const choose = (/** @type {Lab} */ cell, /** @type {Choice} */ choice) => {
      cell.model.sharedModel.setSource(writeGuess(getSource(cell), toLiteral(choice)));
      void NotebookActions.runCells(notebook, [cell], sessionContext);
    };
    const addButtons = () => {
      for (const cell of notebook.widgets) {
        if (seen.has(cell) || listChoices(cell).length === 0) continue;
        seen.add(cell);
        const node = createButtons(cell, (choice) => choose(cell, choice));
        // A cell that is far from the window has no editor yet.
        void cell.ready.then(() => cell.isDisposed || cell.layout.addWidget(new Widget({ node })));
      }
    };
    notebook.model.cells.changed.connect(addButtons);
    // A second view of a notebook starts with its cells.
    addButtons();
  };
  return {
    id: `${name}:guesses`,
    description: 'Offers the choices of a guess as buttons.',
    autoStart: true,
    activate(/** @type {Lab} */ app) {
      app.docRegistry.addWidgetExtension('Notebook', { createNew: offerChoices });
    },
  };
}

/**
 * Returns a row with a button for each choice. The row is no output, so it is not saved.
 * @param {Lab} cell
 * @param {(choice: Choice) => void} onChoose
 */
function createButtons(cell, onChoose) {
  const row = Object.assign(document.createElement('div'), { className: 'ql-choices' });
  row.setAttribute('role', 'group');
  row.setAttribute('aria-label', 'Your guess');
  for (const choice of listChoices(cell)) {
    const button = Object.assign(document.createElement('button'), { textContent: String(choice) });
    button.addEventListener('click', () => onChoose(choice));
    const showState = () => {
      const guess = readGuess(getSource(cell));
      // Without the guess's line, a click has nowhere to write.
      button.disabled = guess === undefined;
      button.setAttribute('aria-pressed', String(guess?.value === toLiteral(choice)));
    };
    cell.model.contentChanged.connect(showState, cell);
    showState();
    row.append(button);
  }
  return row;
}
