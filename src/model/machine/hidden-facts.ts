/*
 * Engines keep a node's state as a tree of data, and give each step the original input. In plain JavaScript, objects remember
 * more: that two places hold the same one, for example. This file finds such facts after a step, and restores them before another.
 */

import { HandlerMistake } from '../step/handler-mistakes.js';
import { asMistake, copyData, describeAccessor, type Fields, isObject } from '../values/copy-data.js';
import {
  formatPath,
  freezeCanonical,
  Identity,
  MAX_DEPTH,
  type Path,
  rejectHiddenProperties,
} from '../values/freeze-canonical.js';
import { deepEqual, firstDifference } from '../values/value.js';

/** The objects that a handler can change and that outlive it. A fact's path starts at one of these two fields. */
export interface Memory {
  me: Fields;
  input: unknown;
}

/** The kinds are listed in the order in which they are restored. */
export type Fact =
  /** The input has been changed to `value`. */
  | { readonly kind: 'input'; readonly value: unknown }
  /** A constant was changed while it was at `path`. `contents` is what it would now hold. */
  | { readonly kind: 'changed'; readonly path: Path; readonly object: Fields; readonly contents: unknown }
  /** `path` holds a constant: an object that exists outside the handlers. */
  | { readonly kind: 'constant'; readonly path: Path; readonly object: Fields }
  | { readonly kind: 'shared'; readonly path: Path; readonly first: Path }
  | { readonly kind: keyof typeof TRAITS; readonly path: Path };

/** What JSON does not record about a value, and how to give it back. */
const TRAITS = {
  'negative zero': () => -0,
  'without a prototype': (object: unknown) =>
    Object.isExtensible(object) ? Object.setPrototypeOf(object, null) : object,
  frozen: Object.freeze,
  sealed: Object.seal,
  'not extensible': Object.preventExtensions,
};

const KINDS = ['input', 'changed', 'constant', 'shared', ...Object.keys(TRAITS)];

export const NO_FACTS: readonly Fact[] = [];

/** Compares lists of facts. Constants are compared by identity, since a handler can tell equal ones apart. */
export function areSameFacts(a: readonly Fact[], b: readonly Fact[]): boolean {
  if (a.length !== b.length) return false;
  return a.every((fact, i) => {
    const other = b[i] as Fact;
    if ('object' in fact && !('object' in other && fact.object === other.object)) return false;
    return deepEqual(fact, other);
  });
}

export const isTrait = ({ kind }: Fact): boolean => kind in TRAITS;

/**
 * Marks the objects that handlers have put into a state. One that a second call puts there too is a constant. A WeakSet would
 * slow down the garbage collector, so it holds only the objects that may refuse a new field.
 */
class StoredMark extends Identity {
  readonly #isStored = true;

  static has(object: object): boolean {
    return #isStored in object ? object.#isStored : lockedObjects.has(object);
  }

  static add(object: object): void {
    if (Object.isExtensible(object)) new StoredMark(object);
    else lockedObjects.add(object);
  }
}

const lockedObjects = new WeakSet<object>();

export interface SurveyOptions {
  /** The objects that were made for this call, preferably in the order of the survey. The survey adds the others. */
  readonly copies: object[];
  /** Whether to inspect the copies too, and to learn which objects are constants. */
  readonly isThorough: boolean;
  /** Whether a thorough survey also looks for getters that `Object.defineProperty` has added to the copies. */
  readonly isSpotCheck?: boolean;
  readonly hasChangedConstant?: boolean;
}

/**
 * Lists the facts about the memory that a step has left, apart from a changed input.
 *
 * @throws HandlerMistake if the state is circular, or has a getter, a setter or a read-only property
 */
export function findFacts(memory: Memory, options: SurveyOptions): readonly Fact[] {
  const survey = new Survey(options);
  survey.visit(memory.me, 'me', NO_PARENT, 0, false);
  if (isObject(memory.input)) survey.visit(memory.input, 'input', NO_PARENT, 0, false);
  return survey.facts === null ? NO_FACTS : sortFacts(survey.facts);
}

