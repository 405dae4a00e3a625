import * as modules from 'node:module';

const HOOKS = new URL('./module-hooks.node.js', import.meta.url);

let ready: Promise<void> | undefined;

/**
 * Imports a file as it lies there: TypeScript too, with `quorumlab` being this library.
 *
 * @param url of the file
 * @throws whatever the file throws, or what is wrong with its text
 */
export async function importFile(url: string): Promise<{ readonly [name: string]: unknown }> {
  ready ??= addHooks();
  await ready;
  return import(url);
}

/** Node 20 has only the older way. */
async function addHooks(): Promise<void> {
  if (modules.registerHooks === undefined) modules.register(HOOKS);
  else modules.registerHooks(await import(HOOKS.href));
}
