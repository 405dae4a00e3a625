/** The kernelspec and settings for Jupyter in .venv. Nothing is written outside the project. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { listFiguresExtensionFiles } from './figures-extension.mjs';
import { kernelCommand } from './kernel-command.mjs';

/**
 * Writes the files that are missing or out of date.
 * @param {import('./paths.mjs').Places} places
 * @param {string} node
 */
export function writeJupyterFiles(places, node) {
  for (const [file, text] of Object.entries(filesFor(places, node))) {
    if (contentOf(file) === text) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

/**
 * @param {import('./paths.mjs').Places} places
 * @param {string} node
 * @returns {Record<string, string>} path → content
 */
function filesFor({ root, venv, state, jupyterState }, node) {
  const share = join(venv, 'share', 'jupyter');
  const slides = {
    template_name: 'slides',
    extra_template_basedirs: [join(root, 'scripts', 'nbconvert')],
    extra_template_paths: [join(root, 'node_modules'), join(root, 'scripts', 'nbconvert')],
  };
  return {
    [join(share, 'kernels', 'quorumlab', 'kernel.json')]: json({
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
    ...listFiguresExtensionFiles(share),
    // Disables the news prompt and its network request.
    [join(share, 'lab', 'settings', 'overrides.json')]: json({
      '@jupyterlab/apputils-extension:notification': { fetchNews: 'false', checkForUpdates: false },
    }),
    // The server would drop output beyond 1 MB per second. Our kernel truncates long output itself and saves the rest
    // in a file.
    [join(venv, 'etc', 'jupyter', 'jupyter_server_config.d', 'quorumlab.json')]: json({
      ZMQChannelsWebsocketConnection: { iopub_data_rate_limit: 0, iopub_msg_rate_limit: 0 },
    }),
    // Self-contained slides, and static output instead of widget state for pages without a kernel.
    [join(venv, 'etc', 'jupyter', 'jupyter_nbconvert_config.json')]: json({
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
    [join(venv, 'package.json')]: json({ type: 'commonjs' }),
  };
}

/** @param {unknown} value */
const json = (value) => `${JSON.stringify(value, null, 2)}\n`;

/** @param {string} file */
function contentOf(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}
