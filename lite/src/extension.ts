/** The extension's plugin: it tells JupyterLite of the kernel. */

import dark from '../../scripts/dark.css';
import type {
  Application,
  KernelClient,
  KernelOptions,
  KernelSpecs,
  RenderMime,
  Signal,
} from './page/jupyterlab.js';
import { type Helpers, Kernel } from './page/kernel.js';
import { containers, moduleOf, useModules } from './page/modules.js';
import { setFormulasWhenSeen } from './site/formulas.js';
import { leadLinks } from './site/links.js';
import { keepFiles } from './site/offline.js';
import { plotly, plotRenderer } from './site/plot.js';
import { createPrintPlugin } from './site/print.js';
import { draw, notebooksIn, save } from './site/save.js';
import { keepOlder, rememberVersions } from './site/versions.js';
import { loadWidgets } from './site/widgets.js';

const NAME = 'quorumlab-lite';

async function plugin(): Promise<object> {
  const { IKernelSpecs, IKernelClient } = await moduleOf<Record<string, unknown>>('@jupyterlite/services');
  const { IRenderMimeRegistry } = await moduleOf<Record<string, unknown>>('@jupyterlab/rendermime');
  const signals = await moduleOf<{ Signal: new (sender: unknown) => Signal }>('@lumino/signaling');
  const { Notification } = await moduleOf<{ Notification: { info(text: string, options: object): void } }>(
    '@jupyterlab/apputils',
  );
  const renderer = await plotRenderer();
  return {
    id: `${NAME}:kernel`,
    autoStart: true,
    requires: [IKernelSpecs, IKernelClient, IRenderMimeRegistry],
    async activate(
      application: Application,
      specs: KernelSpecs,
      client: KernelClient,
      rendermime: RenderMime,
    ) {
      rendermime.addFactory(renderer, 0);
      const loadMathJax = setFormulasWhenSeen(rendermime);
      leadLinks(rendermime);
      document.head.append(Object.assign(document.createElement('style'), { textContent: dark }));
      keepFiles();
      const { contents } = application.serviceManager;
      const kept = await keepOlder(contents);
      rememberVersions(contents);
      for (const [path, name] of kept) {
        Notification.info(`There is a new version of ${path}. Yours is now ${name}.`, { autoClose: false });
      }
      let widgets: Promise<void> | undefined;
      const helpers: Helpers = {
        draw,
        save: (file) => save(contents, file),
        notebooks: () => notebooksIn(contents, 'notebooks'),
        loadWidgets() {
          widgets ??= loadWidgets(application).catch((error) => {
            // The network may come back.
            widgets = undefined;
            throw error;
          });
          return widgets;
        },
        loadRest() {
          loadMathJax();
          helpers.loadWidgets().catch(console.error);
        },
      };
      const kernels = new Map<string, Kernel>();
      specs.register({
        spec: {
          name: 'quorumlab',
          display_name: 'TypeScript (Quorumlab)',
          language: 'typescript',
          argv: [],
          resources: {},
        },
        create: async (options: KernelOptions) => {
          const kernel = new Kernel(options, (of) => new signals.Signal(of), helpers);
          kernels.set(options.id, kernel);
          // Where it does not come, JupyterLite says so.
          await kernel.ready;
          // The first figure needs it.
          void plotly();
          return kernel;
        },
      });
      // JupyterLite drops the cells that wait, and tells no kernel.
      const { interrupt } = client;
      client.interrupt = (id) => {
        kernels.get(id)?.interrupt();
        return interrupt.call(client, id);
      };
    },
  };
}

containers[NAME] = {
  init: useModules,
  get: async () => {
    const module = { __esModule: true, default: [await plugin(), await createPrintPlugin(`${NAME}:print`)] };
    return () => module;
  },
};
