import { checkAppliedOnce } from '../engines/builders/build-system.js';
import { specifications } from '../engines/built-ins/specification.js';
import { createIgnoredError, refuseIgnoredFaults } from '../engines/simulate/ignored-faults.js';
import { buildPoint } from '../engines/sweep/build-point.js';
import {
  checkParameterValues,
  checkSpec,
  defaultMeans,
  type Experiment,
  type ParameterSpec,
  type ParameterSpecs,
} from '../experiments/define-experiment.js';
import { type Delay, parseDelay } from '../model/network.js';
import { isSystem, type Parameters, type System } from '../model/system.js';
import { checkProbability, formatValue, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { isThenable } from '../util/arguments/user-values.js';
import { inferParameters, type ParameterDefaults, takesPositionalParameters } from './infer-parameters.js';

/** A parameter that was inferred from a function, for which only a default is known. */
export interface InferredParameter {
  readonly kind: 'undeclared';
  readonly default: number | string | boolean | undefined;
  readonly about: string;
}

/** An experiment, or a file's export wrapped in the same interface. */
export type Protocol = Omit<Experiment, 'parameters' | 'completeParameters' | 'exact' | 'unproven'> & {
  (given?: object): System;
  readonly parameters: { readonly [name: string]: ParameterSpec | InferredParameter };
};

/** The name and source location of an export. */
interface Origin {
  readonly name: string;
  readonly place: string;
  /** The function's parameters, if they have already been inferred. */
  readonly reads?: ParameterDefaults;
}

/** Parameter values from the command line or from a program. */
type Values = { readonly [name: string]: number | string | boolean | Delay | undefined };

/**
 * Wraps a file's default export in the interface of an experiment.
 *
 * @param exported a system, an experiment, or a function from parameters to a system
 * @param from the name for an unnamed system, and the export's location for errors
 * @param declared the file's `parameters` export, in the form that `experiment` takes
 * @throws ArgumentError if the export is anything else
 */
export function protocolFromExport(exported: unknown, from: Origin, declared?: unknown): Protocol {
  const { name, place } = from;
  if (isSystem(exported)) {
    const called = exported.name === UNNAMED ? name : exported.name;
    return createProtocol(called, describeLoss(exported), ({ loss }) => withLoss(exported, loss));
  }
  if (typeof exported !== 'function') {
    throw new ArgumentError(`${place}: The default export ${describeNonSystem('is', exported)}`);
  }
  if ('experiment' in exported && 'parameters' in exported) return exported as unknown as Protocol;
  const make = exported as (given?: object) => unknown;
  if (takesPositionalParameters(make)) {
    throw new ArgumentError(
      `${place}: The default export takes several arguments, but parameters are passed as one object. Write ({ nodes = 3, loss = 0 } = {}) => system({ … }).`,
    );
  }
  return wrapFunction(make, from, declared);
}

/** Builds a system to sample, on any thread. A protocol applies its parameters and the loss, so only `down` is left to add. */
export const buildSampled = (protocol: Protocol, given: object): System =>
  'down' in given
    ? buildPoint(protocol, omitDefaultSizes(protocol, given), protocol.parameters).system
    : protocol(given);

/** A grid may list a file's defaults too, whose `traitors` or `crashed` may be only a size. */
export function omitDefaultSizes({ parameters }: Protocol, given: object): Parameters {
  const isDefaultSize = ([name, value]: [string, unknown]): boolean =>
    ['traitors', 'crashed'].includes(name) && Number(value) > 0 && value === parameters[name]?.default;
  return Object.fromEntries(Object.entries(given).filter((entry) => !isDefaultSize(entry)));
}

/**
 * Returns the warnings about faults that `buildSampled` may apply twice.
 *
 * @throws ArgumentError if a fault that `given` names has no effect, as in `sweep`
 */
export function checkSampled(protocol: Protocol, given: object): string[] {
  if (specifications.has(protocol)) return [];
  const built = buildPoint(protocol, given as Parameters, protocol.parameters);
  if (built.added.includes('loss') && built.system.nodes > 1) throw createIgnoredError('loss');
  return checkAppliedOnce(built, built.taken);
}

function wrapFunction(
  make: (given: object) => unknown,
  { name, place, reads }: Origin,
  declared: unknown,
): Protocol {
  const specs = declared === undefined ? undefined : checkSpecs(declared, name, place);
  const build = (given: Values): System => {
    const answer = make(parseValues(specs === undefined ? given : checkParameterValues(name, specs, given)));
    if (isSystem(answer)) return answer;
    throw new ArgumentError(
      `${place}: The default export is a function that ${describeNonSystem('returns', answer)}`,
    );
  };
  let first: System | undefined;
  try {
    first = build({});
  } catch {
    // The function may need parameters that have no default.
  }
  const own = specs ?? inferDefaults(reads ?? inferParameters(make), first);
  if ('loss' in own) return createProtocol(name, own, build);
  // The function has no `loss` parameter, so the loss rate is applied to its network.
  const parameters = { ...own, ...(first && describeLoss(first)) };
  return createProtocol(name, parameters, ({ loss, ...others }) => withLoss(build(others), loss));
}

function checkSpecs(declared: unknown, name: string, place: string): ParameterSpecs {
  if (!isRecord(declared)) {
    throw new ArgumentError(
      `${place}: The export 'parameters' must be an object that describes each parameter, such as { nodes: { kind: 'whole', … } }, but is ${formatValue(declared)}.`,
    );
  }
  for (const [parameter, spec] of Object.entries(declared)) checkSpec(parameter, spec, `of ${name}`);
  return declared as ParameterSpecs;
}

/** Takes each parameter's default from the function's source, or else from the system that it builds. */
function inferDefaults(
  read: ParameterDefaults,
  first: System | undefined,
): { [name: string]: InferredParameter } {
  const loss = first?.network.loss;
  const known: ParameterDefaults = {
    ...(first && { nodes: first.nodes }),
    ...(typeof loss === 'number' && { loss }),
    ...first?.parameters,
  };
  return Object.fromEntries(
    Object.entries(read).map(([name, literal]) => [
      name,
      { kind: 'undeclared', default: literal ?? known[name], about: '' },
    ]),
  );
}

function createProtocol(
  name: string,
  parameters: Protocol['parameters'],
  build: (given: Values) => System,
): Protocol {
  const protocol = (given: object = {}): System => {
    const unknown = Object.keys(given).find((parameter) => !Object.hasOwn(parameters, parameter));
    if (unknown !== undefined) {
      const names = Object.keys(parameters).join(', ');
      throw new ArgumentError(
        `${name} has no parameter '${unknown}'. ${names ? `Its parameters are ${names}` : 'It has no parameters'}.`,
      );
    }
    const system = build(given as Values);
    // `tolerance` passes `traitors` as a size, so only the network's faults must show in the system.
    const { loss = 0, duplication = 0 } = given as Values;
    refuseIgnoredFaults(system, { loss: Number(loss), duplication: Number(duplication) });
    const values = Object.entries(parameters).flatMap(([parameter, spec]) => {
      const value = (given as Values)[parameter] ?? system.parameters[parameter] ?? spec.default;
      return value === undefined || typeof value === 'object' ? [] : [[parameter, toJsonValue(value)]];
    });
    return {
      ...system,
      name: system.name === UNNAMED ? name : system.name,
      parameters: { ...system.parameters, ...Object.fromEntries(values) },
    };
  };
  return Object.assign(protocol, {
    experiment: name,
    about: '',
    slide: '',
    parameters,
    means: defaultMeans,
  });
}

/** The default name that `system` assigns. */
const UNNAMED = 'system';

/** Converts a value to one that a table or JSON can hold. */
const toJsonValue = (value: number | string | boolean): number | string =>
  typeof value === 'number' && Number.isFinite(value) ? value : String(value);

/** Parses the command-line strings that represent booleans, infinity or a delay. */
function parseValues(given: Values): Values {
  return Object.fromEntries(
    Object.entries(given).map(([name, value]) => {
      if (value === 'true' || value === 'false') return [name, value === 'true'];
      if (value === 'Infinity') return [name, Infinity];
      return [name, name === 'delay' && typeof value === 'string' ? parseDelay(value) : value];
    }),
  );
}

/** Offers `loss` as a parameter if all links have the same loss rate. */
function describeLoss({ network: { loss } }: System): ParameterSpecs {
  if (typeof loss !== 'number') return {};
  return { loss: { kind: 'probability', default: loss, about: 'probability that a message is lost' } };
}

/** Overrides the loss rate. The closed forms are dropped, because they hold only for the original rate. */
function withLoss(system: System, given: unknown): System {
  if (given === undefined || given === system.network.loss) return system;
  return { ...system, network: { ...system.network, loss: checkProbability('loss', given) }, exact: {} };
}

/** Describes a value that should have been a system, and how to fix it. */
function describeNonSystem(verb: 'is' | 'returns', value: unknown): string {
  if (value === undefined && verb === 'returns') {
    return 'returns nothing. It must return a system, such as system({ nodes: 3, role }).';
  }
  if (isThenable(value)) {
    return `${verb} a promise. Use await at the top level of the file, and return the system itself.`;
  }
  const write =
    verb === 'is' ? '`export default system({ nodes: 3, role })`' : '`return system({ nodes: 3, role })`';
  if (typeof value === 'object' && value !== null && 'start' in value) {
    return `${verb} a role instead of a system. Write ${write}.`;
  }
  return `${verb} ${formatValue(value)}, but must ${verb === 'is' ? 'be a system, an experiment, or a function from parameters to a system' : 'return a system'}. Write ${write}.`;
}
