/** Loads the widget extensions on demand. They are as large as all the notebooks together, and few notebooks use them. */
import { site } from '../page/base-urls.js';
import type { Application, Plugin } from '../page/jupyterlab.js';
import { containers, getSharedModule, shared } from '../page/shared-modules.js';

interface Extension {
  readonly name: string;
  readonly load: string;
  readonly extension: string;
}

/** Loads the extensions that the build deferred, by the same steps that JupyterLab uses. */
export async function loadWidgets(application: Application): Promise<void> {
  const { PageConfig } = await getSharedModule<{ PageConfig: { getOption(name: string): string } }>(
    '@jupyterlab/coreutils',
  );
  for (const { name, load, extension } of JSON.parse(
    PageConfig.getOption('widgetExtensions'),
  ) as Extension[]) {
    await runScript(new URL(`extensions/${name}/${load}`, site));
    const container = containers[name];
    await container?.init(shared);
    const plugins = (await container?.get(extension))?.().default ?? [];
    for (const plugin of [plugins].flat() as Plugin[]) {
      application.registerPlugin(plugin);
      await application.activatePlugin(plugin.id);
    }
  }
}

function runScript({ href }: URL): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src: href });
    script.onload = () => resolve();
    script.onerror = () =>
      reject(new Error(`${href} could not be loaded. Check your connection and run the cell again.`));
    document.head.append(script);
  });
}
