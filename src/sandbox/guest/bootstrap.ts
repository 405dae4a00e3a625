/*
 * Sets up the sandbox before any untrusted code runs. Nothing here needs to be trusted: the host receives only strings of
 * limited length, and treats them as data.
 */

// First, because the library needs these globals while it loads.
import './globals.js';

import { withStandIns } from '../../assignments/shared/stand-ins.js';
import { type SignatureWatcher, watchSignatures } from '../../model/signature-log.js';
import { keepSourcesWrapped, type SourceUse, watchSources } from '../../util/side-effects/nondeterminism.js';
import { DEFINE_STEP, type SentNode } from '../round-format.js';
import { bindImports, pollCell, startCell } from './cells.js';
import { markMissingBuiltIns } from './globals.js';
import { callHost } from './host.js';
import { callWithNode, defineStep, watchWithheld } from './rounds.js';
import {
  deserialize,
  hasTags,
  parse,
  references,
  releaseReferences,
  serialize,
  serializeError,
  stringify,
} from './serialize.js';

keepSourcesWrapped();

const { apply, construct, ownKeys } = Reflect;
const { getPrototypeOf, keys, values, prototype: OBJECT } = Object;
const { isArray } = Array;

const isRecord = (value: unknown): value is { [key: string]: unknown } =>
  typeof value === 'object' && value !== null && getPrototypeOf(value) === OBJECT;

/**
 * Calls a function for the host. The request is `[function, receiver, arguments, node]`, where the receiver `'new'` constructs,
 * and `node` is present for a handler of a protocol in rounds.
 * The reply is an error, or `[result, arguments, reused, path]`: `arguments` only if the function changed them, `reused`
 * as in {@link omitReused}, and `path` instead of the result as in {@link findArgument}.
 */
function call(text: string): string {
  try {
    const request = deserialize(text) as [number, number | 'new' | null, unknown[], SentNode?];
    const [id, receiver, given, node] = request;
    const before = hasTags(text) ? serializeMutable(given) : null;
    const target = (id === DEFINE_STEP ? defineStep : references[id]) as () => unknown;
    const callWith = (args: readonly unknown[]): unknown =>
      receiver === 'new' ? construct(target, args) : apply(target, references[receiver ?? -1], args);
    const invoke = (): unknown =>
      watchWithheld(() => (node === undefined ? callWith(given) : callWithNode(callWith, given, node)));
    const result: unknown = watchSources(() => watchSignatures(SIGNATURE_RELAY, invoke), reportSourceUse);
    const isUnchanged = before === null ? isSameJson(request, text) : serializeMutable(given) === before;
    const path = findArgument(result, given);
    if (path !== null) return serialize([null, isUnchanged ? null : given, null, path]);
    return serialize(isUnchanged ? omitReused(result, given[0]) : [result, given]);
  } catch (error) {
    return serializeError(error);
  }
}

/** Handles a request for {@link call}, which the stand-ins for `todo()` may precede as a JSON object. */
function callWithStandIns(text: string): string {
  const start = text.indexOf('[');
  return start === 0 ? call(text) : withStandIns(parse(text.slice(0, start)), () => call(text.slice(start)));
}

/** Only the host knows whether the function is a handler, which must not draw random numbers or read the clock. */
const reportSourceUse = ({ path }: SourceUse): void => void callHost('source', path);

/** An adversary in the host must see an answer's signatures as it would in a notebook, or its verdict could differ. */
const SIGNATURE_RELAY: SignatureWatcher = {
  onSign: (node, signature) => void callHost('signature', stringify(['sign', node, signature])),
  onVerify(node, text, signature, { kind }) {
    const answer = callHost('signature', stringify([kind, node, signature, text]));
    return answer === '' ? undefined : answer === 'true';
  },
};

/** Locates a result that is an argument, or an element or field of one, so that a check can compare them by identity. */
function findArgument(result: unknown, given: readonly unknown[]): unknown[] | null {
  if (typeof result !== 'object' || result === null) return null;
  if (given.includes(result)) return [given.indexOf(result)];
  for (let i = 0; i < given.length; i++) {
    const one = given[i];
    const at = isArray(one) || isRecord(one) ? values(one).indexOf(result) : -1;
    if (at >= 0) return [i, keys(one as object)[at]];
  }
  return null;
}

/** Replies with the current fields of an object whose method the host has called. */
function readFields(id: string): string {
  try {
    return serialize([Object.entries(references[Number(id)] as object)]);
  } catch (error) {
    return serializeError(error);
  }
}

/**
 * A handler's next state usually shares most fields with the previous one. The host has those already, so the reply only
 * lists their keys. This halves the cost of a call with a large state.
 */
function omitReused(result: unknown, previous: unknown): unknown[] {
  const state: unknown = isArray(result) ? result[0] : result;
  if (!isRecord(state) || !isRecord(previous)) return [result];
  const names = keys(state);
  const reused = names.filter((key) => typeof state[key] === 'object' && state[key] === previous[key]);
  if (reused.length === 0 || ownKeys(state).length !== names.length) return [result];
  const rest = { ...state };
  for (const key of reused) rest[key] = null;
  return [isArray(result) ? result.with(0, rest) : rest, null, reused];
}

const serializeMutable = (given: readonly unknown[]): string =>
  serialize(given.filter((one) => !Object.isFrozen(one)));

function isSameJson(value: unknown, text: string): boolean {
  try {
    return stringify(value) === text;
  } catch {
    return false;
  }
}

/** The host takes these functions and deletes the global. */
Object.assign(globalThis, {
  guest: {
    call: callWithStandIns,
    readFields,
    startCell,
    pollCell,
    bindImports: (text: string) => void bindImports(text),
    releaseReferences,
    markMissingBuiltIns: (text: string) => markMissingBuiltIns(parse(text)),
  },
});
