import { expect, test } from 'vitest';
import { curve } from '../../dist/figures/charts/curve.js';
import { saveFigure, saveFile } from '../../web/src/stand-ins/library/save-figure.node.js';
import { setPage } from '../../web/src/worker/page-proxy.js';
import type { File } from '../../web/src/worker-messages.js';

test("a figure saved on the site omits the student's prediction unless the `guess` option is true", async () => {
  const saved: string[] = [];
  setPage({ save: async ({ content }: File) => void saved.push(content) } as never);
  const rows = [0, 1].map((x) => ({ x, y: x / 2 }));
  const figure = curve(rows, { x: 'x', y: 'y', guess: 'more' });
  await saveFigure(figure, 'report.json');
  await saveFigure(figure, 'mine.json', { guess: true });
  expect(saved.map((text) => text.includes('You guessed'))).toEqual([false, true]);
});

test.each(['out/loss-10%.csv', 'loss%20.csv', '10%/loss.csv'])(
  'the site refuses the name %s, which it cannot store',
  async (path) => {
    const saved: File[] = [];
    setPage({ save: async (file: File) => void saved.push(file) } as never);
    await expect(saveFile(path, 'a')).rejects.toThrow("cannot store a name with '%'");
    expect(saved).toEqual([]);
  },
);
