import * as modules from 'node:module';

const HOOKS = new URL('./module-hooks.node.js', import.meta.url);

let ready: Promise<void> | undefined;

/**
 * Imports a JavaScript or TypeScript file, with `quorumlab` resolved to this library.
 *
 * @throws SyntaxError if the file does not parse, and anything that the file throws
 */
export async function importFile(url: string): Promise<{ readonly [name: string]: unknown }> {
  ready ??= addHooks();
  await ready;
  return import(url);
}

/** Node 20 lacks `registerHooks`. */
async function addHooks(): Promise<void> {
  if (modules.registerHooks === undefined) modules.register(HOOKS);
  else modules.registerHooks(await import(HOOKS.href));
}
