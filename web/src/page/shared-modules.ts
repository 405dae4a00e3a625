/** JupyterLab gives extensions its modules when it loads them. */
import type { Container, Modules } from './jupyterlab.js';

const page = globalThis as { _JUPYTERLAB?: Record<string, Container> };
page._JUPYTERLAB ??= {};
/** Where extensions put themselves, by name. */
export const containers = page._JUPYTERLAB;

export let shared: Modules = {};

export function setSharedModules(given: Modules): void {
  shared = given;
}

/** A module that JupyterLab shares with its extensions. */
export async function getSharedModule<Module>(name: string): Promise<Module> {
  const [version] = Object.values(shared[name] ?? {});
  if (!version) throw new Error(`This JupyterLab does not share ${name}.`);
  return (await version.get())() as Module;
}
