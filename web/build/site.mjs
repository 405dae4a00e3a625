/** `npm run site`: builds the workbook as a static site and, with `--serve`, serves it. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ArgumentError } from '../../dist/util/arguments/errors.js';
import { formatJupyterJson } from '../../kernel/src/util/jupyter-json.mjs';
import { places, pythonOf, sitePackagesOf } from '../../scripts/lib/paths.mjs';
import { bundle } from './bundle.mjs';
import { listContents, putContents, refuseAnswers } from './copy-notebooks.mjs';
import { made, site } from './paths.mjs';
import { buildReadingEdition } from './reading/build-edition.mjs';
import { LICENCES_PAGE } from './reading/licences-page.mjs';
import { serve } from './serve.mjs';

/** Each of JupyterLite's applications is in a folder below the site's root. */
const licencesLink = {
  text: 'Licences of This Site',
  url: `../${LICENCES_PAGE.address}`,
  newBrowserTab: true,
};
const settingsOverrides = {
  '@jupyterlab/mainmenu-extension:plugin': {
    menus: [{ id: 'jp-mainmenu-help', items: [{ command: 'help:open', args: licencesLink }] }],
  },
  '@jupyterlab/notebook-extension:tracker': { autoStartDefaultKernel: true },
};
const settings = {
  'jupyter-lite-schema-version': 0,
  'jupyter-config-data': {
    appName: 'Quorumlab',
    defaultKernelName: 'quorumlab',
    exposeAppInBrowser: true,
    // JupyterLab's own icon is 50 kB.
    faviconUrl: './notebooks/favicon.ico',
    // The folder that File > Open… shows.
    preferredPath: 'notebooks',
    settingsOverrides: {
      ...settingsOverrides,
      '@jupyterlab/application-extension:top-bar': { toolbar: [{ name: 'save-state', rank: 20 }] },
    },
    disabledExtensions: [
      // This extension requests icons that only a Jupyter server has.
      '@jupyter-notebook/notebook-extension:tab-icon',
      // It puts the file browser's folder into an address that only a Jupyter server serves.
      '@jupyter-notebook/application-extension:tree-updater',
      // Replaced by web/src/site/document-status.ts.
      '@jupyter-notebook/notebook-extension:checkpoints',
      // Replaced by ours, which queues cells while the kernel starts.
      '@jupyterlab/notebook-extension:cell-executor',
    ],
  },
};
/** Only JupyterLab has a Markdown viewer, and a file browser in a narrow panel. */
const labSettings = {
  'jupyter-config-data': {
    settingsOverrides: {
      ...settingsOverrides,
      '@jupyterlab/docmanager-extension:plugin': { defaultViewers: { markdown: 'Markdown Preview' } },
      // On a laptop's screen, this column would cut off the notebooks' names.
      '@jupyterlab/filebrowser-extension:browser': { showLastModifiedColumn: false },
    },
  },
};
const { serve: isServed, check, port } = parseCommandLine();
if (check) process.exit(checkAll());
await build();
console.log('Built the site in site/. Any web server can serve it, under any path.');
if (isServed) {
  const { url } = await serve(site, { port }).catch((error) => {
    console.error(
      `Cannot listen on port ${port} (${error.code}). Choose another one: npm run site -- --serve --port 8001`,
    );
    process.exit(1);
  });
  console.log(`${url}/ (Ctrl-C stops it)`);
}

function parseCommandLine() {
  try {
    const { values } = parseArgs({
      options: {
        serve: { type: 'boolean', default: false },
        check: { type: 'boolean', default: false },
        port: { type: 'string', default: '8000' },
      },
    });
    return { ...values, port: Number(values.port) };
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\nFor the options, run: npm run site -- --help`);
    process.exit(2);
  }
}

/** Runs the site's tests on every notebook. They build the site themselves. */
function checkAll() {
  const vitest = join(places.nodeModules, 'vitest', 'vitest.mjs');
  const env = { ...process.env, QUORUMLAB_SITE: 'all' };
  const { status } = spawnSync(process.execPath, [vitest, 'run', 'test/site'], {
    cwd: places.root,
    env,
    stdio: 'inherit',
  });
  return status ?? 1;
}

async function build() {
  const contents = listContents();
  await refuseAnswers(contents).catch((error) => {
    if (!(error instanceof ArgumentError)) throw error;
    console.error(error.message);
    process.exit(2);
  });
  // Leftovers from an earlier build would make JupyterLite skip steps.
  for (const old of [made, site]) await rm(old, { recursive: true, force: true, maxRetries: 3 });
  const extensions = join(made, 'extensions');
  putContents(contents, join(made, 'files'));
  const bundled = await bundle(extensions);
  // The front end for `widget`. reading/licences-page.mjs names the Python packages that these come from.
  for (const name of ['@jupyter-widgets', 'anywidget']) {
    const installed = join(places.venv, 'share', 'jupyter', 'labextensions', name);
    await cp(installed, join(extensions, name), { recursive: true });
  }
  writeFileSync(join(made, 'jupyter-lite.json'), formatJupyterJson(settings));
  mkdirSync(join(made, 'lab'));
  writeFileSync(join(made, 'lab', 'jupyter-lite.json'), formatJupyterJson(labSettings));
  runJupyterLite(extensions);
  // Afterwards, because its front page replaces JupyterLite's.
  completeSettings(await buildReadingEdition(bundled));
}

/**
 * Tells the link handler which documents have a page, and takes the widget extensions out of the startup list, so that
 * they load with the first widget.
 * @param {string[]} files the files that have a page
 */
function completeSettings(files) {
  const file = join(site, 'jupyter-lite.json');
  const config = JSON.parse(readFileSync(file, 'utf8'));
  const data = config['jupyter-config-data'];
  data.documentPages = files.filter((path) => !path.endsWith('.ipynb'));
  const own = (/** @type {{ name: string }} */ { name }) => name === 'quorumlab-lite';
  data.widgetExtensions = data.federated_extensions.filter(
    (/** @type {{ name: string }} */ one) => !own(one),
  );
  data.federated_extensions = data.federated_extensions.filter(own);
  writeFileSync(file, formatJupyterJson(config));
}

/** @param {string} extensions */
function runJupyterLite(extensions) {
  const args = [
    ...['-W', 'ignore', '-m', 'jupyterlite_core', 'build', '--lite-dir', made, '--output-dir', site],
    `--FederatedExtensionAddon.extra_labextensions_path=${extensions}`,
    '--ignore-sys-prefix',
    '--no-sourcemaps',
    '--no-unused-shared-packages',
    ...['lab', 'notebooks', 'tree', 'edit'].flatMap((app) => ['--apps', app]),
  ];
  // JupyterLite lists files with jupyter_server, which is installed in the main environment.
  const env = { ...process.env, PYTHONPATH: sitePackagesOf(places.venv) };
  const { status, stdout, stderr } = spawnSync(pythonOf(places.siteVenv), args, {
    cwd: made,
    env,
    encoding: 'utf8',
  });
  if (status === 0) return;
  console.error(`${stdout}${stderr}\nJupyterLite failed to build the site. See its output above.`);
  process.exit(1);
}
