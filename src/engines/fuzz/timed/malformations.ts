/*
 * Edits that give a message a form or a value that no loyal node would send. They follow the classes of bugs that ByzzFuzz
 * (L. Winter et al., 2023) and the advisories of BFT systems report: unchecked ranges, optional checks, and certificates
 * that are counted but not inspected.
 *
 * - Any part, at any depth, can be missing, null, empty, or of another type.
 * - A number can be zero, negative, fractional, off by 1 or by n, the id n, or large. In a message without signatures,
 *   it can also be a string of digits.
 * - A string can be unknown, shorter or longer. A list or a record by node can be shortened, reversed, or repeat
 *   entries.
 * - A certificate can repeat a signer, or name signers that have not signed or do not exist.
 * - A signature can be invalid, or a real one of another signer, field, round or value.
 *
 * By default, traitors send only the results that are still well-typed (`message-types.ts`), such as a negative amount.
 *
 * No edit uses the name of an inherited property, such as 'constructor'. A handler that stored something under that key
 * would change JavaScript's built-in objects, for all nodes and all runs.
 */
import { holdsSignature, isSignature } from '../../../model/signature-formats.js';
import type { Value } from '../../../model/values/value.js';
import type { Random } from '../../random/random.js';
import {
  type Container,
  findStrings,
  isIndex,
  isLeaf,
  listParallel,
  listParts,
  type Part,
  readAt,
  reissue,
  replaceAt,
} from './message-parts.js';
import type { ProtocolProfile } from './protocol-profile.js';
import type { Message } from './timed-run.js';

/** Returns the replacement for a part, or undefined to remove it. `rung` says how large a large number is. */
type Edit = (value: Value, rung: number) => Value | undefined;

/** An edit, and where it applies. It can be repeated on other messages of the same type. */
export interface Malformation {
  readonly paths: readonly (readonly string[])[];
  readonly edit: Edit;
  /** Whether it puts in a large number. */
  readonly isLarge: boolean;
}

/**
 * The large numbers for a field, from its usual magnitude and a factor. No handler can be interrupted, so the first ones are
 * near the usual magnitude, however large that is. They reveal cheaply whether a handler's work grows with the number.
 */
export const RUNGS: readonly ((usual: number, factor: number) => number)[] = [
  (usual) => usual + 100,
  (usual) => usual + 2_000,
  (usual) => usual + Math.min(Math.max(50_000, 100 * usual), 2_000_000),
  (usual, factor) => Math.max(usual + 2_000_000, factor * usual),
];

/** A receiver may refuse the larger multiples, and still be harmed by a smaller one. */
const FACTORS = [3, 50, 2_000, 2_000];

const UNKNOWN_STRING = 'junk';
const WRONG_TYPES: readonly Value[] = [1, true, false, UNKNOWN_STRING, [], {}];

const isSigned = (value: Value): boolean => findStrings(value, holdsSignature).length > 0;

/** Whether a value is a list, or a record by node id. */
const isCollection = (value: Value): boolean =>
  Array.isArray(value) ||
  (!isLeaf(value) && Object.keys(value).length > 0 && Object.keys(value).every(isIndex));

/** Returns a copy of a message with a malformation applied, wherever the message has such a part. */
export function applyMalformation({ paths, edit }: Malformation, message: Message, rung = 0): Message {
  // Removing an element moves the later ones, so those go first.
  return paths.reduceRight((edited, path) => {
    const value = readAt(edited, path);
    return value === undefined ? edited : (replaceAt(edited, path, edit(value, rung)) as Message);
  }, message);
}

/** Draws the malformations of one run. */
export class Malformations {
  private readonly profile: ProtocolProfile;
  private readonly random: Random;
  private readonly seen: readonly Message[];

  /** @param seen the messages that the traitors know, which the caller keeps up to date */
  constructor(profile: ProtocolProfile, random: Random, seen: readonly Message[]) {
    this.profile = profile;
    this.random = random;
    this.seen = seen;
  }

  /** Draws a malformation of a message that `from` sends. Returns null if the message has no fields. */
  draw(from: number, message: Message): Malformation | null {
    const { random } = this;
    const parts = listParts(message);
    if (parts.length === 0) return null;
    const part = this.drawPart(parts);
    const { name, value } = part;
    let targets = this.drawNamesakes(part, parts);
    if (Array.isArray(value) && targets.length === 1 && random.chance(0.7))
      targets = listParallel(part, parts);
    const paths = targets.map(({ path }) => path);
    const isLarge = typeof value === 'number' && random.chance(0.2);
    return {
      paths,
      isLarge,
      edit: isLarge ? this.drawLarge(name, value) : this.drawEdit(from, message, part),
    };
  }

  /** Returns a copy of a message in which a signature or a certificate is missing, null or empty, if it has one. */
  removeEvidence(message: Message): Message {
    const signed = listParts(message).filter(({ value }) => isSigned(value));
    if (signed.length === 0) return message;
    const part = this.drawPart(signed);
    const nothing = this.drawNothing(part.value);
    const paths = this.drawNamesakes(part, signed).map(({ path }) => path);
    return applyMalformation({ paths, edit: () => nothing, isLarge: false }, message);
  }

  /** An edit applies to one part, or to all of its name, such as every signature of a certificate. */
  private drawNamesakes(part: Part, parts: readonly Part[]): Part[] {
    const isForAll = this.random.chance(isSigned(part.value) ? 0.7 : 0.3);
    return isForAll ? parts.filter(({ name }) => name === part.name) : [part];
  }

