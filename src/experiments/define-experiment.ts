import type { Sample } from '../engines/simulate/sample.js';
import { checkDelay, constant, type Delay } from '../model/network.js';
import { parseDelay, serializeDelay } from '../model/parse-delay.js';
import { type Parameters, type System, type SystemOptions, system } from '../model/system.js';
import {
  checkArray,
  checkChoice,
  checkFunction,
  checkInteger,
  checkNumber,
  checkOptionNames,
  checkProbability,
  checkString,
  formatValue,
} from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** What values a parameter may take. */
export type ParameterSpec =
  | {
      readonly kind: 'whole';
      readonly least: number;
      readonly most: number;
      readonly default: number;
      readonly about: string;
    }
  | { readonly kind: 'probability'; readonly default: number; readonly about: string }
  /** Any number from `least` on, such as a time in ms. */
  | { readonly kind: 'number'; readonly least: number; readonly default: number; readonly about: string }
  /** The delay of messages, as a text such as 'exponential:1'. Every experiment has that option; this makes it a parameter. */
  | { readonly kind: 'delay'; readonly default: string; readonly about: string }
  | {
      readonly kind: 'word';
      readonly choices: readonly string[];
      readonly default: string;
      readonly about: string;
    };

export type ParameterSpecs = { readonly [name: string]: ParameterSpec };

/** The values that parameters have, by what they may take: a number each, one of the words to choose from, or a delay's text. */
export type ValuesOf<Specs extends ParameterSpecs> = {
  readonly [name in keyof Specs]: Specs[name] extends {
    readonly choices: readonly (infer Word extends string)[];
  }
    ? Word
    : Specs[name] extends { readonly kind: 'delay' }
      ? string
      : number;
};

/**
 * Values for an experiment's parameters (what is left out has its default), and the delay of its
 * messages, such as `exponential(1)` or 'exponential:1'. Its type names the parameters and no more: that is what a
 * cell's error message shows.
 */
export type Given<Values extends Parameters = Parameters> = {
  readonly [name in Exclude<keyof Values, 'delay'>]?: Values[name];
} & { readonly delay?: Delay | string };

export interface ExperimentParts<Specs extends ParameterSpecs, Outcome extends string, State> {
  /** As the command line calls it. */
  readonly name: string;
  /** One line: what is done, and what counts. */
  readonly about: string;
  /** The title of the slide it belongs to. */
  readonly slide: string;
  readonly parameters: Specs;
  /** The system for given values; `delay` is what was asked for, else constantly 1 ms. */
  readonly system: (
    values: ValuesOf<Specs>,
    delay: Delay,
  ) => Omit<SystemOptions<Outcome, State>, 'name' | 'parameters' | 'exact'> & { outcomes: unknown };
  /** The closed form: each outcome's exact probability, where a formula gives it. `solve` needs none. */
  readonly exact?: (values: ValuesOf<Specs>, delay: Delay) => { readonly [name in Outcome]?: number };
  /** What the command line tells besides the outcomes: means over all trials, by name. Default: of what is measured. */
  readonly means?: (values: ValuesOf<Specs>, counted: Counted) => { readonly [name: string]: number };
}

/** Of a sample, what means are worked out from. */
export type Counted = Pick<Sample, 'trials' | 'traffic'> & Partial<Pick<Sample, 'measured'>>;

/** A named, parameterised system: a function from parameters to the system, that knows its own name and limits. */
export interface Experiment<Values extends Parameters = Parameters, Outcome extends string = string> {
  (given?: Given<Values>): System<Outcome>;
  readonly experiment: string;
  readonly about: string;
  readonly slide: string;
  readonly parameters: { readonly [name in keyof Values]: ParameterSpec };
  /** With the delay of messages, where the formula asks for it; default: that of the values, else constantly 1 ms. */
  readonly exact: (values: Values, delay?: Delay) => { readonly [name in Outcome]?: number };
  readonly means: (values: Values, counted: Counted) => { readonly [name: string]: number };
}

