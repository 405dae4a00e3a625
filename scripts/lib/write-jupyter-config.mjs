/** The kernelspec and settings for Jupyter in .venv. Nothing is written outside the project. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatJupyterJson } from '../../kernel/src/util/jupyter-json.mjs';
import { replaceFile, tryReadFile } from './file-operations.mjs';
import { kernelCommand } from './kernel-command.mjs';

/** The release series of the JupyterLab in requirements.txt. The plugins use two of its private members. */
const JUPYTERLAB_RANGE = '~4.6.0';

/**
 * Writes the files that are missing or out of date.
 * @param {import('./paths.mjs').Places} places
 * @param {string} node
 */
export async function writeJupyterFiles(places, node) {
  for (const [file, text] of Object.entries(listJupyterFiles(places, node))) {
    if (tryReadFile(file) !== text) await replaceFile(file, text);
  }
}

/**
 * @param {import('./paths.mjs').Places} places
 * @param {string} node
 * @returns {Record<string, string>} path → content
 */
function listJupyterFiles({ root, venv, state, jupyterState }, node) {
  const share = join(venv, 'share', 'jupyter');
  const slides = {
    template_name: 'slides',
    extra_template_basedirs: [join(root, 'scripts', 'nbconvert')],
    // Not through the link to the export package, which some drives cannot have.
    extra_template_paths: [
      join(root, 'node_modules'),
      join(root, 'scripts', 'nbconvert'),
      join(root, 'export', 'src'),
    ],
  };
  return {
    [join(share, 'kernels', 'quorumlab', 'kernel.json')]: formatJupyterJson({
      // Absolute paths: neither PATH nor the folder Jupyter was started in matters.
      argv: kernelCommand(node, root, '{connection_file}'),
      display_name: 'TypeScript (Quorumlab)',
      language: 'typescript',
      // On Windows a Node process cannot be interrupted by a signal.
      interrupt_mode: 'message',
      metadata: {
        debugger: true,
        // For the exporters in export/python.
        quorumlab: { command: [node, join(root, 'dist', 'cli', 'main.js')], slides },
      },
      // Where the kernel keeps its history. Tests omit or override this, so that they do not touch a student's.
      env: { QUORUMLAB_STATE: state },
    }),
    ...listExtensionFiles(share),
    // Disables the news prompt and its network request.
    [join(share, 'lab', 'settings', 'overrides.json')]: formatJupyterJson({
      '@jupyterlab/apputils-extension:notification': { fetchNews: 'false', checkForUpdates: false },
    }),
    // The server would drop output beyond 1 MB per second. Our kernel truncates long output itself and saves the rest
    // in a file.
    [join(venv, 'etc', 'jupyter', 'jupyter_server_config.d', 'quorumlab.json')]: formatJupyterJson({
      ZMQChannelsWebsocketConnection: { iopub_data_rate_limit: 0, iopub_msg_rate_limit: 0 },
    }),
    // Self-contained slides, and static output instead of widget state for pages without a kernel.
    [join(venv, 'etc', 'jupyter', 'jupyter_nbconvert_config.json')]: formatJupyterJson({
      SlidesExporter: slides,
      ExecutePreprocessor: { store_widget_state: false },
    }),
    // JupyterLab's path for a custom style sheet.
    [join(jupyterState, 'custom', 'custom.css')]: readFileSync(
      new URL('../dark.css', import.meta.url),
      'utf8',
    ),
    // JupyterLab runs a CommonJS script at startup. Without this file, Node would find our package.json and treat the
    // script as an ES module.
    [join(venv, 'package.json')]: formatJupyterJson({ type: 'commonjs' }),
  };
}

/**
 * The files that install ../fit-figures.js and ../notebook-plugins.js as a prebuilt JupyterLab extension.
 * @param {string} share Jupyter's data folder
 * @returns {Record<string, string>} path → content
 */
function listExtensionFiles(share) {
  const name = 'quorumlab-figures';
  const folder = join(share, 'labextensions', name);
  const read = (/** @type {string} */ file) => readFileSync(new URL(`../${file}`, import.meta.url), 'utf8');
  // Browsers cache an extension's files indefinitely, so each name includes a hash.
  const hash = (/** @type {string} */ text) => createHash('sha256').update(text).digest('hex').slice(0, 16);
  // The modules keep their relative paths, so that they can import each other.
  const paths = ['notebook-plugins.js', 'figure-plugin.js', '../export/src/live-figure.js'];
  const modules = `${hash(paths.map(read).join())}/scripts`;
  // JupyterLab expects a module federation container.
  const script = `${read('fit-figures.js')}
{
  const url = new URL('${modules}/notebook-plugins.js', document.currentScript.src);
  let shared;
  const getSharedModule = async (name) => (await Object.values(shared[name])[0].get())();
  (globalThis._JUPYTERLAB ??= {})['${name}'] = {
    init: (modules) => void (shared = modules),
    async get() {
      const plugins = await (await import(url)).createNotebookPlugins('${name}', getSharedModule);
      return () => ({ __esModule: true, default: plugins });
    },
  };
}
`;
  const { version } = JSON.parse(read('../package.json'));
  const load = `static/remoteEntry.${hash(script)}.js`;
  const jupyterlab = { extension: true, _build: { load, extension: './extension' } };
  // With these, `jupyter labextension list` reports a JupyterLab on which the plugins have not been tested.
  const dependencies = {
    '@jupyterlab/notebook': JUPYTERLAB_RANGE,
    '@jupyterlab/rendermime': JUPYTERLAB_RANGE,
  };
  return {
    ...Object.fromEntries(paths.map((path) => [join(folder, 'static', modules, path), read(path)])),
    [join(folder, load)]: script,
    [join(folder, 'package.json')]: formatJupyterJson({ name, version, dependencies, jupyterlab }),
  };
}
