/** Audits our outputs in JupyterLab, and the pages that we write, with axe-core. The site's tests audit the reading edition. */
// @module-tag browser
// @module-tag release
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { challenge } from '../../src/index.js';
import { called } from '../cli/run-cli.js';
import { notebook } from '../grading/class/support.js';
import { createCourse, text } from '../grading/class/written-course.js';
import { root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { auditPage } from './audit-page.js';
import { openPage } from './class-page.js';
import { type Lab, runAllCells, startLab } from './jupyterlab-fixture.js';
import { cellAt, changeTheme, exportAs, writeNotebook } from './notebook-helpers.js';

const CELLS = [
  "import * as lab from 'quorumlab';\nconst NODES = 3;",
  `const rates = lab.compare(lab.paxosRound, { nodes: NODES, loss: [0, 0.3] });
const figure = lab.lossCurve(rates);
lab.show(figure);
lab.show(lab.table(rates));
await figure.save('figure.html');`,
  'lab.spaceTime(lab.run(lab.twoGenerals({ messages: 2, loss: 0 })));',
  `for (const [forCrashes, forTraitors, percent] of [[9, 13, 24], [9, 13, 99], [1, 1, 99]])
  lab.show(lab.check.clusterPlan(() => ({ forCrashes, forTraitors, percent })));
lab.check.clusterPlan(() => lab.todo());`,
  "lab.challenge('lone attack');",
  "lab.challenge('three generals');",
  'lab.playGenerals({ nodes: 3, depth: 1, traitors: [0] });',
  "lab.sliders(lab.paxosRound, { nodes: [3, 5] }, { outcomes: ['success'] });",
];

/** The rest of the page is JupyterLab's. */
const OURS = '.jp-OutputArea-output, .ql-outdated, .ql-announcements';

let folder: string;
let lab: Lab;
let page: Page;

beforeAll(async () => {
  mkdirSync(join(root, 'artifacts'), { recursive: true });
  folder = mkdtempSync(join(root, 'artifacts', 'audit-'));
  lab = await startLab(folder);
  page = await lab.open(writeNotebook(folder, 'outputs.ipynb', CELLS));
  // JupyterLab does not lay out the cells that are far from the window.
  await page.setViewportSize({ width: 1280, height: 4000 });
  // JupyterLab's body has no height, so axe-core would take all text for clipped, and measure no contrast.
  await page.addStyleTag({ content: 'body { height: 100vh; }' });
  await runAllCells(page, CELLS.length);
  expect(await page.locator('[data-mime-type="application/vnd.jupyter.error"]').allTextContents()).toEqual(
    [],
  );
  await page.locator('.main-svg[role=img]').nth(1).waitFor();
  await page.locator('.ql-page').nth(3).waitFor();
  await cellAt(page, 0).locator('.cm-content').fill(CELLS[0]!.replace('3', '5'));
  await page.keyboard.press('Escape');
  await cellAt(page, 1).locator('.ql-outdated').waitFor();
});

afterAll(async () => {
  await lab?.close();
  rmSync(folder, { recursive: true, force: true });
});

/** Opens a file in a window of its own, until the test ends. */
async function openFile(path: string): Promise<Page> {
  const opened = await page.context().browser()!.newPage();
  onTestFinished(() => opened.close());
  opened.setDefaultTimeout(PATIENCE);
  await openPage(opened, path);
  return opened;
}

test('the audit finds a pale label and a figure without a name', async () => {
  const style = await page.addStyleTag({ content: '.ql-outdated { color: #ccc !important; }' });
  const figure = page.locator('.main-svg[role=img]').first();
  const name = await figure.getAttribute('aria-label');
  await figure.evaluate((one) => one.removeAttribute('aria-label'));
  const rules = (await auditPage(page, OURS)).map((violation) => violation.split(':')[0]);
  await style.evaluate((one: Element) => one.remove());
  await figure.evaluate((one, label) => one.setAttribute('aria-label', String(label)), name);
  expect(rules).toEqual(expect.arrayContaining(['color-contrast', 'svg-img-alt']));
});

test.each(['Light', 'Dark'])(
  'figures, tables, verdicts, games, sliders and the label "Out of date" have no violation in the theme JupyterLab %s',
  async (name) => {
    await changeTheme(page, `JupyterLab ${name}`);
    await page.screenshot({ path: join(root, 'artifacts', `audit-${name}.png`) });
    expect(await auditPage(page, OURS)).toEqual([]);
  },
);

test('an HTML report with an outdated output has no violation', async () => {
  const { name, bytes } = await exportAs(page, 'HTML');
  writeFileSync(join(folder, name), bytes);
  const report = await openFile(join(folder, name));
  expect(await report.textContent('main')).toContain('Out of date');
  expect(await auditPage(report)).toEqual([]);
});

test('a saved figure has no violation', async () => {
  const saved = await openFile(join(folder, 'figure.html'));
  await saved.locator('.main-svg[role=img]').waitFor();
  expect(await auditPage(saved)).toEqual([]);
});

test('a game in a page without a kernel has no violation', async () => {
  writeFileSync(join(folder, 'game.html'), `<meta charset="utf-8">${challenge('lone attack').html}`);
  const saved = await openFile(join(folder, 'game.html'));
  await saved.locator('.ql-game .choice').waitFor();
  expect(await auditPage(saved, 'body')).toEqual([]);
});

test("the marking page and a student's feedback have no violation", async () => {
  const essay = (answer: string): string =>
    notebook([text('**W.2 (4 points).** Why?'), text(`**Answer W.2.**\n\n${answer}`)]);
  const course = createCourse({
    'source/hw/hw.ipynb': essay(''),
    'course.json':
      '{ "due": { "hw": "2020-02-01 12:00 UTC" }, "late": { "lostPerDay": 0.1 }, "onTime": ["hw"] }',
    'submitted/ada/hw.ipynb': essay('Because.'),
    'submitted/ada/later/hw.ipynb': essay('Corrected.'),
    'submitted/ada/later/timestamp.txt': '2020-02-04 11:00 UTC',
  });
  expect(await called(['grade', '.', '--workers', '1'], course.folder)).toMatchObject({ code: 0 });
  for (const path of ['results/class.html', 'results/students/ada.html']) {
    const opened = await openFile(join(course.folder, path));
    expect(await opened.textContent('body')).toContain('W.2');
    expect(await auditPage(opened), path).toEqual([]);
  }
});
