/* Refuses a call that lacks something. One error names all that it lacks, and ends with the completed call. */

import { isRecord } from '../../util/arguments/argument-checks.js';
import { QuestionError } from '../../util/arguments/errors.js';
import { formatList, quoteString } from '../../util/text/format-text.js';
import { BUILT_IN_PROPERTIES, type Property } from '../properties/properties.js';

/** Source text, which a completed call shows as it is. */
export class Code {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export interface Call {
  readonly name: string;
  /** The source of the first argument. Default: `protocol`. */
  readonly subject?: string;
  readonly grid?: object | undefined;
  readonly options: object;
}

/** Something that a call lacks. */
export interface Gap {
  readonly problem: string;
  /** The parts of the call that change. Its options are added to the call's. */
  readonly remedy?: Partial<Call>;
  /** The same options on the command line. */
  readonly flags?: string;
}

/** @throws QuestionError if there is a gap */
export function refuseGaps(call: Call, found: readonly (Gap | null | false | undefined)[]): void {
  const gaps = found.filter((gap) => !!gap);
  if (gaps.length === 0) return;
  const remedies = gaps.map(({ remedy }) => remedy);
  const options = Object.assign({}, call.options, ...remedies.map((remedy) => remedy?.options));
  const completed: Call = Object.assign({}, call, ...remedies, { options });
  const source = formatCall(completed, call.options);
  const yours = ['`protocol`', ...(/\boptions\./.test(source) ? ['`options`'] : [])];
  const flags = gaps.flatMap((gap) => gap.flags ?? []).join(' ');
  throw new QuestionError(
    [
      ...gaps.map(({ problem }) => problem),
      ...(flags === '' ? [] : [`On the command line, add ${flags}.`]),
      ...(remedies.some(Boolean) ? [`With your own ${formatList(yours)}, write:\n  ${source}`] : []),
    ].join('\n'),
  );
}

/** A longer option is referred to by its name. */
const MAX_OPTION_LENGTH = 100;

function formatCall({ name, subject = 'protocol', grid, options }: Call, given: object): string {
  const formatOption = (option: string, value: unknown): unknown => {
    const old: unknown = Reflect.get(given, option);
    if (option === 'properties')
      return (value as readonly (Property | Code)[]).map((one) => {
        if (one instanceof Code) return one;
        const isBuiltIn = BUILT_IN_PROPERTIES.includes(one);
        return new Code(isBuiltIn ? one.name : `options.properties[${(old as Property[]).indexOf(one)}]`);
      });
    const isShown = value !== old || (isPlain(value) && formatSource(value).length <= MAX_OPTION_LENGTH);
    return isShown ? value : new Code(`options.${option}`);
  };
  const shown = Object.entries(options).flatMap(([option, value]) =>
    value === undefined ? [] : [[option, formatOption(option, value)]],
  );
  const others = [...(grid ? [grid] : []), ...(shown.length > 0 ? [Object.fromEntries(shown)] : [])];
  return `${name}(${[subject, ...others.map(formatSource)].join(', ')})`;
}

const isPlain = (value: unknown): boolean =>
  typeof value !== 'function' && (typeof value !== 'object' || Object.values(value ?? {}).every(isPlain));

export function formatSource(value: unknown): string {
  if (value instanceof Code) return value.text;
  if (Array.isArray(value)) return `[${value.map(formatSource).join(', ')}]`;
  if (!isRecord(value)) return typeof value === 'string' ? quoteString(value) : String(value);
  const fields = Object.entries(value).map(
    ([key, field]) => `${/^\w+$/.test(key) ? key : quoteString(key)}: ${formatSource(field)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}