/**
 * Makes an experiment of its parts: a function from parameters to a system, with a closed form where there is one.
 *
 * The function it returns throws an ArgumentError for an unknown parameter or a value out of range.
 *
 * @throws ArgumentError for a part that is missing, unknown or of another kind
 * @example
 * const greeting = experiment({
 *   name: 'greeting',
 *   about: 'node 0 greets node 1: does it arrive?',
 *   slide: 'none',
 *   parameters: { loss: { kind: 'probability', default: 0.2, about: 'probability that it is lost' } },
 *   system: ({ loss }, delay) => ({
 *     nodes: 2,
 *     role: role<{}, { type: 'Hello' }>({
 *       start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Hello' })] : {}),
 *       on: { Hello: (me) => [me, decide('greeted')] },
 *     }),
 *     network: { loss, delay },
 *     outcomes: { greeted: ({ nodes }: End) => nodes[1].decided === 'greeted' },
 *   }),
 *   exact: ({ loss }) => ({ greeted: 1 - loss }),
 * });
 * sample(greeting({ loss: 0.4 })).greeted.rate   // about 0.6
 * greeting({ loss: 0.4 }).exact.greeted          // 0.6
 */
export function experiment<Specs extends ParameterSpecs, Outcome extends string, State>(
  parts: ExperimentParts<Specs, Outcome, State>,
): Experiment<ValuesOf<Specs>, Outcome> {
  checkParts(parts);
  const { name, about, slide, parameters, exact = () => ({}), means = defaultMeans } = parts;
  const build = (given: Given<ValuesOf<Specs>> = {} as Given<ValuesOf<Specs>>): System<Outcome> => {
    checkOptionNames(name, given, [...Object.keys(parameters), 'delay']);
    const { delay: asked = parameters.delay?.default ?? constant(1), ...rest } = given as Given;
    const delay = typeof asked === 'string' ? parseDelay(asked) : checkDelay(asked as Delay);
    const values = checkParameterValues(name, parameters, {
      ...rest,
      delay: serializeDelay(delay),
    }) as ValuesOf<Specs>;
    const options: unknown = parts.system(values, delay);
    const formula: unknown = exact(values, delay);
    checkAnswer(`system of experiment '${name}'`, options, 'the options of a system');
    checkAnswer(`exact of experiment '${name}'`, formula, 'a probability for each outcome');
    return system<Outcome, State>({
      ...(options as SystemOptions<Outcome, State>),
      name,
      parameters: values,
      exact: formula as { readonly [name in Outcome]?: number },
    }) as System<Outcome>;
  };
  return Object.assign(build, {
    experiment: name,
    about,
    slide,
    parameters,
    exact: (values: ValuesOf<Specs>, delay: Delay = delayIn(values)) => exact(values, delay),
    means,
  });
}

/** The delay among the values, where it is a parameter. */
const delayIn = ({ delay }: Parameters): Delay =>
  typeof delay === 'string' ? parseDelay(delay) : constant(1);

/** The mean of everything that the system measures. */
export const defaultMeans = (_: unknown, { measured = {} }: Counted) =>
  Object.fromEntries(Object.entries(measured).map(([name, { mean }]) => [name, mean]));

function checkAnswer(what: string, answer: unknown, wanted: string): void {
  if (typeof answer === 'object' && answer !== null && !Array.isArray(answer)) return;
  throw new ArgumentError(
    `${what} must answer with ${wanted}, as an object, but answered ${formatValue(answer)}.`,
  );
}

const PARTS = ['name', 'about', 'slide', 'parameters', 'system', 'exact', 'means'];

