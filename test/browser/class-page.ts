/** What a teacher does on the class page. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';

export const openPage = (page: Page, path: string): Promise<unknown> => page.goto(pathToFileURL(path).href);

export const findCard = (page: Page, student: string): Locator =>
  page.locator('article.card').filter({ has: page.locator('header h4', { hasText: student }) });

export const findPoints = (page: Page, student: string): Locator => findCard(page, student).locator('input');

export async function enterMark(page: Page, student: string, points: string, comment = ''): Promise<void> {
  await findPoints(page, student).fill(points);
  await findCard(page, student).locator('textarea').fill(comment);
}

/** Downloads the new marks into a folder, and returns the file's path. */
export async function downloadMarks(page: Page, folder: string): Promise<string> {
  const started = page.waitForEvent('download');
  await page.locator('nav').getByText('Download new marks').click();
  const download = await started;
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}
