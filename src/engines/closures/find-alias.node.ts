/*
 * Finds an alias of a built-in clock or random source, such as `const { random } = Math`, whose calls bypass the watch.
 *
 * An alias is often kept in an object, as in `new Backoff({ random: Math.random })`. The search does not know which object reaches
 * which function, so it reads every member that any of the functions names, from every object that is passed around.
 *
 * The library's exports lead to hundreds of functions, which are slow to inspect and keep no alias. They matter only for the members
 * that they name, as when a handler passes them `{ lie: () => random() }`. So they are visited only if an object has such a member left.
 */
import { EventEmitter } from 'node:events';
import { types } from 'node:util';
import { inRounds, sandboxBuilders } from '../../model/in-rounds.js';
import { findMachineOrigin, machine } from '../../model/machine/machine.js';
import { unwrapHandler } from '../../model/role.js';
import { system } from '../../model/system.js';
import {
  findUnwatchedSource,
  restoreSources,
  watchSources,
  wrapSources,
} from '../../util/side-effects/nondeterminism.js';
import { isObject } from './builtins.node.js';
import {
  analyseSource,
  type CapturedFunctions,
  listEntries,
  MAX_ENTRIES,
  MAX_FUNCTIONS,
  readMember,
} from './captured-functions.node.js';
import type { ReadHidden } from './captured-variables.node.js';
import { isLibraryFunction } from './library-names.node.js';

export interface Alias {
  /** The name of the variable or member. */
  readonly name: string;
  /** The source that it stands for, such as `Math.random`. */
  readonly path: string;
  /** The name of the helper that refers to it, if that is known. */
  readonly helper: string | undefined;
}

const MAX_OBJECTS = 1_000;

/** Nearly every builder calls these. They are never visited, because the handlers that they are given are searched once the system is built. */
const LIBRARY_BUILDERS: readonly object[] = [system, machine, inRounds];

/** The prototypes of plain objects and collections, from which nothing of the user's is inherited. */
const PLAIN_PROTOTYPES: readonly unknown[] = [
  Object.prototype,
  Array.prototype,
  Map.prototype,
  Set.prototype,
];

/** Stands for the name of the function at which a search starts. */
const HANDLER = 'handler';

const BOUND_SLOTS = ['[[TargetFunction]]', '[[BoundThis]]', '[[BoundArgs]]'];

/** What the helpers capture, unless a later cell could redefine it. Asking V8 is the slowest step. */
const knownCaptures = new WeakMap<object, CapturedFunctions>();

interface Named {
  readonly value: object;
  readonly name: string;
}

/** Searches the handlers of one role. They share most of their helpers, which are visited once. */
export class AliasSearch {
  private readonly listCaptured: (owner: object) => CapturedFunctions;
  private readonly readHidden: ReadHidden;
  /** The watch itself keeps the originals, and a handler reaches it by running an engine. */
  private readonly seen = new Set<object>([wrapSources, restoreSources, watchSources, ...LIBRARY_BUILDERS]);
  private readonly waiting: Named[] = [];
  /** The library's exported functions that have been met, but not visited. */
  private readonly postponed: Named[] = [];
  private functions = 0;
  /** The objects found so far, each with the number of `members` that have been read from it. */
  private readonly objects = new Map<object, number>();
  /** `system`, which the search skips, calls the `role` of its options. */
  private readonly members = new Set(['role']);
  private readonly events = new Set<string>();
  private readonly bareCalls = new Set<unknown>();
  private readonly aliases: Alias[] = [];

  constructor(listCaptured: (owner: object) => CapturedFunctions, readHidden: ReadHidden) {
    this.listCaptured = listCaptured;
    this.readHidden = readHidden;
  }

  find(handler: object): Alias | undefined {
    if (findMachineOrigin(handler) !== undefined) this.add(handler, HANDLER);
    else this.visitFunction(handler, HANDLER, this.listCaptured(handler));
    this.seen.add(handler);
    do {
      for (const { value, name } of this.waiting) this.visit(value, name);
      this.waiting.length = 0;
      this.readNewMembers();
      this.readListeners();
      if (this.waiting.length === 0 && this.postponed.length > 0 && this.dependsOnLibrary())
        this.waiting.push(...this.postponed.splice(0));
    } while (this.waiting.length > 0);
    // With arguments, `Date` only converts a given time.
    return this.aliases.find(({ name, path }) => path !== 'Date' || this.bareCalls.has(name));
  }

  private add(value: unknown, name: string, helper?: string): void {
    if (!isObject(value)) return;
    const path = findUnwatchedSource(value);
    if (path !== undefined) this.aliases.push({ name, path, helper });
    // A proxy would run the user's code. The wrapper of a source is a proxy too, and is noticed when it is called.
    if (path !== undefined || this.seen.has(value) || types.isProxy(value)) return;
    this.seen.add(value);
    (isLibraryFunction(value) ? this.postponed : this.waiting).push({ value, name });
  }

