// These lists are not in src/syntax, because importing that layer loads the parsers.

/** The methods of arrays, maps and sets that modify their receiver. */
export const MUTATING_METHODS: readonly string[] = [
  'push',
  'pop',
  'shift',
  'unshift',
  'splice',
  'sort',
  'reverse',
  'fill',
  'copyWithin',
  'set',
  'add',
  'delete',
  'clear',
];

/** The functions of `Object` that modify their first argument. */
export const MUTATING_FUNCTIONS: readonly string[] = [
  'assign',
  'defineProperty',
  'defineProperties',
  'setPrototypeOf',
];
