import { inferParametersFromSource } from '../loader/infer-parameters.js';
import { buildSampled, type Protocol, protocolFromExport } from '../loader/protocol-from-export.js';
import { type System, system } from '../model/system.js';
import { LIMITS } from '../sandbox/limits.js';
import { Sandbox } from '../sandbox/quickjs-sandbox.node.js';
import { toCommonJs } from '../syntax/strip-types.node.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { type BatchReply, type BatchRequest, simulateBatch } from './batch-worker.node.js';
import { serializeError } from './serialize-error.js';

/**
 * Simulates a batch of an untrusted protocol. Its functions run in a sandbox, one call at a time, and the engine runs
 * outside. It is the counterpart of `batch-worker.node.ts`.
 */
export default async function runSandboxedBatch({
  source,
  given,
  options,
}: BatchRequest): Promise<BatchReply> {
  try {
    const exported: unknown[] = [];
    const sandbox = await Sandbox.create({ onCheck: (_, given) => exported.push(...given) });
    try {
      const { program } = source as { program: string };
      sandbox.runCell({ body: PROLOGUE + toCommonJs(program, 'protocol.js') + EPILOGUE, imports: [] });
      return simulateBatch(buildSampled(toProtocol(exported[0]), given), options);
    } catch (error) {
      const { limit, unavailable } = sandbox;
      if (limit !== null) throw new ArgumentError(`In the sandbox of a worker: ${LIMITS[limit]}`);
      if (unavailable !== null)
        throw new ArgumentError(
          `${unavailable} is not available in the sandbox of a worker. Remove it from the protocol, or start the worker with --trust-code.`,
        );
      throw error;
    }
  } catch (error) {
    return { failure: serializeError(error), isSandboxError: true };
  }
}

/**
 * Inside the sandbox, `system` only returns its options. The system is built and validated outside, so the library's
 * experiments, which build their own, cannot be used.
 */
const PROLOGUE = `{
  const lacking = (name) => { throw new ArgumentError(name + ' is not available in the sandbox of a worker. Remove it from the protocol, or start the worker with --trust-code.'); };
  const system = (options) => ({ toBeSystem: options });
  const require = (specifier) => new Proxy({ __esModule: true, system }, {
    get: (own, name) => {
      if (name in own) return own[name];
      const value = __scope.require(specifier)[name];
      return value === undefined || name === 'experiment' || value.experiment !== undefined ? lacking(String(name)) : value;
    },
  });
  const exports = {};
  (() => {`;
const EPILOGUE = `
  })();
  const make = exports.default;
  const read = [];
  const reading = new Proxy({}, { get: (_, name) => void (typeof name === 'string' && read.push(name)) });
  try { make(reading); } catch {}
  check.protocol({ make, read, text: String(make), parameters: exports.parameters });
}`;

interface SandboxExports {
  readonly make: unknown;
  readonly read: readonly string[];
  readonly text: string;
  readonly parameters: unknown;
}

function toProtocol(exported: unknown): Protocol {
  // The sandboxed code controls this value, so only these fields are read.
  const { make, read, text, parameters } = (exported ?? {}) as Partial<SandboxExports>;
  const names = [read].flat().filter((name) => typeof name === 'string' && /^[\w$]{1,100}$/.test(name));
  const made =
    typeof make === 'function' ? (given: object): unknown => buildSystem(make(given)) : buildSystem(make);
  const from = {
    name: 'protocol',
    place: 'protocol.js',
    reads: inferParametersFromSource(String(text), names as string[]),
  };
  return protocolFromExport(made, from, parameters);
}

/** Builds the system that the sandbox described. Any other value is passed on for the caller to reject. */
function buildSystem(value: unknown): System | unknown {
  const { toBeSystem, ...others } = (value ?? {}) as { readonly toBeSystem?: Parameters<typeof system>[0] };
  if (toBeSystem === undefined) return value;
  if (Object.keys(others).length === 0) return system(toBeSystem);
  throw new ArgumentError(
    `The sandbox of a worker accepts only an unmodified result of system(), but '${Object.keys(others)[0]}' was added to it. Pass it to system() as an option.`,
  );
}
