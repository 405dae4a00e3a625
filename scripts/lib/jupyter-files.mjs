/** What Jupyter finds in .venv: the workbook's kernel and a few settings. Nothing outside the project is written. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { listFiguresExtensionFiles } from './figures-extension.mjs';
import { kernelCommand } from './kernel-command.mjs';

/**
 * Writes those that are not there, or differ: they are few and small.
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
      // Windows has no signals that a Node process could be interrupted with; the kernel knows both ways.
      interrupt_mode: 'message',
      metadata: {
        debugger: true,
        // For the exporters in export/python.
        quorumlab: { command: [node, join(root, 'dist', 'cli', 'main.js')], slides },
      },
      // Without it the kernel remembers nothing between sessions; tests start theirs without, or in a folder
      // of their own, so that they leave no traces in a student's history.
      env: { QUORUMLAB_STATE: state },
    }),
    ...listFiguresExtensionFiles(share),
    // No question about Jupyter's news over a beginner's first notebook, and no request for them.
    [join(share, 'lab', 'settings', 'overrides.json')]: json({
      '@jupyterlab/apputils-extension:notification': { fetchNews: 'false', checkForUpdates: false },
    }),
    // The server would drop what a cell prints beyond 1 MB a second. Ours loses nothing: the kernel itself ends
    // what is shown where it is too much for a page, and keeps the rest in a file.
    [join(venv, 'etc', 'jupyter', 'jupyter_server_config.d', 'quorumlab.json')]: json({
      ZMQChannelsWebsocketConnection: { iopub_data_rate_limit: 0, iopub_msg_rate_limit: 0 },
    }),
    // Slides with all that they need in one file; and what a cell shows for a page that has no kernel.
    [join(venv, 'etc', 'jupyter', 'jupyter_nbconvert_config.json')]: json({
      SlidesExporter: slides,
      ExecutePreprocessor: { store_widget_state: false },
    }),
    // JupyterLab's own name for a style sheet of the user's.
    [join(jupyterState, 'custom', 'custom.css')]: readFileSync(
      new URL('../dark.css', import.meta.url),
      'utf8',
    ),
    // JupyterLab runs a .js of its own at every start. Node looks upwards for the nearest package.json to
    // learn what kind of module that is, and would find ours, which says ES modules.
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