function checkParts(parts: unknown): void {
  checkOptionNames('experiment', parts, PARTS);
  const given = parts as { readonly [part: string]: unknown };
  for (const words of ['name', 'about', 'slide']) checkString(`${words} of an experiment`, given[words]);
  const what = `of experiment ${formatValue(given.name)}`;
  checkFunction(`system ${what}`, given.system, 'from parameters to the parts of a system');
  if (given.exact !== undefined)
    checkFunction(`exact ${what}`, given.exact, 'from parameters to a probability for each outcome');
  if (given.means !== undefined) {
    checkFunction(
      `means ${what}`,
      given.means,
      'from parameters and what was counted to a mean for each name',
    );
  }
  const { parameters } = given;
  if (typeof parameters !== 'object' || parameters === null || Array.isArray(parameters)) {
    throw new ArgumentError(
      `parameters ${what} must say by name what each is, but is ${formatValue(parameters)}.`,
    );
  }
  for (const [name, spec] of Object.entries(parameters)) checkSpec(name, spec, what);
}

const PARTS_BY_KIND = {
  whole: ['least', 'most'],
  probability: [],
  number: ['least'],
  word: ['choices'],
  delay: [],
} as const;

/** @throws ArgumentError for what is no {@link ParameterSpec} */
export function checkSpec(name: string, given: unknown, of: string): void {
  const what = `The parameter '${name}' ${of}`;
  const kind = (given as { kind?: unknown } | null | undefined)?.kind;
  if (name === 'delay' && kind !== 'delay') {
    throw new ArgumentError(
      `${what} must be { kind: 'delay', … }: that of messages, which every experiment has.`,
    );
  }
  if (name !== 'delay' && kind === 'delay') {
    throw new ArgumentError(
      `${what} cannot be of kind 'delay': that is the delay of messages, and is called delay.`,
    );
  }
  const own = Object.hasOwn(PARTS_BY_KIND, String(kind))
    ? PARTS_BY_KIND[kind as ParameterSpec['kind']]
    : null;
  if (own === null) {
    throw new ArgumentError(
      `${what} must be { kind: 'whole', … }, { kind: 'probability', … }, { kind: 'number', … } or { kind: 'word', … }, but is ${formatValue(given)}` +
        `${kind === undefined ? '' : ` of kind ${formatValue(kind)}`}.`,
    );
  }
  checkOptionNames(what, given, ['kind', ...own, 'default', 'about']);
  const spec = given as { readonly [part: string]: unknown };
  checkString(`${what}: about`, spec.about);
  if (kind === 'probability') {
    checkProbability(`${what}: default`, spec.default);
    return;
  }
  if (kind === 'delay') {
    parseDelay(checkString(`${what}: default`, spec.default));
    return;
  }
  if (kind === 'number') {
    checkNumber(`${what}: default`, spec.default, checkNumber(`${what}: least`, spec.least, -Infinity));
    return;
  }
  if (kind === 'word') {
    const choices = checkArray(`${what}: choices`, spec.choices).map((word) =>
      checkString(`${what}: a choice`, word),
    );
    checkChoice(`${what}: default`, spec.default, choices);
    return;
  }
  const least = checkInteger(`${what}: least`, spec.least, Number.MIN_SAFE_INTEGER);
  const most = checkInteger(`${what}: most`, spec.most, least);
  checkInteger(`${what}: default`, spec.default, least, most);
}

/** The values given, and the defaults of all others. @throws ArgumentError for one out of range */
export function checkParameterValues(
  name: string,
  specs: ParameterSpecs,
  given: { readonly [name: string]: unknown },
): Parameters {
  return Object.fromEntries(
    Object.entries(specs).map(([parameter, spec]) => {
      const value = given[parameter] === undefined ? spec.default : given[parameter];
      return [parameter, checkedValue(`${parameter} of ${name}`, spec, value)];
    }),
  );
}

function checkedValue(what: string, spec: ParameterSpec, value: unknown): number | string {
  switch (spec.kind) {
    case 'whole':
      return checkInteger(what, value, spec.least, spec.most);
    case 'probability':
      return checkProbability(what, value);
    case 'number':
      return checkNumber(what, value, spec.least);
    case 'delay':
      return value as string;
    case 'word':
      return checkChoice(what, value, spec.choices);
  }
}

/** The parameter that nearly every experiment has. */
export const LOSS = {
  kind: 'probability',
  default: 0.2,
  about: 'probability that a message is lost',
} as const;
