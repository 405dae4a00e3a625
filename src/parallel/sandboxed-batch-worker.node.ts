import { inferParametersFromSource } from '../loader/infer-parameters.js';
import { type Protocol, protocolFromExport } from '../loader/protocol-from-export.js';
import { type System, system } from '../model/system.js';
import { createSandbox, type Sandbox } from '../sandbox/quickjs-sandbox.node.js';
import { toCommonJs } from '../syntax/strip-types.node.js';
import { ArgumentError } from '../util/errors.js';
import { type Found, type Part, simulateBatch } from './batch-worker.node.js';
import { serializeError } from './serialize-error.js';

/**
 * Counts a part whose protocol came as a text that nobody here trusts: its functions run in a box, one call at a time, and the
 * engines outside of it. A thread's work, like `countPart`.
 */
export default async function countBoxed({ source, given, options }: Part): Promise<Found> {
  try {
    const box = await createSandbox(NAMES, true);
    try {
      return simulateBatch(protocolIn(box, (source as { program: string }).program)(given), options);
    } catch (error) {
      const [limit, lacked] = [box.limit(), box.takeUnavailable()];
      if (limit !== null) throw new ArgumentError(`In the sandbox of a worker: ${limit}`);
      if (lacked !== null) throw new ArgumentError(`The sandbox of a worker has no ${lacked}.`);
      throw error;
    }
  } catch (error) {
    return { failure: serializeError(error), isSandboxError: true };
  }
}

/** What is there outside of a box, and a protocol may look for. */
const NAMES = [
  ...new Set(['experiment', 'process', 'fetch', 'setTimeout', ...Object.getOwnPropertyNames(globalThis)]),
];

/** In the box a system is only what it is to be made of: it is made, and so checked, outside. */
const BEFORE = `{
  const lacking = (name) => { throw new ArgumentError('The sandbox of a worker has no ' + name + '.'); };
  const system = (options) => ({ toBeSystem: options });
  const quorumlab = new Proxy({ __esModule: true, system }, {
    get: (own, name) => name in own ? own[name] : name in globalThis ? globalThis[name] : lacking(String(name)),
  });
  const require = (name) => /^quorumlab(\\/|$)/.test(name) ? quorumlab : lacking(name);
  const exports = {};
  (() => {`;
const AFTER = `
  })();
  const make = exports.default;
  const read = [];
  const reading = new Proxy({}, { get: (_, name) => void (typeof name === 'string' && read.push(name)) });
  try { make(reading); } catch {}
  check.protocol({ make, read, text: String(make), parameters: exports.parameters });
}`;

interface Told {
  readonly make: unknown;
  readonly read: readonly string[];
  readonly text: string;
  readonly parameters: unknown;
}

function protocolIn(box: Sandbox, program: string): Protocol {
  box.run(BEFORE + toCommonJs(program, 'protocol.js') + AFTER);
  // It may hand in whatever it likes, but as data: these are the parts that are read here.
  const { make, read, text, parameters } = (box.checkCalls()[0]?.given[0] ?? {}) as Partial<Told>;
  const names = [read].flat().filter((name) => typeof name === 'string' && /^[\w$]{1,100}$/.test(name));
  const made =
    typeof make === 'function' ? (given: object): unknown => systemOf(make(given)) : systemOf(make);
  const from = {
    name: 'protocol',
    place: 'protocol.js',
    reads: inferParametersFromSource(String(text), names as string[]),
  };
  return protocolFromExport(made, from, parameters);
}

/** Anything else is refused by whoever gets it. */
function systemOf(told: unknown): System | unknown {
  const { toBeSystem, ...others } = (told ?? {}) as { readonly toBeSystem?: Parameters<typeof system>[0] };
  if (toBeSystem === undefined) return told;
  if (Object.keys(others).length === 0) return system(toBeSystem);
  throw new ArgumentError(
    `The sandbox of a worker takes a system as \`system\` makes it, without ${Object.keys(others)[0]}.`,
  );
}
