/** Access to the modules that JupyterLab shares with an extension when it loads it. */
import type { Container, Modules } from './jupyterlab.js';

const page = globalThis as { _JUPYTERLAB?: Record<string, Container> };
page._JUPYTERLAB ??= {};
/** The registry of extensions, by name. */
export const containers = page._JUPYTERLAB;

export let shared: Modules = {};

export function setSharedModules(given: Modules): void {
  shared = given;
}

export async function getSharedModule<Module>(name: string): Promise<Module> {
  const [version] = Object.values(shared[name] ?? {});
  if (!version)
    throw new Error(
      `This JupyterLab does not provide the module ${name}. Rebuild the site with npm run site.`,
    );
  return (await version.get())() as Module;
}
