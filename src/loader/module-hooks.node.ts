import { readFileSync, writeSync } from 'node:fs';
import type { LoadFnOutput, LoadHookContext, ResolveFnOutput, ResolveHookContext } from 'node:module';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkSyntax, stripTypes } from '../syntax/strip-types.node.js';
import { resolveFile } from './resolve-file.node.js';

// Module hooks for protocol files. They serve both the synchronous `registerHooks` and Node 20's asynchronous
// `register`, so they return the next hook's result without inspecting it.

type Next<Context, Answer> = (what: string, context?: Partial<Context>) => Answer;

/** Resolves `quorumlab` to this copy of the library, because a second copy would have different error classes. */
export function resolve(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: Next<ResolveHookContext, ResolveFnOutput>,
): ResolveFnOutput {
  // Node 22.18 and early releases of 24 pass a set.
  const isRequired = [...context.conditions].includes('require');
  if (specifier === 'quorumlab' && isRequired) {
    return { url: new URL('../index.js', import.meta.url).href, format: 'module', shortCircuit: true };
  }
  // A `data:` module has no location to resolve from.
  if (/^quorumlab(\/|$)/.test(specifier) || context.parentURL?.startsWith('data:')) {
    return nextResolve(specifier, { ...context, parentURL: import.meta.url });
  }
  const isPath = /^(\.{0,2}\/|file:)/.test(specifier);
  if (!isPath || isInPackage(context.parentURL ?? '')) return nextResolve(specifier, context);
  const file = resolveFile(specifier, context.parentURL) ?? specifier;
  // `require` does not accept URLs.
  return nextResolve(isRequired && file.startsWith('file:') ? fileURLToPath(file) : file, context);
}

export function load(
  url: string,
  context: LoadHookContext,
  nextLoad: Next<LoadHookContext, LoadFnOutput>,
): LoadFnOutput {
  if (!url.startsWith('file:')) return nextLoad(url, context);
  notifyWatcher(url);
  const text = () => readFileSync(fileURLToPath(url), 'utf8');
  const extension = extname(new URL(url).pathname);
  if (extension === '.json') return { format: 'json', source: text(), shortCircuit: true };
  if (/^\.[cm]?ts$/.test(extension)) {
    const format = extension === '.cts' ? 'commonjs' : 'module';
    return { format, source: stripTypes(text(), url), shortCircuit: true };
  }
  if (/^\.m?js$/.test(extension) && !isInPackage(url) && isModule(text())) checkSyntax(text(), url);
  return nextLoad(url, context);
}

/** Scripts are not checked, because they may use words that are reserved in modules. */
const isModule = (source: string): boolean => /^\s*(import|export)\b/m.test(source);

const isInPackage = (url: string): boolean => url.startsWith(LIBRARY_ROOT) || url.includes('/node_modules/');

/** The root of the built library. */
const LIBRARY_ROOT = new URL('../', import.meta.url).href;

/**
 * Reports each loaded file to `--watch`. The write is synchronous, so it works from any thread and if the file then
 * hangs.
 */
function notifyWatcher(url: string): void {
  const { QUORUMLAB_WATCHER: pipe } = process.env;
  if (pipe !== undefined && !isInPackage(url)) writeSync(Number(pipe), `${url}\n`);
}
