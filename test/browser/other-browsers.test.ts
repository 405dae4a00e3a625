/** A student's tasks in JupyterLab, in Firefox and in Safari's engine, with real clicks and keys. */
// @module-tag release
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { By, Key, type WebDriver, type WebElement } from 'selenium-webdriver';
import { expect, onTestFinished, test, vi } from 'vitest';
import { root } from '../notebooks/load-notebooks.js';
import { PATIENCE } from '../patience.js';
import { folderWith } from '../support/temp-folder.js';
import { startServer } from './jupyterlab-fixture.js';
import { POLLING_MS } from './launch-browser.js';
import { type BrowserName, launchWebDriver } from './launch-webdriver.js';
import { writeNotebook } from './notebook-helpers.js';

const CELLS = [
  "import { challenge, check, compare, lossCurve, paxosRound, show } from 'quorumlab';\nconst FAULTY = 4;",
  'check.clusterPlan(() => ({ forCrashes: 2 * FAULTY + 1, forTraitors: 3 * FAULTY + 1, percent }));',
  "challenge('lone attack');",
  `const figure = lossCurve(compare(paxosRound, { nodes: 3, loss: [0, 0.3] }), { name: 'rates' });
show(figure);
await figure.save('saved.svg');`,
  "challenge('three generals');",
];

const PLOT = /^<svg.*Message loss.*<\/svg>\s*$/s;

const selectCell = (index: number): string => `.jp-Cell[data-windowed-list-index="${index}"]`;

/** What a student does with a page. Each action waits for its element. */
class Student {
  readonly driver: WebDriver;

  constructor(driver: WebDriver) {
    this.driver = driver;
  }

  /** Returns the first visible element that matches `selector` and contains `text`. */
  async find(selector: string, text = ''): Promise<WebElement> {
    const script = `const [selector, text] = arguments;
      return [...document.querySelectorAll(selector)].find((one) => one.offsetHeight !== 0 && one.textContent.includes(text))`;
    return this.driver.wait(
      () => this.driver.executeScript<WebElement>(script, selector, text),
      PATIENCE,
      `The page shows no ${selector} with the text '${text}'.`,
      POLLING_MS,
    );
  }

  /** Tries again if the element has been replaced, or is still covered. */
  async click(selector: string, text = ''): Promise<void> {
    const attempt = async (): Promise<void> => {
      const element = await this.find(selector, text);
      // WebKit's driver does not scroll the notebook.
      await this.driver.executeScript("arguments[0].scrollIntoView({ block: 'center' })", element);
      await element.click();
    };
    await vi.waitFor(attempt, { timeout: 2 * PATIENCE, interval: POLLING_MS });
  }

  /** Clicks the middle of the only arrow in flight. It takes no pointer events itself, so the pointer is moved there. */
  async clickArrow(): Promise<void> {
    const script = `const line = document.querySelector('.ql-game .flying .line');
      line.closest('.board').scrollIntoView({ block: 'center' });
      const { x, y, width, height } = line.getBoundingClientRect();
      return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };`;
    const middle = await this.driver.executeScript<{ x: number; y: number }>(script);
    await this.driver.actions().move(middle).click().perform();
  }

  async type(...keys: string[]): Promise<void> {
    await this.driver
      .actions()
      .sendKeys(...keys)
      .perform();
  }

  async pressWithControl(key: string): Promise<void> {
    await this.driver.actions().keyDown(Key.CONTROL).sendKeys(key).keyUp(Key.CONTROL).perform();
  }

  /** Puts the cursor at the end of a cell. */
  async edit(index: number): Promise<void> {
    await this.click(`${selectCell(index)} .cm-content`);
    await this.find(`${selectCell(index)} .cm-focused`);
    await this.pressWithControl(Key.END);
  }

  async run(index: number): Promise<void> {
    await this.edit(index);
    await this.pressWithControl(Key.ENTER);
  }
}

