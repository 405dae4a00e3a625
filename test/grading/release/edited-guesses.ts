/** Guesses as a teacher may leave them in a course's source, and what a handout should have instead. */
import { type Cell, getSource, type Notebook } from '../../../src/jupyter/notebook.js';
import { code, text } from '../../updates/sample-notebooks.js';

interface HandedOut {
  readonly source: string;
  readonly choices?: unknown;
  readonly judgedBy?: unknown;
}

interface EditedGuess {
  readonly name: string;
  /** The guess comes first. */
  readonly cells: readonly Cell[];
  readonly expected: HandedOut;
  readonly warning?: RegExp;
}

export const STORED_VERDICT = 'Right: it is what the teacher clicked.';

/** JupyterLab pastes a cell with a new id and the old metadata. These are of notebook 04. */
export const pasteGuess = (id: string, source: string): Cell => ({
  ...code(id, source),
  metadata: { quorumlab: { choices: [1, 5], judgedBy: 'harm-result' } },
});

export const createJudge = (name: string, id = `${name}-judge`): Cell => ({
  ...code(id, `import { guessed } from 'quorumlab';\nguessed(${name}, 1);`),
  outputs: [{ output_type: 'stream', name: 'stdout', text: STORED_VERDICT }],
});

export function describeGuess({ cells }: Notebook, id: string | undefined): HandedOut {
  const cell = cells.find((one) => one.id === id) as Cell;
  return { source: getSource(cell), ...(cell.metadata as { quorumlab?: object }).quorumlab };
}

/** A pasted guess with its own judge, whose value and comment have been rewritten. */
const rewrite = (name: string, value: string, offer: string, choices?: unknown[]): EditedGuess => ({
  name,
  cells: [pasteGuess(name, `const ${name} = ${value}; // yours: ${offer}`), createJudge(name)],
  expected: { source: `const ${name} = null; // yours: ${offer}`, choices, judgedBy: `${name}-judge` },
});

export const EDITED_GUESSES: readonly EditedGuess[] = [
  rewrite('clicked', '5', '1 or 5', [1, 5]),
  rewrite('typed', '1 / 3', 'a share from 0 to 1', [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1]),
  rewrite('words', "'a; b'", `'a; b', "it's so", or 'x or y'`, ['a; b', "it's so", 'x or y']),
  rewrite('numbers', '-1', '-1, 0.5 or 20', [-1, 0.5, 20]),
  rewrite('reordered', 'null', '5 or 1', [5, 1]),
  rewrite('range', '3', 'a number from 2 to 5', [2, 3, 4, 5]),
  rewrite('open', '12', 'a number of messages'),
  { ...rewrite('unquoted', "'no'", 'yes or no'), warning: /unquoted gets no buttons.*"yes or no"/ },
  {
    name: 'Windows line endings',
    cells: [
      pasteGuess('crlf', "// Think.\r\nconst crlf: string | null = \"no\" // yours: 'yes' or 'no'\r\n"),
      createJudge('crlf'),
    ],
    expected: {
      source: "// Think.\nconst crlf: string | null = null; // yours: 'yes' or 'no'\n",
      choices: ['yes', 'no'],
      judgedBy: 'crlf-judge',
    },
  },
  {
    name: 'a new cell, above mentions that are no calls',
    cells: [
      code('fresh', 'const fresh = 2; // yours: 0 to 2'),
      text('fresh-text', 'Call `guessed(fresh, 1)`.'),
      code('fresh-comment', "// guessed(fresh, 1);\nconst freshest = 'guessed(fresh, 1)';"),
      createJudge('freshest'),
      createJudge('fresh'),
      createJudge('fresh', 'fresh-again'),
    ],
    expected: { source: 'const fresh = null; // yours: 0 to 2', choices: [0, 1, 2], judgedBy: 'fresh-judge' },
  },
  {
    name: 'no judge',
    cells: [pasteGuess('lonely', 'const lonely = 1; // yours: 1 or 2')],
    expected: { source: 'const lonely = null; // yours: 1 or 2', choices: [1, 2] },
    warning: /lonely gets no verdict.*calls guessed\(lonely, …\)/,
  },
  {
    name: 'one name, and a judge each',
    cells: [
      pasteGuess('twin-1', 'const twin = 1; // yours: 1 or 2'),
      createJudge('twin', 'twin-1-judge'),
      pasteGuess('twin-2', 'const twin = 5; // yours: 1 or 5'),
      createJudge('twin', 'twin-2-judge'),
    ],
    expected: { source: 'const twin = null; // yours: 1 or 2', choices: [1, 2], judgedBy: 'twin-1-judge' },
  },
  {
    name: "one name, and only the later guess's judge",
    cells: [
      pasteGuess('same-1', 'const same = 1; // yours: 1 or 2'),
      pasteGuess('same-2', 'const same = 5; // yours: 1 or 5'),
      createJudge('same'),
    ],
    expected: { source: 'const same = null; // yours: 1 or 2', choices: [1, 2] },
    warning: /same gets no verdict, because another guess has the same name/,
  },
  {
    name: 'an example without the comment',
    cells: [pasteGuess('example', 'const example = 5;'), createJudge('example')],
    expected: { source: 'const example = 5;' },
  },
  {
    name: 'two guesses in a cell',
    cells: [pasteGuess('pair', 'const one = 1; // yours: 1 or 5\nconst two = 5; // yours: 1 or 5')],
    expected: { source: 'const one = null; // yours: 1 or 5\nconst two = null; // yours: 1 or 5' },
    warning: /one and two get no buttons .* share a cell/,
  },
  {
    name: 'a value that is computed',
    cells: [pasteGuess('square', 'const square = (1 - 0.2) ** 2; // yours: 1 or 5'), createJudge('square')],
    expected: { source: 'const square = null; // yours: 1 or 5', choices: [1, 5], judgedBy: 'square-judge' },
  },
  {
    name: 'a line of another form',
    cells: [pasteGuess('call', 'const call = 1; show(call); // yours: 1 or 5')],
    expected: { source: 'const call = 1; show(call); // yours: 1 or 5' },
    warning: /handed out as it is.*\n {2}const call =/,
  },
  {
    name: 'a value that code computes with',
    cells: [code('input', 'const input = 3; // yours: try 5'), code('input-use', 'new Array(input);')],
    expected: { source: 'const input = 3; // yours: try 5' },
    warning: /input is handed out with the value 3/,
  },
];
