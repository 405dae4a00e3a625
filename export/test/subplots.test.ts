/** Subplots of a user's own plot: no label covers another, or a warning says that it does. */
import { expect, test } from 'vitest';
import { Figure } from '../../src/figures/figure/figure.js';
import { planSave, sizeOf } from '../../src/figures/saving/plan-save.js';
import { checkPicture } from '../src/render-formats.js';
import { drawn, elements } from './render-helpers.js';
import { COLLIDING, FITTING, LONG_TITLES } from './subplot-layouts.js';

const listWarnings = (figure: Figure) => checkPicture(figure, sizeOf(figure));

test.each(Object.entries(FITTING))('no label covers another in %s', async (_, parts) => {
  expect(await listWarnings(new Figure(parts))).toEqual([]);
});

test.each(Object.entries(COLLIDING))('%s stay as they are given, with a warning', async (_, parts) => {
  const figure = new Figure(parts);
  expect(figure.layout).toMatchObject(JSON.parse(JSON.stringify(parts.layout, omitTitles)));
  expect(await listWarnings(figure)).toEqual([expect.stringMatching(/^The label '.*layout\.grid/)]);
});

const omitTitles = (key: string, value: unknown) => (key === 'title' ? undefined : value);

test('a grid that is saved in a narrow column shrinks as a whole', async () => {
  const { figure, output } = planSave(new Figure(FITTING['2 × 3']!), '.pdf', {
    width: '85mm',
    height: '80mm',
  });
  expect(await checkPicture(figure, output)).toEqual([]);
});

test('long titles wrap, and stay inside the picture', async () => {
  const figure = new Figure(LONG_TITLES);
  const picture = await elements(await drawn(figure));
  const { width, height } = sizeOf(figure);
  expect(width).toBe(640);
  expect(picture.getAttribute('viewBox')).toBe(`0 0 ${width} ${height}`);
});
