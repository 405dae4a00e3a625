/* The tests of the site's licence notices. site.test.ts runs them, so that the site is built only once. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { site as folder, root } from '../../web/build/paths.mjs';
import type { Site } from './site-driver.js';

const normalize = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** @param jupyter a page of one of JupyterLite's applications */
export async function expectLicencesInHelpMenu(site: Site, jupyter: Page): Promise<void> {
  await jupyter.getByRole('menuitem', { name: 'Help' }).click();
  const [opened] = await Promise.all([
    site.context.waitForEvent('page'),
    jupyter.getByText('Licences of This Site').click(),
  ]);
  onTestFinished(() => opened.close());
  await opened.waitForURL(`${site.url}/licences.html`);
  expect(await opened.textContent('h1')).toBe('Licences');
}

export function describeLicencesPage(getSite: () => Site): void {
  describe('the licences page', () => {
    let page: Page;
    beforeAll(async () => {
      page = await getSite().context.newPage();
      await page.goto(`${getSite().url}/`);
      await page.getByRole('link', { name: 'Licences' }).click();
      await page.waitForURL(`${getSite().url}/licences.html`);
    });
    afterAll(() => page?.close());

    async function readNotice(name: string): Promise<string> {
      const notices = await page.$$eval('details', (all) =>
        all.map((one) => [one.querySelector('summary')?.textContent ?? '', one.textContent ?? '']),
      );
      const lists = (summary = '') => summary.split(', ').some((one) => one.split(' ')[0] === name);
      return normalize(notices.find(([summary]) => lists(summary))?.[1] ?? '');
    }

    test.each([
      ['the kernel', '.', 'sucrase', 'LICENSE'],
      ['the type checker', '.', '@tslab/typescript-for-tslab', 'ThirdPartyNoticeText.txt'],
      ['the report writer', '.', 'mathjax-full', 'LICENSE'],
      ['the PDF writer', '.', 'jspdf', 'LICENSE'],
      ["the library's own build", '.', '@stdlib/math-base-special-erfinv', 'LICENSE'],
      ['the prebundled d3-dag', '.', 'd3-array', 'LICENSE'],
      ['the figures', '.', '@expo-google-fonts/source-sans-3', 'LICENSE_FONT'],
      ['the reading edition', 'web/reading', '@vue/runtime-core', 'LICENSE'],
      ['the search', 'web/reading', 'minisearch', 'LICENSE.txt'],
      ['the text', 'web/reading', '@fontsource-variable/inter', 'LICENSE'],
    ])('has the whole licence of a package in %s', async (_, project, name, file) => {
      const licence = readFileSync(join(root, project, 'node_modules', name, file), 'utf8');
      expect(await readNotice(name)).toContain(normalize(licence));
    });

    test("has the project's licence, Plotly's header, and the licences of the prebuilt Jupyter front ends", async () => {
      expect(await readNotice('Quorumlab')).toContain(normalize(readFileSync(join(root, 'LICENSE'), 'utf8')));
      expect(await readNotice('plotly.js-basic-dist-min')).toMatch(/Copyright 2012-\d+, Plotly.*polybooljs/);
      expect(await readNotice('anywidget')).toContain('Permission is hereby granted');
      expect(await readNotice('jupyterlite_core')).toContain('Redistribution and use');
      expect(await readNotice('jupyterlab_widgets')).toContain('Redistribution and use');
      const lists = await page
        .locator('main li a')
        .evaluateAll((all) => all.map((a) => a.getAttribute('href')));
      expect(lists.filter((path) => existsSync(join(folder, path ?? '')))).toEqual(
        expect.arrayContaining([
          'build/third-party-licenses.json',
          expect.stringContaining('@jupyter-widgets'),
        ]),
      );
    });

    test('is linked from every chapter and every page of the manual', () => {
      const pages = ['chapters', 'docs', 'source']
        .flatMap((part) =>
          readdirSync(join(folder, part), { recursive: true }).map((name) =>
            join(folder, part, String(name)),
          ),
        )
        .filter((file) => file.endsWith('.html'))
        .map((file) => ({ file, html: readFileSync(file, 'utf8') }));
      const targets = pages.map(({ file, html }) =>
        join(dirname(file), /href="([^"]*)">Licences</.exec(html)?.[1] ?? ''),
      );
      expect([...new Set(targets)]).toEqual([join(folder, 'licences.html')]);
    });
  });
}