/** Opens the notebook in a new JupyterLab and a new browser. */
async function openNotebook(browser: BrowserName, cells = CELLS) {
  const artifacts = join(root, 'artifacts');
  mkdirSync(artifacts, { recursive: true });
  // Inside the project, where cells find the library.
  const folder = mkdtempSync(join(artifacts, 'browsers-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const file = writeNotebook(folder, 'tasks.ipynb', cells);
  const { address, close } = await startServer(folder);
  onTestFinished(close);
  const downloads = folderWith({});
  const driver = await launchWebDriver(browser, downloads);
  await driver.get(`${address.origin}/lab/tree/${file}?${address.searchParams}`);
  return { student: new Student(driver), folder, downloads, address };
}

const readIfPresent = (...path: string[]): string =>
  existsSync(join(...path)) ? readFileSync(join(...path), 'latin1') : '';

async function doTasks(browser: BrowserName): Promise<void> {
  const { student, folder, downloads } = await openNotebook(browser);

  // The kernel is new, so it must run the first cell's lines by itself.
  await student.edit(1);
  await student.type(...Array<string>(' }));'.length).fill(Key.ARROW_LEFT), ': 24');
  await student.pressWithControl(Key.ENTER);
  await student.find(`${selectCell(1)} .jp-OutputArea`, '✓ right (assignment S.1, 3 of 3 points)');
  await student.find('[role=log]', 'right (assignment S.1, 3 of 3 points)');

  // Start, deliver two messages, and lose the third.
  await student.run(2);
  for (const [i, move] of ['go', 'arrow', 'go', 'lose'].entries()) {
    await (move === 'arrow' ? student.clickArrow() : student.click(`.ql-game .choice .${move}`));
    await student.find(`.ql-game svg.lines[aria-label*="after ${i + 1} move"]`);
  }
  await student.find('.ql-game .ended', 'You won in 4 moves');

  await student.run(4);
  await student.click('.ql-rounds [data-key="2 2 1"]');
  await student.find('.ql-rounds .result', 'You won');

  await student.run(3);
  await student.find(`${selectCell(3)} .main-svg[role=img] .scatterlayer .trace`);
  await expect.poll(() => readIfPresent(folder, 'saved.svg')).toMatch(PLOT);
  await student.click('.modebar-btn[aria-label="Download plot as an SVG"]');
  await expect.poll(() => readIfPresent(downloads, 'rates.svg')).toMatch(PLOT);

  expect(await student.driver.findElements(By.css('.ql-outdated'))).toEqual([]);
  await student.edit(0);
  await student.type(Key.ARROW_LEFT, '71', Key.ESCAPE);
  await student.find(`${selectCell(1)} .ql-outdated`, 'Out of date');

  await student.click('.lm-MenuBar-itemLabel', 'File');
  await student.click('.lm-Menu-itemLabel', 'Save and Export Notebook As');
  await student.click('.lm-Menu-itemLabel', 'PDF');
  // WebKit blocks the tab if it is opened after a save. Firefox does so only if the save is slow.
  const offer = By.css('.jp-Dialog .jp-mod-accept');
  await expect
    .poll(async () => {
      for (const button of await student.driver.findElements(offer)) await button.click();
      return readIfPresent(downloads, 'tasks.pdf');
    })
    .toMatch(/^%PDF-.*%%EOF/s);
  expect(readIfPresent(folder, 'tasks.ipynb')).toContain('FAULTY = 471');
  expect(readIfPresent(downloads, 'tasks.pdf')).toContain('/S /Figure');
}

const TASKS = 'a student answers in a new kernel, wins two games, saves a figure, and exports after an edit';

test(`in Firefox, ${TASKS}`, { tags: ['firefox', 'geckodriver'] }, () => doTasks('Firefox'));
test(`in WebKitGTK, ${TASKS}`, { tags: ['webkit', 'xvfb'] }, () => doTasks('WebKitGTK'));

async function workInTwoTabs(browser: BrowserName): Promise<void> {
  const { student, folder, address } = await openNotebook(browser, ['// start']);
  const { driver } = student;
  await student.find(selectCell(0));
  const first = await driver.getWindowHandle();
  // WebKit's driver does not show a new tab.
  await driver.switchTo().newWindow('window');
  const second = await driver.getWindowHandle();
  await driver.get(`${address.origin}/lab/workspaces/second/tree/tasks.ipynb?${address.searchParams}`);
  await student.find(selectCell(0));

  let text = '// start';
  for (const [tab, typed] of [
    [first, ' AAA'],
    [second, ' BBB and more words'],
    [first, ' again'],
  ] as const) {
    await driver.switchTo().window(tab);
    await student.find(`${selectCell(0)} .cm-content`, text);
    text += typed;
    // Without a window manager, WebKit's first window never reports the focus for which `edit` waits.
    await student.click(`${selectCell(0)} .cm-content`);
    await student.pressWithControl(Key.END);
    await student.type(typed);
    await expect.poll(() => readIfPresent(folder, 'tasks.ipynb')).toContain(text);
  }
  expect(await driver.findElements(By.css('.jp-Dialog, .Toastify__toast'))).toEqual([]);
}

const TWO_TABS = 'two tabs that take turns keep both texts, without Ctrl+S';

test(`in Firefox, ${TWO_TABS}`, { tags: ['firefox', 'geckodriver'] }, () => workInTwoTabs('Firefox'));
test(`in WebKitGTK, ${TWO_TABS}`, { tags: ['webkit', 'xvfb'] }, () => workInTwoTabs('WebKitGTK'));