  /** Whether the library's code could lead to more: by naming a member, or by calling an alias of `Date` without arguments. */
  private dependsOnLibrary(): boolean {
    return this.aliases.length > 0 || [...this.objects.keys()].some((one) => this.hasUnreadMember(one));
  }

  /** Whether a further member's name could lead from an object to a value that the search has not met. */
  private hasUnreadMember(object: object): boolean {
    // The search always meets `Object.prototype`, because every function inherits from it.
    if (PLAIN_PROTOTYPES.includes(object) || ArrayBuffer.isView(object)) return false;
    // An instance inherits members, and listing those of a module throws if one is not initialized yet.
    if (!PLAIN_PROTOTYPES.includes(Object.getPrototypeOf(object))) return true;
    if (Array.isArray(object) && object.length > MAX_ENTRIES) return true;
    const names = Object.getOwnPropertyNames(object);
    if (names.length > MAX_ENTRIES) return true;
    return names.some((name) => {
      const { value, get } = Object.getOwnPropertyDescriptor(object, name) as PropertyDescriptor;
      const member: unknown = value ?? get;
      return isObject(member) && !this.seen.has(member);
    });
  }

  private visit(value: object, name: string): void {
    if (findMachineOrigin(value) !== undefined) {
      // The adapter of a machine calls nothing of the user's but these.
      for (const handler of unwrapHandler(value)) this.add(handler, name);
    } else if (typeof value === 'function') {
      if (++this.functions > MAX_FUNCTIONS) return;
      const captured = knownCaptures.get(value) ?? this.listCaptured(value);
      if (!captured.usesCellScope) knownCaptures.set(value, captured);
      this.visitFunction(value, name, captured);
    } else if (this.objects.size < MAX_OBJECTS) {
      this.objects.set(value, 0);
      if (Array.isArray(value) || types.isMap(value) || types.isSet(value))
        for (const entry of listEntries(value)) this.add(entry, `${name}[…]`);
      if (types.isGeneratorObject(value))
        for (const [, body] of this.readHidden(value, (slot) => slot === '[[GeneratorFunction]]'))
          this.add(body, name);
    }
  }

  private visitFunction(owner: object, name: string, captured: CapturedFunctions): void {
    // Node's streams, for example, use timers that do not affect the caller.
    if (captured.isPartOfNode) return;
    // A stand-in for a function in the grader's sandbox leads only into the grader. The sandbox has a watch of its own.
    if (sandboxBuilders.has(owner)) return;
    const { members, events, bareCalls } = analyseSource(owner);
    for (const member of members) this.members.add(member);
    for (const event of events) this.events.add(event);
    for (const callee of bareCalls) this.bareCalls.add(callee);
    const helper = name === HANDLER ? undefined : name;
    for (const [inner, { name }] of captured.functions) this.add(inner, name, helper);
    for (const [other, name] of captured.others) this.add(other, name, helper);
    // A base class.
    this.add(Object.getPrototypeOf(owner), name);
    if (String(readMember(owner, 'name')[0]).startsWith('bound '))
      for (const [, part] of this.readHidden(owner, (slot) => BOUND_SLOTS.includes(slot)))
        this.add(part, name);
  }

  private readNewMembers(): void {
    const members = [...this.members];
    for (const [object, done] of this.objects) {
      if (done === members.length) continue;
      this.objects.set(object, members.length);
      const names = members.slice(done);
      for (const name of names) if (name in object) this.addMember(object, name);
      const isInstance = !Array.isArray(object) && Object.getPrototypeOf(object) !== Object.prototype;
      if (isInstance && names.some((name) => name.startsWith('#')))
        for (const [name, value] of this.readHidden(object, (name) => names.includes(name)))
          this.add(value, name);
    }
  }

  /** Adds a member or its getter, and the inherited members that it reaches through `super`. */
  private addMember(object: object | null, name: string): void {
    let owner = object;
    while (owner !== null && !Object.hasOwn(owner, name)) owner = Object.getPrototypeOf(owner);
    if (owner === null) return;
    const member = readMember(owner, name)[0] ?? Object.getOwnPropertyDescriptor(owner, name)?.get;
    this.add(member, name);
    if (typeof member !== 'function') return;
    for (const inherited of analyseSource(member).superMembers)
      this.addMember(Object.getPrototypeOf(owner), inherited);
  }

  /** Node's own code, which the search skips, calls the listeners of an event. */
  private readListeners(): void {
    for (const event of this.events)
      for (const object of this.objects.keys())
        if (object instanceof EventEmitter)
          for (const listener of EventEmitter.prototype.listeners.call(object, event))
            this.add(listener, `on('${event}')`);
  }
}
