/*
 * Searches one model with the library of the given clone, and prints the counts and the duration.
 *
 * usage: node measure-model.ts CLONE MODEL_INDEX
 */
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Timed } from './child-process.ts';

const [clone = '', number] = process.argv.slice(2);
const library = pathToFileURL(resolve(clone, 'dist', 'index.js')).href;
registerHooks({ resolve: (name, context, next) => next(name === 'quorumlab' ? library : name, context) });

const { explore } = await import('quorumlab');
const { MODELS } = await import('./models.ts');
const { system, options } = MODELS[Number(number)]!;
const given = system();
const began = performance.now();
const { states, transitions, bytes } = explore(given, options);
const seconds = (performance.now() - began) / 1000;
console.log(JSON.stringify({ states, transitions, bytes, seconds } satisfies Timed));
