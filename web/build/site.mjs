/** `npm run site`: builds the workbook as a static site and, with `--serve`, shows it. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { places, pythonOf, sitePackagesOf } from '../../scripts/lib/paths.mjs';
import { bundle } from './bundle.mjs';
import { putContents } from './copy-notebooks.mjs';
import { made, site } from './paths.mjs';
import { serve } from './serve.mjs';

const settings = {
  'jupyter-lite-schema-version': 0,
  'jupyter-config-data': {
    appName: 'Quorumlab',
    // Where the site's own address leads. JupyterLite puts /index.html behind it.
    appUrl: './notebooks/index.html?path=notebooks/00-start-here.ipynb&',
    defaultKernelName: 'quorumlab',
    exposeAppInBrowser: true,
    // JupyterLab's own weighs 50 kB.
    faviconUrl: './notebooks/favicon.ico',
    // It looks for icons that a Jupyter server would have.
    disabledExtensions: ['@jupyter-notebook/notebook-extension:tab-icon'],
  },
};
const { serve: isServed, check, port } = commandLine();
if (check) process.exit(checkAll());
await build();
console.log('The site is in site/: any web server can serve it, in any folder.');
if (isServed) {
  const { url } = await serve(site, { port }).catch((error) => {
    console.error(`Port ${port} cannot be had (${error.code}): npm run site -- --serve --port 8001`);
    process.exit(1);
  });
  console.log(`${url}/ (Ctrl-C stops it)`);
}

function commandLine() {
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
    console.error(`${/** @type {Error} */ (error).message}\nnpm run site -- --help`);
    process.exit(2);
  }
}

/** The tests of the site, with every notebook. They build it themselves. */
function checkAll() {
  const vitest = join(places.nodeModules, 'vitest', 'vitest.mjs');
  const env = { ...process.env, QUORUMLAB_SITE: 'all' };
  const { status } = spawnSync(process.execPath, [vitest, 'run', 'test/site'], {
    ...{ cwd: places.root, env, stdio: 'inherit' },
  });
  return status ?? 1;
}

async function build() {
  // What a build before left behind would make JupyterLite's skip steps.
  for (const old of [made, site]) rmSync(old, { recursive: true, force: true });
  const extensions = join(made, 'extensions');
  await bundle(extensions, putContents(join(made, 'files')));
  // The page's side of `widget`.
  for (const name of ['@jupyter-widgets', 'anywidget']) {
    const installed = join(places.venv, 'share', 'jupyter', 'labextensions', name);
    cpSync(installed, join(extensions, name), { recursive: true });
  }
  writeFileSync(join(made, 'jupyter-lite.json'), JSON.stringify(settings));
  layOut(extensions);
  putOffWidgets();
}

/** The page loads what draws them when there is one. */
function putOffWidgets() {
  const file = join(site, 'jupyter-lite.json');
  const config = JSON.parse(readFileSync(file, 'utf8'));
  const data = config['jupyter-config-data'];
  const own = (/** @type {{ name: string }} */ { name }) => name === 'quorumlab-lite';
  data.widgetExtensions = data.federated_extensions.filter(
    (/** @type {{ name: string }} */ one) => !own(one),
  );
  data.federated_extensions = data.federated_extensions.filter(own);
  writeFileSync(file, JSON.stringify(config));
}

/** @param {string} extensions */
function layOut(extensions) {
  const args = [
    ...['-W', 'ignore', '-m', 'jupyterlite_core', 'build', '--lite-dir', made, '--output-dir', site],
    ...[`--FederatedExtensionAddon.extra_labextensions_path=${extensions}`, '--ignore-sys-prefix'],
    ...['--no-sourcemaps', '--no-unused-shared-packages'],
    ...['lab', 'notebooks', 'tree', 'edit'].flatMap((app) => ['--apps', app]),
  ];
  // Jupyter's server, which lists the files, is in the other environment.
  const env = { ...process.env, PYTHONPATH: sitePackagesOf(places.venv) };
  const { status, stdout, stderr } = spawnSync(pythonOf(places.siteVenv), args, {
    cwd: made,
    env,
    encoding: 'utf8',
  });
  if (status === 0) return;
  console.error(`${stdout}${stderr}\nJupyterLite did not build the site.`);
  process.exit(1);
}