const sortFacts = (facts: Fact[]): Fact[] =>
  facts.length < 2 ? facts : facts.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));

const NO_PARENT = -1;

/** After this many linear searches, a survey indexes its objects. */
const MAX_SEARCHES = 32;

/**
 * Walks a memory. Most steps leave most objects in place, so each is first expected right after the previous one in `objects`.
 * That is several times faster than a set.
 */
class Survey {
  facts: Fact[] | null = null;
  private readonly options: SurveyOptions;
  private readonly objects: object[];
  private readonly copyCount: number;
  /** By the number of an object that has been visited: the number of its parent, and its key there. */
  private readonly parents: number[];
  private readonly keys: (string | number)[];
  private expected = 0;
  private searches = 0;
  private numbers: Map<object, number> | null = null;

  constructor(options: SurveyOptions) {
    this.options = options;
    this.objects = options.copies;
    this.copyCount = options.copies.length;
    this.parents = new Array(this.copyCount);
    this.keys = new Array(this.copyCount);
  }

  visit(object: Fields, key: string | number, parent: number, depth: number, isInConstant: boolean): void {
    const number = this.objects[this.expected] === object ? this.expected : this.findNumber(object);
    if (depth > MAX_DEPTH) this.refuse(parent, `nested more than ${MAX_DEPTH} levels deep`);
    if (this.parents[number] !== undefined) {
      for (let above = parent; above !== NO_PARENT; above = this.parents[above] as number)
        if (above === number) this.refuse(number, 'circular: it contains itself');
      this.add({ kind: 'shared', path: [...this.locate(parent), key], first: this.locate(number) });
      return;
    }
    this.expected = number + 1;
    this.parents[number] = parent;
    this.keys[number] = key;
    const isNew = number >= this.copyCount;
    const isConstant = isNew && this.checkConstant(object, number, isInConstant);
    if (isNew || this.options.isThorough) this.inspect(object, number, isNew);

    // Most parts are primitives, for which the grader's interpreter should make no call.
    if (Array.isArray(object)) {
      for (let i = 0; i < object.length; i++) {
        const part: unknown = object[i];
        if (typeof part === 'object' && part !== null)
          this.visit(part as Fields, i, number, depth + 1, isConstant);
        else if (part === 0 && 1 / part < 0) this.addNegativeZero(number, i);
      }
    } else {
      for (const field of Object.keys(object)) {
        const part = object[field];
        if (typeof part === 'object' && part !== null)
          this.visit(part as Fields, field, number, depth + 1, isConstant);
        else if (part === 0 && 1 / part < 0) this.addNegativeZero(number, field);
      }
    }
  }

  private addNegativeZero(parent: number, key: string | number): void {
    this.add({ kind: 'negative zero', path: [...this.locate(parent), key] });
  }

  /** Returns whether an object that was not copied for this call is a constant. */
  private checkConstant(object: Fields, number: number, isInConstant: boolean): boolean {
    const { isThorough, hasChangedConstant } = this.options;
    if (!StoredMark.has(object)) {
      if (isThorough) StoredMark.add(object);
      return false;
    }
    // Restoring a constant restores its parts, unless one of them has changed.
    if (!isInConstant || hasChangedConstant)
      this.add({ kind: 'constant', path: this.locate(number), object });
    return true;
  }

