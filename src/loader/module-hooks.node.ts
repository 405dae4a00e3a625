import { readFileSync, writeSync } from 'node:fs';
import type { LoadFnOutput, LoadHookContext, ResolveFnOutput, ResolveHookContext } from 'node:module';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkSyntax, stripTypes } from '../syntax/strip-types.node.js';
import { resolveFile } from './resolve-file.node.js';

// How Node finds and reads what a protocol's file imports. The functions serve both `registerHooks`, which calls them in
// the same thread, and `register` of Node 20, which awaits them in another: so they hand on what the next one answers.

type Next<Context, Answer> = (what: string, context?: Partial<Context>) => Answer;

/** `quorumlab` is this very library, wherever the file lies: two would not know each other's errors. */
export function resolve(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: Next<ResolveHookContext, ResolveFnOutput>,
): ResolveFnOutput {
  if (specifier === 'quorumlab' && context.conditions.includes('require')) {
    return { url: new URL('../index.js', import.meta.url).href, format: 'module', shortCircuit: true };
  }
  // A program that came as a text has no place of its own.
  if (/^quorumlab(\/|$)/.test(specifier) || context.parentURL?.startsWith('data:')) {
    return nextResolve(specifier, { ...context, parentURL: import.meta.url });
  }
  const isPath = /^(\.{0,2}\/|file:)/.test(specifier);
  if (!isPath || isOfPackage(context.parentURL ?? '')) return nextResolve(specifier, context);
  const file = resolveFile(specifier, context.parentURL) ?? specifier;
  // `require` takes no address.
  const isRequired = context.conditions.includes('require') && file.startsWith('file:');
  return nextResolve(isRequired ? fileURLToPath(file) : file, context);
}

export function load(
  url: string,
  context: LoadHookContext,
  nextLoad: Next<LoadHookContext, LoadFnOutput>,
): LoadFnOutput {
  if (!url.startsWith('file:')) return nextLoad(url, context);
  tellWatcher(url);
  const text = () => readFileSync(fileURLToPath(url), 'utf8');
  const ending = extname(new URL(url).pathname);
  if (ending === '.json') return { format: 'json', source: text(), shortCircuit: true };
  if (/^\.[cm]?ts$/.test(ending)) {
    const format = ending === '.cts' ? 'commonjs' : 'module';
    return { format, source: stripTypes(text(), url), shortCircuit: true };
  }
  if (/^\.m?js$/.test(ending) && !isOfPackage(url) && isModule(text())) checkSyntax(text(), url);
  return nextLoad(url, context);
}

/** What is no module may use words that a module may not. */
const isModule = (source: string): boolean => /^\s*(import|export)\b/m.test(source);

const isOfPackage = (url: string): boolean => url.startsWith(OURS) || url.includes('/node_modules/');

/** Where this library was built. */
const OURS = new URL('../', import.meta.url).href;

/** `--watch` hears of each file that is read, from whatever thread, and also where it then never ends. */
function tellWatcher(url: string): void {
  const { QUORUMLAB_WATCHER: pipe } = process.env;
  if (pipe !== undefined && !isOfPackage(url)) writeSync(Number(pipe), `${url}\n`);
}
