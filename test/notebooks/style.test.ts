import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Cell, folder, notebooks } from './load-notebooks.js';
import { unfounded } from './unsupported-numbers.js';

/** What a cell shows as a plot, in each form. */
const PLOT = 'application/vnd.plotly.v1+json';

/** A plot's description and its lines. */
interface Diagram {
  readonly data: readonly { name?: string; meta?: string; line?: { dash?: string; color?: string } }[];
  readonly layout: { readonly meta: { readonly alt: string } };
}

describe.each(notebooks)('$file', ({ file, cells }) => {
  const code = cells.filter((cell) => cell.cell_type === 'code');
  const prose = cells.filter((cell) => cell.cell_type === 'markdown');
  const outputs = code.flatMap((cell) => cell.outputs);
  const plots = outputs.filter((output) => output.data?.[PLOT] !== undefined);

  test('opens with its question and a picture', () => {
    expect(cells[0]?.source).toMatch(/^# .+\n\n\*\*.+\?\*\*/);
    expect(cells[1]?.outputs[0]?.data).toHaveProperty([PLOT]);
  });

  test('was committed as run, without an error or a warning', () => {
    for (const cell of code) expect(cell, cell.id).toHaveProperty('execution_count', expect.any(Number));
    expect(outputs.filter(({ output_type, name }) => output_type === 'error' || name === 'stderr')).toEqual(
      [],
    );
  });

  test('a plot is also a still picture and words', () => {
    for (const { data } of plots) {
      expect(Object.keys(data ?? {})).toEqual(expect.arrayContaining(['image/svg+xml', 'text/plain']));
      // Kind, axes and finding: two sentences at least.
      expect(
        [data?.['text/plain']]
          .flat()
          .join('')
          .match(/[.!?](\s|$)/g)?.length,
      ).toBeGreaterThanOrEqual(2);
    }
  });

  test('figures are numbered in order, each with a caption under it', () => {
    // 7, or 7b for a notebook that continues the same slide.
    const chapter = /^0*(\d+[a-z]?)/.exec(file)?.[1];
    const captions = prose.flatMap((cell) => [
      ...cell.source.matchAll(/^\*\*Figure (\d+[a-z]?)\.(\d+)\.\*\* \S/gm),
    ]);
    expect(captions.map(([, number]) => number)).toEqual(captions.map(() => chapter));
    expect(captions.map(([, , number]) => Number(number))).toEqual(captions.map((_, i) => i + 1));
    expect(captions.length).toBe(plots.length);
  });

  test('names its figures, each differently', () => {
    const names = plots.map(
      ({ data }) => (data?.[PLOT] as { layout: { meta: { name: string } } } | undefined)?.layout.meta.name,
    );
    expect(new Set(names).size).toBe(names.length);
  });

  test('no line of code is too long for the page', () => {
    for (const cell of code)
      for (const line of cell.source.split('\n')) expect(line.length, line).toBeLessThanOrEqual(92);
  });

  test('code cells are short, and at most two stand in a row', () => {
    for (const cell of code) expect(cell.source.trim().split('\n').length, cell.id).toBeLessThanOrEqual(25);
    const kinds = cells.map((cell) => (cell.cell_type === 'code' ? 'c' : 'm')).join('');
    expect(kinds).not.toContain('ccc');
  });

  test('a heading begins its cell, and a slide', () => {
    for (const { id, source, metadata } of prose) {
      expect(source, id).not.toMatch(/\n#+ /);
      if (/^#+ /.test(source)) expect(metadata.slideshow?.slide_type, id).toMatch(/^(sub)?slide$/);
    }
  });

  test('its last question leads to the next notebook, if there is one', () => {
    const next = notebooks[notebooks.findIndex((one) => one.file === file) + 1];
    const question = /\*\*Next question\.\*\*(.*)$/.exec(cells.at(-1)?.source ?? '');
    if (next !== undefined && question !== null) expect(question[1]).toContain(`](${next.file})`);
  });

  test('links lead somewhere', () => {
    for (const cell of prose) {
      for (const [, target] of cell.source.matchAll(/\]\(([^)#:]+)\)/g)) {
        expect(existsSync(join(folder, target as string)), target).toBe(true);
      }
    }
  });

  test('the numbers in its sentences are those that its cells show', () => {
    expect(unfounded(cells)).toEqual([]);
  });

  test('the total that it names is that of its assignments', () => {
    const text = prose.map(({ source }) => source).join('\n');
    const points = [...text.matchAll(/^\*\*\d+\w?\.\d+ \((\d+) points?\)/gm)].map(([, one]) => Number(one));
    const total = /There are (\d+) points in all/.exec(text)?.[1];
    if (total !== undefined) expect(points.reduce((sum, one) => sum + one, 0)).toBe(Number(total));
  });

  test('a type of message has one colour and one dash', () => {
    const looks = new Map<string, Set<string>>();
    for (const { data } of plots) {
      const plot = data?.[PLOT] as Diagram | undefined;
      if (!plot?.layout.meta.alt.startsWith('Space-time')) continue;
      for (const { name = '', meta, line } of plot.data) {
        if (line?.dash === undefined || name === 'node' || meta === 'cut line') continue;
        looks.set(name, (looks.get(name) ?? new Set()).add(`${line.color} ${line.dash}`));
      }
    }
    for (const [name, seen] of looks) expect([...seen], name).toHaveLength(1);
  });

  test('cells show the idea: half have at most 5 lines, none over 15, no any and no !', () => {
    const lines = code.map(({ source }) => source.trim().split('\n').length).sort((a, b) => a - b);
    expect(lines[Math.floor((lines.length - 1) / 2)]).toBeLessThanOrEqual(5);
    expect(lines.at(-1)).toBeLessThanOrEqual(15);
    const bare = code.map(({ source }) => source.replace(/'[^'\n]*'|\/\/.*$/gm, ''));
    for (const source of bare) expect(source).not.toMatch(/\bany\b|[\w)\]]!(?!=)/);
  });
});

test('a number that nothing shows is found, with its sentence', () => {
  const cell = (cell_type: Cell['cell_type'], source: string, shown = ''): Cell => ({
    ...{ id: 'a', metadata: {}, cell_type, source },
    outputs: shown === '' ? [] : [{ output_type: 'execute_result', data: { 'text/plain': shown } }],
  });
  const said = 'Figure 3.1 has 5,000 trials. In 1985 it was `99`. Success is 75 %. At 2.5 ms it is 0.74.';
  const cells = [cell('code', 'sample(round, { trials: 5_000 })', 'success 0.7461'), cell('markdown', said)];
  expect(unfounded(cells)).toEqual([
    { number: '2.5', sentence: 'At 2.5 ms it is 0.74.' },
    { number: '0.74', sentence: 'At 2.5 ms it is 0.74.' },
  ]);
});
