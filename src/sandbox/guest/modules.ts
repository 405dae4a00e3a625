/** The modules that cells can import: the library's entries, with `check` replaced by requests to the host, and plotly. */
import * as root from '../../index.js';
import * as play from '../../play/index.js';
import * as protocols from '../../protocols/index.js';
import { reportUnavailable } from './host.js';
import { request } from './serialize.js';

export type Module = { readonly [name: string]: unknown };

const check = new Proxy(Object.freeze({}), {
  get:
    (_, name) =>
    (...given: unknown[]) =>
      request('check', [String(name), given]),
});

export const library: Module = Object.freeze({
  ...root,
  check,
  // The host has the course's checks. Those in a submission cannot be trusted.
  loadChecks: () => {},
  // Nothing is displayed, so nothing needs to be rendered.
  show: () => {},
});

/** Nothing is displayed, so this only resolves to the plot's fields, which may have been passed as one object. */
const newPlot = async (_element: unknown, data: object, layout?: object): Promise<object> =>
  Array.isArray(data) ? { data, layout } : { ...data };

/** As in the kernel, only `newPlot` works. */
const plotly: Module = new Proxy(Object.freeze({}), {
  get(_, name) {
    if (name === 'default') return plotly;
    if (name === 'newPlot') return newPlot;
    // With a method `then`, `await import(…)` would take the module for a promise.
    if (name === 'then' || typeof name === 'symbol') return undefined;
    return () => reportUnavailable(`Plotly.${name}`);
  },
});

/** The root entry has the names of all these. */
const INCLUDED = /^quorumlab(\/(model|engines|experiments|adversaries|stats|figures|notebook|assignments))?$/;

export function findModule(specifier: string): Module | undefined {
  if (INCLUDED.test(specifier)) return library;
  if (/^plotly\.js\b/.test(specifier)) return plotly;
  if (specifier === 'quorumlab/protocols') return protocols;
  return specifier === 'quorumlab/play' ? play : undefined;
}

export const requireModule = (specifier: string): Module =>
  findModule(specifier) ?? reportUnavailable(specifier);