  /** Outer fields are preferred. Otherwise all field names are equally likely, however long the lists are. */
  private drawPart(parts: readonly Part[]): Part {
    const { random } = this;
    const depth = random.chance(0.25) ? 1 : Number.POSITIVE_INFINITY;
    const shallow = parts.filter(({ path }) => path.length <= depth);
    const name = random.pick([...new Set(shallow.map((part) => part.name))]);
    return random.pick(shallow.filter((part) => part.name === name));
  }

  private drawEdit(from: number, message: Message, { value }: Part): Edit {
    const { random } = this;
    let replacement: Value | undefined;
    const hasManyEdits = typeof value === 'number' || isCollection(value);
    if (random.chance(hasManyEdits ? 0.2 : 0.4)) replacement = this.drawNothing(value);
    else if (random.chance(hasManyEdits ? 0.15 : 0.4)) replacement = random.pick(WRONG_TYPES);
    else if (isSigned(value) && random.chance(hasManyEdits ? 0.15 : 0.5))
      replacement = this.drawMisplaced(value);
    else if (isCollection(value)) return this.drawCollectionEdit(from, value);
    else if (typeof value === 'number') replacement = this.drawNumber(value, isSigned(message));
    else if (typeof value === 'string') replacement = this.drawString(value);
    else if (typeof value === 'boolean') replacement = !value;
    else replacement = value === null ? random.pick([-1, 0, '', ...WRONG_TYPES]) : this.drawMisplaced(value);
    return () => replacement;
  }

  private drawNothing(value: Value): Value | undefined {
    const empty = Array.isArray(value) ? [] : typeof value === 'string' ? '' : isLeaf(value) ? 0 : {};
    return this.random.pick([undefined, null, empty]);
  }

  private drawNumber(value: number, isInSignedMessage: boolean): Value {
    const { nodes } = this.profile;
    const outOfRange = [0, -1, -value, nodes];
    const fractional = [value + 0.5, value - 0.5, 0.001];
    // View v + n has the leader of view v.
    const near = [value + 1, value - 1, value + nodes, value - nodes];
    // `isSignedBy` takes '3' for node 3. Counting both as signers would be a flaw of the scheme, not of the protocol.
    return this.random.pick([...outOfRange, ...fractional, ...near, isInSignedMessage ? -1 : `${value}`]);
  }

  private drawLarge(name: string, value: number): Edit {
    const sign = this.random.chance(0.75) ? 1 : -1;
    const factor = this.random.pick(FACTORS);
    // Some fields, such as those of a view change, occur in no fault-free run.
    const usual = this.profile.magnitudes.get(name) ?? Math.abs(value);
    return (_, rung) => sign * Math.min(Math.ceil(RUNGS[rung]?.(usual, factor) ?? 0), Number.MAX_VALUE);
  }

  private drawString(value: string): string {
    // A part of a signature, or two in a row, would be taken for a forgery.
    if (holdsSignature(value)) return UNKNOWN_STRING;
    return this.random.pick([UNKNOWN_STRING, UNKNOWN_STRING, value.slice(0, -1), value + value.slice(-1)]);
  }

  /** Draws a part of the same kind from any field of a known message, such as a signature for another purpose. */
  private drawMisplaced(value: Value): Value {
    const { random, seen } = this;
    const isAlike = (other: Value): boolean =>
      typeof other === 'string'
        ? typeof value === 'string' && isSignature(other)
        : !isLeaf(other) && !isLeaf(value) && Array.isArray(other) === Array.isArray(value);
    for (let attempt = 0; attempt < 8 && seen.length > 0; attempt++) {
      const others = listParts(random.pick(seen)).filter((part) => isAlike(part.value));
      if (others.length > 0) return random.pick(others).value;
    }
    return value;
  }

  private drawCollectionEdit(from: number, collection: Value): Edit {
    const { random } = this;
    const { nodes } = this.profile;
    const { length } = Object.keys(collection as Container);
    if (length === 0) {
      const item = random.pick([null, from, nodes, ...WRONG_TYPES]);
      return () => [item];
    }
    if (random.chance(isSigned(collection) ? 0.6 : 0.3)) {
      const signers = this.drawSigners(from, random.pick([length, length, nodes]));
      return (value) => (isLeaf(value) ? value : reissue(value, signers));
    }
    const all = Array.from({ length }, (_, index) => index);
    const one = random.below(length);
    const kept = random.pick([
      [one],
      all.toSpliced(one, 1),
      all.slice(0, -1),
      all.toReversed(),
      all.map(() => one),
      [...all, one],
      [...all, ...Array<number>(nodes).fill(one)],
    ]);
    return (value) => {
      if (isLeaf(value)) return value;
      const entries = Object.entries(value);
      const chosen = kept.flatMap((index) => entries.slice(index, index + 1));
      return Array.isArray(value) ? chosen.map(([, item]) => item) : Object.fromEntries(chosen);
    };
  }

  /** The sender signs alone, several times, or together with nodes that have not signed or do not exist. */
  private drawSigners(from: number, length: number): number[] {
    const { random } = this;
    const { nodes } = this.profile;
    const choose = random.pick([
      () => from,
      () => from,
      (i: number) => (from + i) % nodes,
      (i: number) => nodes + i - 1,
      (i: number) => -i,
      (i: number) => from + i / 8,
    ]);
    const signers = Array.from({ length: random.chance(0.1) ? 1 : length }, (_, i) =>
      i === 0 ? from : choose(i),
    );
    return random.chance(0.5) ? signers : signers.toReversed();
  }
}