  private inspect(object: Fields, number: number, isNew: boolean): void {
    const isExtensible = Object.isExtensible(object);
    if (!isExtensible) {
      const kind = Object.isFrozen(object) ? 'frozen' : Object.isSealed(object) ? 'sealed' : 'not extensible';
      this.add({ kind, path: this.locate(number) });
    }
    // Looking at each item of each array would take longer than the rest of the step.
    if (Array.isArray(object) && !(isNew && this.options.isThorough)) return;
    const prototype: unknown = Object.getPrototypeOf(object);
    if (prototype === null) this.add({ kind: 'without a prototype', path: this.locate(number) });
    if (!isNew && !this.options.isSpotCheck) return;
    const keys = Object.keys(object);
    for (const key of keys) {
      const { writable } = Object.getOwnPropertyDescriptor(object, key) as PropertyDescriptor;
      if (writable === true || (writable === false && !isExtensible)) continue;
      // A `me` from an earlier step has getters that throw a better error.
      Reflect.get(object, key);
      const path = [...this.locate(number), key];
      throw new HandlerMistake(
        writable === undefined
          ? describeAccessor(renameRoot(path))
          : `${formatPlace(path)} is read-only, but a state is plain data, so it would not stay so. Assign it in the usual way.`,
      );
    }
    // The engines check the other objects, but get only a copy of the fields of `me`.
    if (this.parents[number] !== NO_PARENT) return;
    if (prototype !== Object.prototype || Object.getOwnPropertyNames(object).length !== keys.length) {
      const name = formatPlace(this.locate(number));
      asMistake(() => freezeCanonical(object, name));
      asMistake(() => rejectHiddenProperties(object, name));
    }
  }

  private refuse(number: number, problem: string): never {
    const place = formatPlace(this.locate(number).slice(0, 5));
    throw new HandlerMistake(
      `${place} is ${problem}. A state is a tree of plain data; refer to an object by an index or id.`,
    );
  }

  private findNumber(object: object): number {
    const { objects } = this;
    if (++this.searches === MAX_SEARCHES) this.numbers = new Map(objects.map((one, i) => [one, i]));
    const number = this.numbers === null ? objects.indexOf(object) : (this.numbers.get(object) ?? -1);
    if (number >= 0) return number;
    this.numbers?.set(object, objects.length);
    return objects.push(object) - 1;
  }

  /** The first place of an object that has been visited. */
  private locate(number: number): Path {
    const path: Path = [];
    for (let at = number; at !== NO_PARENT; at = this.parents[at] as number)
      path.push(this.keys[at] as string);
    return path.reverse();
  }

  private add(fact: Fact): void {
    this.facts ??= [];
    this.facts.push(fact);
  }
}

export function getPart(memory: Memory, path: Path, length = path.length): unknown {
  let part: unknown = memory;
  for (let i = 0; i < length && isObject(part); i++) part = part[path[i] as string];
  return part;
}

function setPart(memory: Memory, path: Path, part: unknown): void {
  Reflect.set(getPart(memory, path, path.length - 1) as object, path.at(-1) as string, part);
}

/** Makes the facts true of a fresh copy of a memory. `backup` gets the constants, which the caller must put back as they were. */
export function restoreFacts(memory: Memory, facts: readonly Fact[], backup: Backup): void {
  for (const fact of facts) {
    if (fact.kind === 'input') memory.input = copyData(fact.value, 'input');
    else if (fact.kind === 'changed') {
      backup.add(fact.object, []);
      replaceContents(fact.object, copyData(fact.contents, 'me') as Fields);
    } else {
      const part = getPart(memory, fact.path);
      const restored =
        fact.kind === 'constant'
          ? fact.object
          : fact.kind === 'shared'
            ? getPart(memory, fact.first)
            : (TRAITS[fact.kind] as (value: unknown) => unknown)(part);
      if (Object.is(part, restored) || !deepEqual(part, restored)) continue;
      if (fact.kind === 'constant') backup.add(fact.object, fact.path);
      setPart(memory, fact.path, restored);
    }
  }
}

/** The contents of the user's constants, which a handler may change for the length of a call only. */
export class Backup {
  private saved: Map<Fields, { readonly contents: Fields; readonly path: Path }> | null = null;

  /** @param path where the object is; empty if it is nowhere in the memory */
  add(object: Fields, path: Path): void {
    this.saved ??= new Map();
    if (this.saved.has(object)) return;
    this.saved.set(object, { contents: copyContents(object), path });
    if (path.length === 0) return;
    for (const [key, part] of Object.entries(object))
      if (isObject(part)) this.add(part, [...path, Array.isArray(object) ? Number(key) : key]);
  }

