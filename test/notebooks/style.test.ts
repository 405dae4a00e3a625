import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findHiddenImports, findSpoiledGuesses, findTslabProblems } from './cell-analysis.js';
import { type Cell, folder, notebooks } from './load-notebooks.js';
import { findUnsupportedNumbers } from './unsupported-numbers.js';

/** The MIME type of a plot. */
const PLOT = 'application/vnd.plotly.v1+json';

/** The first notebook visits every slide, so it has neither an opening figure nor a single model. */
const isTour = (file: string): boolean => file.startsWith('0-');

/** The core is 00, one notebook for each slide, and 09a. */
const isCore = (file: string): boolean => /^(0\d|09a)-/.test(file);

/** A plot's description and its lines. */
interface Diagram {
  readonly data: readonly {
    name?: string;
    meta?: string;
    line?: { dash?: string; color?: string; width?: number };
  }[];
  readonly layout: {
    readonly meta: { readonly alt: string };
    readonly height: number;
    readonly font: { readonly size: number };
  };
}

describe.each(notebooks)('$file', ({ file, cells }) => {
  const code = cells.filter((cell) => cell.cell_type === 'code');
  const prose = cells.filter((cell) => cell.cell_type === 'markdown');
  const outputs = code.flatMap((cell) => cell.outputs);
  const plots = outputs.filter((output) => output.data?.[PLOT] !== undefined);
  const sources = code.map(({ source }) => source);
  const findInCode = (find: (source: string, earlierCode: string) => string[]): string[] =>
    code.flatMap(({ id, source }, i) =>
      find(source, sources.slice(0, i).join('\n')).map((problem) => `${id}: ${problem}`),
    );

  test('opens with a title and a question, and has a figure before its first section', () => {
    expect(cells[0]?.source).toMatch(/^# .+\n\n\*\*.+\?\*\*/);
    if (isTour(file)) return;
    const firstSection = cells.findIndex(({ source }) => source.startsWith('## '));
    const opening = cells.slice(0, firstSection).flatMap((cell) => cell.outputs);
    expect(opening.some((output) => plots.includes(output))).toBe(true);
  });

  test.skipIf(isTour(file))('states its learning objectives and its system model', () => {
    const texts = prose.map(({ source }) => source);
    expect(texts.join('\n')).toMatch(/(\*\*|# )(Learning o|O)bjectives\b/);
    // The introduction has no single model.
    if (file.startsWith('00-')) return;
    const model = texts.find((text) => /(\*\*|# )(System m|M)odel\b/.test(text)) ?? 'no system model';
    for (const part of [/timing|synchron/i, /channel|network/i, /fail|crash|fault/i])
      expect(model).toMatch(part);
  });

  test('has only cells that also run on the unmodified tslab kernel', () => {
    expect(findInCode(findTslabProblems)).toEqual([]);
  });

  test('imports in a visible cell each name of the library that a visible cell uses', () => {
    expect(findHiddenImports(code)).toEqual([]);
  });

  test("leaves the student's predictions blank, and does not reveal their answers in code", () => {
    expect(findInCode(findSpoiledGuesses)).toEqual([]);
    const texts = outputs.map(({ data }) => data?.['text/plain']).join('\n');
    expect(texts.match(/^(Right|Close|Not so): .*|You guessed.*/gm)).toBeNull();
  });

  test('was committed fully executed, without an error or a warning', () => {
    for (const cell of code) expect(cell, cell.id).toHaveProperty('execution_count', expect.any(Number));
    expect(outputs.filter(({ output_type, name }) => output_type === 'error' || name === 'stderr')).toEqual(
      [],
    );
  });

  test('has an SVG and a text description for every plot', () => {
    for (const { data } of plots) {
      expect(Object.keys(data ?? {})).toEqual(expect.arrayContaining(['image/svg+xml', 'text/plain']));
      // Chart type, axes and finding take at least two sentences.
      expect(
        [data?.['text/plain']]
          .flat()
          .join('')
          .match(/[.!?](\s|$)/g)?.length,
      ).toBeGreaterThanOrEqual(2);
    }
  });

  test('numbers its figures in order, each with a caption', () => {
    // 7, or 7b for a notebook that continues the same slide, or L1 for a lab.
    const chapter = isTour(file) ? undefined : /^0*(L?\d+[a-z]?)/.exec(file.replace('lab-', 'L'))?.[1];
    const captions = prose.flatMap((cell) => [
      ...cell.source.matchAll(/^\*\*Figure (?:(L?\d+[a-z]?)\.)?(\d+)\.\*\* \S/gm),
    ]);
    expect(captions.map(([, number]) => number)).toEqual(captions.map(() => chapter));
    expect(captions.map(([, , number]) => Number(number))).toEqual(captions.map((_, i) => i + 1));
    expect(captions.length).toBe(plots.length);
  });

  test('has only figures that fit a laptop screen with their caption, when their text is 15 px', () => {
    for (const { data = {} } of plots) {
      const { height, font, meta } = (data[PLOT] as Diagram).layout;
      expect((15 * height) / font.size, meta.alt).toBeLessThanOrEqual(560);
    }
  });

  test('gives each figure a unique name', () => {
    const names = plots.map(
      ({ data }) => (data?.[PLOT] as { layout: { meta: { name: string } } } | undefined)?.layout.meta.name,
    );
    expect(new Set(names).size).toBe(names.length);
  });

  // The formatter breaks neither comments nor strings.
  test('keeps code within 80 columns', () => {
    const lines = sources.flatMap((source) => source.split('\n'));
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });

  test('starts a new cell and a new slide at each heading', () => {
    for (const { id, source, metadata } of prose) {
      expect(source, id).not.toMatch(/\n#+ /);
      if (/^#+ /.test(source)) expect(metadata.slideshow?.slide_type, id).toMatch(/^(sub)?slide$/);
    }
  });

  test('links its closing question to the next notebook, and from the core first to the next of the core', () => {
    const later = notebooks.map((one) => one.file).filter((other) => other > file);
    const question = /\*\*Next question\.\*\*(.*)$/s.exec(cells.at(-1)?.source ?? '')?.[1];
    const links = Array.from(question?.matchAll(/\]\((.+?)\)/g) ?? [], ([, target]) => target);
    if (later.length > 0 && question !== undefined) expect(links).toContain(later[0]);
    if (isCore(file) && later.some(isCore)) expect(links[0]).toBe(later.find(isCore));
  });

  test.runIf(/^(0[1-9]|09a)-/.test(file))(
    'has an experiment that saves its figure, and unless it continues a slide, an assignment for another',
    () => {
      const headings = prose.flatMap(({ source }) => /^## (?:\d+ )?(.*)/.exec(source)?.[1] ?? []);
      expect(headings[headings.indexOf('Assignments') - 1]).toBe('Your experiment');
      // The cell ends with `save`, so that the file's path appears below the figure.
      const ending = `\\nshow\\(figure\\);\\nawait figure\\.save\\('out/${file.split('-')[0]}-.*\\);$`;
      expect(sources).toContainEqual(expect.stringMatching(ending));
      if (file.startsWith('09a-')) return;
      const figure = cells.findIndex(({ id }) => id.startsWith('figure-') && id.endsWith('experiment'));
      expect(cells[figure + 1]?.source).toMatch(/^\*\*Answer /);
    },
  );

  test.runIf(isCore(file))(
    'links its first game, its plots and its assignments in its line about minutes',
    () => {
      const opening = cells.findIndex(({ source }) => /^\*About \d+ minutes/m.test(source));
      const line = /^\*About \d+ minutes.*/m.exec(cells[opening]?.source ?? '')?.[0] ?? '';
      const linked = Array.from(line.matchAll(/\]\(#(.+?)\)/g), ([, fragment]) => fragment);
      /** The anchor of the heading above each cell. */
      const sections = cells.map((_, i) => {
        const heading = cells.slice(0, i + 1).findLast(({ source }) => /^#+ /.test(source));
        return /^#+ (.*)/.exec(heading?.source ?? '')?.[1]?.replaceAll(' ', '-');
      });
      const findSections = (matches: (cell: Cell) => boolean) =>
        sections.filter((_, i) => i > opening && matches(cells[i]!));
      const targets = [
        findSections(({ outputs }) => JSON.stringify(outputs).includes('<div data-ql-')).slice(0, 1),
        findSections(({ cell_type, source }) => cell_type === 'code' && source.includes('lossCurve(')),
        findSections(({ cell_type, source }) => cell_type === 'code' && source.includes('toleranceMap(')),
        findSections(({ source }) => source.startsWith('## Assignments')),
      ].filter((found) => found.length > 0);
      for (const found of targets) expect(linked).toContainEqual(expect.toBeOneOf(found));
      expect(sections).toEqual(expect.arrayContaining(linked));
    },
  );

  test('has no stack of three collapsed cells', () => {
    const isCollapsed = (cell?: Cell) => cell?.metadata.jupyter?.source_hidden === true;
    const stacked = cells.filter((cell, i) => [cell, cells[i + 1], cells[i + 2]].every(isCollapsed));
    expect(stacked.map(({ id }) => id)).toEqual([]);
  });

  test('has no broken relative links', () => {
    for (const cell of prose) {
      for (const [, target] of cell.source.matchAll(/\]\(([^)#:]+)\)/g)) {
        expect(existsSync(join(folder, target as string)), target).toBe(true);
      }
    }
  });

  // A lab consists of assignments, whose numbers are given rather than measured.
  test.skipIf(file.startsWith('lab-'))('quotes only numbers that appear in its code or outputs', () => {
    expect(findUnsupportedNumbers(cells)).toEqual([]);
  });

  test('states a point total that equals the sum of its assignments', () => {
    const text = prose.map(({ source }) => source).join('\n');
    const points = [...text.matchAll(/^\*\*L?\d+\w?\.\d+ \((\d+) points?\)/gm)].map(([, one]) => Number(one));
    const total = /There are (\d+) points in all/.exec(text)?.[1];
    if (total !== undefined) expect(points.reduce((sum, one) => sum + one, 0)).toBe(Number(total));
  });

  test('draws each message type with the same colour and line style in all space-time diagrams', () => {
    const styles = new Map<string, Set<string>>();
    for (const { data } of plots) {
      const plot = data?.[PLOT] as Diagram | undefined;
      if (!plot?.layout.meta.alt.startsWith('Space-time')) continue;
      for (const { name = '', meta, line } of plot.data) {
        if (line?.dash === undefined || name === 'node' || meta === 'cut line') continue;
        // A de-emphasized line is thinner and paler.
        const key = `${name}, width ${line.width}`;
        styles.set(key, (styles.get(key) ?? new Set()).add(`${line.color} ${line.dash}`));
      }
    }
    for (const [name, seen] of styles) expect([...seen], name).toHaveLength(1);
  });

  test('uses neither `any` nor a non-null assertion', () => {
    const bare = code.map(({ source }) => source.replace(/'[^'\n]*'|\/\/.*$/gm, ''));
    for (const source of bare) expect(source).not.toMatch(/\bany\b|[\w)\]]!(?!=)/);
  });
});

test('findHiddenImports reports a value or a type until a visible cell has imported it', () => {
  const setUp = "// Draws.\nimport { run, show, type Bit } from 'quorumlab';\nconst pair = 2;";
  const cells = [
    { id: 'collapsed', source: setUp, metadata: { jupyter: { source_hidden: true } } },
    { id: 'first', source: 'const bit: Bit = 0;\nshow(pair, (run) => run);', metadata: {} },
    { id: 'second', source: "import { show } from 'quorumlab';\nshow(bit);", metadata: {} },
    { id: 'third', source: 'show(run(pair));', metadata: {} },
  ];
  expect(findHiddenImports(cells)).toEqual(['first: Bit', 'first: show', 'third: run']);
});

test('findUnsupportedNumbers reports each number in the text that appears in no code or output, with its sentence', () => {
  const cell = (cell_type: Cell['cell_type'], source: string, shown = ''): Cell => ({
    id: 'a',
    metadata: {},
    cell_type,
    source,
    outputs: shown === '' ? [] : [{ output_type: 'execute_result', data: { 'text/plain': shown } }],
  });
  const sentences =
    'Figure 3.1 has 5,000 trials. In 1985 it was `99`. Success is 75 %. At 2.5 ms it is 0.74.';
  const cells = [
    cell('code', 'sample(round, { trials: 5_000 })', 'success 0.7461'),
    cell('markdown', sentences),
  ];
  expect(findUnsupportedNumbers(cells)).toEqual([
    { number: '2.5', sentence: 'At 2.5 ms it is 0.74.' },
    { number: '0.74', sentence: 'At 2.5 ms it is 0.74.' },
  ]);
});
