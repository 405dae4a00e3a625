import {
  checkParameterValues,
  checkSpec,
  defaultMeans,
  type Experiment,
  type ParameterSpec,
  type ParameterSpecs,
} from '../experiments/define-experiment.js';
import type { Delay } from '../model/network.js';
import { parseDelay } from '../model/parse-delay.js';
import { isSystem, type System } from '../model/system.js';
import { checkProbability, formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { inferParameters, type ParameterDefaults, takesPositionalParameters } from './infer-parameters.js';

/** A parameter that a function reads, of which no more is known than a default that is written beside it. */
export interface InferredParameter {
  readonly kind: 'undeclared';
  readonly default: number | string | boolean | undefined;
  readonly about: string;
}

/** What the command line runs: an experiment, or what a file exports, made to be used like one. */
export type Protocol = Omit<Experiment, 'parameters' | 'exact'> & {
  (given?: object): System;
  readonly parameters: { readonly [name: string]: ParameterSpec | InferredParameter };
};

/** Where something comes from. */
interface Origin {
  readonly name: string;
  readonly place: string;
  /** What its function reads of its argument, where that is known already. */
  readonly reads?: ParameterDefaults;
}

/** Values as they are given: numbers and texts of a command line, or what a program has. */
type Values = { readonly [name: string]: number | string | boolean | Delay | undefined };

/**
 * What a file's default export is, made to be used like an experiment.
 *
 * @param exported a system, an experiment, or a function from parameters to a system
 * @param from the file: its name, for what has none of its own, and the place of the export, for errors
 * @param declared what the file says of the function's parameters, in the form that `experiment` takes
 * @throws ArgumentError for anything else, saying what to write
 */
export function protocolFromExport(exported: unknown, from: Origin, declared?: unknown): Protocol {
  const { name, place } = from;
  if (isSystem(exported)) {
    const called = exported.name === UNNAMED ? name : exported.name;
    return described(called, lossOf(exported), ({ loss }) => withLoss(exported, loss));
  }
  if (typeof exported !== 'function') {
    throw new ArgumentError(`${place}: The default export ${notASystem('is', exported)}`);
  }
  if ('experiment' in exported && 'parameters' in exported) return exported as unknown as Protocol;
  const make = exported as (given?: object) => unknown;
  if (takesPositionalParameters(make)) {
    throw new ArgumentError(
      `${place}: The default export takes its parameters one by one; they come as one object: ({ nodes = 3, loss = 0 } = {}) => system({ … }).`,
    );
  }
  return ofFunction(make, from, declared);
}

function ofFunction(
  make: (given: object) => unknown,
  { name, place, reads }: Origin,
  declared: unknown,
): Protocol {
  const build = (given: Values): System => {
    const answer = make(argumentOf(given));
    if (isSystem(answer)) return answer;
    throw new ArgumentError(
      `${place}: The default export is a function that ${notASystem('returns', answer)}`,
    );
  };
  const specs = declared === undefined ? undefined : checkedSpecs(declared, name, place);
  const first = attempt(() => build(specs === undefined ? {} : checkParameterValues(name, specs, {})));
  const own = specs ?? undeclared(reads ?? inferParameters(make), first);
  // A function that does not ask for the loss rate leaves it to the network.
  const ofNetwork = 'loss' in own || first === undefined ? {} : lossOf(first);
  return described(name, { ...own, ...ofNetwork }, (given) => {
    const { loss, ...others } = given;
    const taken = 'loss' in own ? given : others;
    const system = build(specs === undefined ? taken : checkParameterValues(name, specs, taken));
    return 'loss' in own ? system : withLoss(system, loss);
  });
}

function checkedSpecs(declared: unknown, name: string, place: string): ParameterSpecs {
  if (typeof declared !== 'object' || declared === null || Array.isArray(declared)) {
    throw new ArgumentError(
      `${place}: The export parameters must say by name what each is, such as { nodes: { kind: 'whole', … } }, but is ${formatValue(declared)}.`,
    );
  }
  for (const [parameter, spec] of Object.entries(declared)) checkSpec(parameter, spec, `of ${name}`);
  return declared as ParameterSpecs;
}

/** What can be known of the parameters that a function reads: a default that is written there, or shows in its system. */
function undeclared(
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

function attempt<Answer>(ask: () => Answer): Answer | undefined {
  try {
    return ask();
  } catch {
    return undefined;
  }
}

function described(
  name: string,
  parameters: Protocol['parameters'],
  build: (given: Values) => System,
): Protocol {
  const protocol = (given: object = {}): System => {
    const unknown = Object.keys(given).find((parameter) => !Object.hasOwn(parameters, parameter));
    if (unknown !== undefined) {
      const there = Object.keys(parameters).join(', ');
      throw new ArgumentError(`${name} has no parameter '${unknown}'; it has ${there || 'none'}.`);
    }
    const system = build(given as Values);
    const values = Object.entries(parameters).flatMap(([parameter, spec]) => {
      const value = (given as Values)[parameter] ?? system.parameters[parameter] ?? spec.default;
      return value === undefined || typeof value === 'object' ? [] : [[parameter, plain(value)]];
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

/** What `system` calls one that was given no name. */
const UNNAMED = 'system';

/** As a table or JSON can hold it. */
const plain = (value: number | string | boolean): number | string =>
  typeof value === 'number' && Number.isFinite(value) ? value : String(value);

/** What a function is called with: texts of a command line stand for what they say. */
function argumentOf(given: Values): Values {
  return Object.fromEntries(
    Object.entries(given).map(([name, value]) => {
      if (value === 'true' || value === 'false') return [name, value === 'true'];
      if (value === 'Infinity') return [name, Infinity];
      return [name, name === 'delay' && typeof value === 'string' ? parseDelay(value) : value];
    }),
  );
}

/** Where every link loses alike, that can be a parameter. */
function lossOf({ network: { loss } }: System): ParameterSpecs {
  if (typeof loss !== 'number') return {};
  return { loss: { kind: 'probability', default: loss, about: 'probability that a message is lost' } };
}

/** The formulas of a system are those of its own loss rate. */
function withLoss(system: System, given: unknown): System {
  if (given === undefined || given === system.network.loss) return system;
  return { ...system, network: { ...system.network, loss: checkProbability('loss', given) }, exact: {} };
}

/** What something is or returns instead of a system, and what to write. */
function notASystem(verb: 'is' | 'returns', value: unknown): string {
  if (value === undefined && verb === 'returns') {
    return 'returns nothing: it must return a system, such as system({ nodes: 3, role }).';
  }
  if (typeof (value as { then?: unknown } | null)?.then === 'function') {
    return `${verb} a promise: await what it needs at the top of the file, and return the system itself.`;
  }
  const write =
    verb === 'is' ? '`export default system({ nodes: 3, role })`' : '`return system({ nodes: 3, role })`';
  if (typeof value === 'object' && value !== null && 'start' in value) {
    return `${verb} a role, which is not yet a system: write ${write}.`;
  }
  return `${verb} ${formatValue(value)}, but must ${verb === 'is' ? 'be a system, an experiment, or a function from parameters to a system' : 'return a system'}: write ${write}.`;
}