  /** Lists the constants in the memory that the handler is the first to change. */
  listChanges(): { readonly object: Fields; readonly path: Path }[] {
    if (this.saved === null) return [];
    return [...this.saved]
      .filter(([object, { contents, path }]) => path.length > 0 && !haveSameEntries(object, contents))
      .map(([object, { path }]) => ({ object, path }));
  }

  /** Returns whether any had changed. */
  putBack(): boolean {
    let hasChanged = false;
    for (const [object, { contents }] of this.saved ?? []) {
      if (haveSameEntries(object, contents)) continue;
      replaceContents(object, contents);
      hasChanged = true;
    }
    return hasChanged;
  }
}

const isCollection = (object: object): object is Map<unknown, unknown> | Set<unknown> =>
  object instanceof Map || object instanceof Set;

/** Makes a shallow copy. That of a map or set is the list of its keys and values in turn. */
function copyContents(object: object): Fields {
  if (isCollection(object)) return [...object.entries()].flat() as never;
  return (
    Array.isArray(object) || ArrayBuffer.isView(object) ? [...(object as unknown[])] : { ...object }
  ) as Fields;
}

/** @param b a result of `copyContents` */
function haveSameEntries(a: Fields, b: Fields): boolean {
  if (isCollection(a)) return haveSameEntries(copyContents(a), b);
  if (Array.isArray(b)) return a.length === b.length && b.every((item, i) => Object.is(item, a[i]));
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => Object.is(a[key], b[key]));
}

function replaceContents(object: Fields, contents: Fields): void {
  if (isCollection(object)) {
    object.clear();
    for (let i = 0; i < (contents.length as number); i += 2) {
      if (object instanceof Map) object.set(contents[i], contents[i + 1]);
      else object.add(contents[i]);
    }
    return;
  }
  for (const key of Object.keys(object)) Reflect.deleteProperty(object, key);
  if (Array.isArray(object)) Reflect.set(object, 'length', 0);
  for (const [key, part] of Object.entries(contents)) Reflect.set(object, key, part);
}

const renameRoot = ([root, ...rest]: Path): Path => [root === 'input' ? 'node.input' : 'me', ...rest];

const formatPlace = (path: Path): string => formatPath(renameRoot(path));

/**
 * Says why a handler's result would differ from that of plain JavaScript.
 *
 * @param input the node's original input
 */
export function describeFact(fact: Fact, handler: string, input: unknown): string {
  const differs = `so '${handler}' would not do what it does in plain JavaScript`;
  if (fact.kind === 'input') return describeChangedInput(input, fact.value);
  const place = formatPlace(fact.path);
  switch (fact.kind) {
    case 'shared':
      return (
        `${formatPlace(fact.first)} and ${place} are the same object, which '${handler}' changes or compares by identity. ` +
        'Between steps a state is stored as plain data, where they become two objects. Keep the object in one place and an index ' +
        'or id in the other, or store a copy, such as structuredClone(object).' +
        (fact.path.length === fact.first.length && typeof fact.path.at(-1) === 'number'
          ? ' Array(n).fill([]) repeats one array; Array.from({ length: n }, () => []) makes n.'
          : '')
      );
    case 'constant':
      return (
        `${place} is an object from outside the handlers, such as a constant, but becomes a copy between steps, ${differs}. ` +
        'Compare a field or use null instead of comparing objects with ===, and store a copy of an object that will change.'
      );
    case 'changed':
      return (
        `${place} was an object from outside the handlers, such as a constant, when the node changed it, and '${handler}' uses that ` +
        'object again. In plain JavaScript it would still be changed. Store a copy, such as structuredClone(object), or a new [] or {}.'
      );
    default:
      return `${place} is ${fact.kind}, which a state does not remember between steps, ${differs}. Store an ordinary value.`;
  }
}

export const describeChangedInput = (original: unknown, changed: unknown): string =>
  `${firstDifference(original, changed, 'node.input') ?? 'node.input'} was changed, directly or through a field of the state that holds it. ` +
  'The input is read-only: every step gets the original. Copy it into the state, as in ' +
  'state: ({ input }) => ({ jobs: structuredClone(input) }), and change the copy.';
