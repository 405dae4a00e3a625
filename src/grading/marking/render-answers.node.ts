import { toRecord } from '../../jupyter/parse-ipynb.js';
import { memoize } from '../../util/algorithms/memoize.js';
import type { Fields } from '../../util/arguments/argument-checks.js';
import { loadOptional } from '../../util/package/optional-dependency.node.js';
import { drawMissingPicture } from '../../widgets/missing-pictures.js';
import { type Gradebook, type GradebookRow, isWrongCode } from '../gradebook/gradebook.js';
import { renderList } from '../gradebook/html-page.js';
import type { AnswerVersion, ShownCell } from '../gradebook/review.js';

/** `quorumlab-export/report/excerpt`. The library builds without that package. */
interface Renderer {
  readonly STYLE: string;
  typesetText(text: string): string;
  renderExcerpt(
    cells: readonly object[],
    definitions: readonly object[],
  ): Promise<{ content: string; warnings: string[] }>;
}

/** Typesets the answers that the pages show. Without the package `quorumlab-export`, they stay plain text, with a warning. */
export async function renderAnswers<Results extends Gradebook>(gradebook: Results): Promise<Results> {
  const reviews = gradebook.grades.flatMap(({ review }) => review ?? []);
  const renderer = await loadRenderer();
  if (typeof renderer === 'string') {
    const warning = `The pages show written answers as plain text, without typeset equations. ${renderer}`;
    const matters = reviews.some(({ rubric }) => rubric !== undefined);
    return matters ? { ...gradebook, warnings: [...gradebook.warnings, warning] } : gradebook;
  }

  const pictures = new Map<string, string>();
  const render = async (cells: readonly ShownCell[], definitions: readonly ShownCell[] = []) => {
    try {
      const drawn = [];
      for (const cell of cells) drawn.push(toNotebookCell(await addMissingPictures(cell, pictures)));
      return await renderer.renderExcerpt(drawn, definitions.map(toNotebookCell));
    } catch {
      // One student's markup must not stop the class. The pages fall back to plain text.
      return undefined;
    }
  };
  const typesetVersion = async (version: AnswerVersion): Promise<AnswerVersion> => {
    const result = await render(version.cells, version.definitions);
    if (result === undefined) return version;
    const notes = result.warnings.slice(0, MAX_WARNINGS).map((warning) => `In this answer, ${warning}`);
    return { ...version, html: result.content + renderList(notes, 'rendering-notes') };
  };

  const questions = new Map<string, string | undefined>();
  const grades: GradebookRow[] = [];
  for (const grade of gradebook.grades) {
    const { question: source } = grade;
    if (source !== undefined && !questions.has(source))
      questions.set(
        source,
        (await render([{ isCode: false, source, outputs: [], attachments: {} }]))?.content,
      );
    // A class has thousands of wrong answers, and code needs no typesetting.
    if (grade.review === undefined || isWrongCode(grade)) {
      grades.push(grade);
      continue;
    }
    const { question = [] } = grade.review;
    const key = JSON.stringify(question);
    if (!questions.has(key)) questions.set(key, (await render(question))?.content);
    const versions: AnswerVersion[] = [];
    for (const version of grade.review.versions) versions.push(await typesetVersion(version));
    const unplaced: AnswerVersion[] = [];
    for (const work of grade.review.unplaced ?? []) unplaced.push(await typesetVersion(work));
    grades.push({
      ...grade,
      review: { ...grade.review, versions, unplaced, questionHtml: questions.get(key) },
    });
  }
  return {
    ...gradebook,
    grades,
    questions,
    answerStyle: renderer.STYLE,
    typeset: memoize(renderer.typesetText),
  };
}

const MAX_WARNINGS = 5;

/** Returns the reason if the package cannot be used. */
async function loadRenderer(): Promise<Renderer | string> {
  try {
    return (
      (await loadOptional<Renderer>('quorumlab-export/report/excerpt')) ??
      'Install the package quorumlab-export with npm install /path/to/clone/export.'
    );
  } catch (error) {
    return (error as Error).message;
  }
}

/** Leaves out the cell's metadata, so that no tag hides a part of an answer from the teacher. */
const toNotebookCell = ({ isCode, source, outputs, attachments }: ShownCell): object => ({
  cell_type: isCode ? 'code' : 'markdown',
  source,
  outputs,
  attachments,
  execution_count: 1,
});

/** Many students have the same plots, so the pictures are cached. */
async function addMissingPictures(cell: ShownCell, cache: Map<string, string>): Promise<ShownCell> {
  const outputs: Fields[] = [];
  for (const output of cell.outputs) outputs.push(await addMissingPicture(output, cache));
  return { ...cell, outputs };
}

async function addMissingPicture(output: Fields, cache: Map<string, string>): Promise<Fields> {
  try {
    const figure = drawMissingPicture(output);
    if (figure === null) return output;
    const key = JSON.stringify([figure.data, figure.layout, figure.alt]);
    if (!cache.has(key)) cache.set(key, await figure.svg());
    return { ...output, data: { ...toRecord(output.data), 'image/svg+xml': cache.get(key) } };
  } catch {
    // The excerpt says that a plot has no picture, and shows a game's caption.
    return output;
  }
}
