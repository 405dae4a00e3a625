/**
 * Jupyter's wire protocol: messages as frames, signed and verified.
 *
 * https://jupyter-client.readthedocs.io/en/stable/messaging.html#the-wire-protocol
 */
import crypto from 'node:crypto';
import { hideScopeName } from '../compiler/scope-name.js';
import { evictOldest } from '../util/evict-oldest.js';
import { NativeDate } from '../util/native-timers.js';

// Captured like the clock, so that a cell's output does not go through functions that the cell has replaced.
const { createHmac, randomUUID, timingSafeEqual } = crypto;

/** The contents of a connection file. */
export interface Connection {
  readonly transport: string;
  readonly ip: string;
  readonly key: string;
  readonly signature_scheme: string;
  readonly shell_port: number;
  readonly control_port: number;
  readonly iopub_port: number;
  readonly stdin_port: number;
  readonly hb_port: number;
}

export interface Header {
  readonly msg_id: string;
  readonly msg_type: string;
  readonly session: string;
  readonly username: string;
  readonly date: string;
  readonly version: string;
}

export type Content = Record<string, unknown>;

/** The optional parts of a message. */
export interface Extra {
  readonly metadata?: Content;
  /** Raw bytes, sent after the signed parts. */
  readonly buffers?: readonly Uint8Array[];
}

export interface Message {
  /** ZeroMQ's routing prefix, which identifies the sender. */
  readonly identities: readonly Buffer[];
  readonly header: Header;
  readonly parent: Content;
  readonly metadata: Content;
  readonly content: Content;
  readonly buffers: readonly Buffer[];
}

/** An invalid message, which the kernel logs and drops. */
export class WireError extends Error {}

/** Every reply echoes the header, and a very deep one could not be serialized. */
const MAX_HEADER_DEPTH = 8;
/** The same limit as in Jupyter's own kernels. */
const MAX_SIGNATURES = 65_536;

const DELIMITER = Buffer.from('<IDS|MSG>');
export const PROTOCOL_VERSION = '5.3';

/** Reads and writes the messages of one connection. */
export class Wire {
  readonly #key: string;
  readonly #algorithm: string;
  readonly session: string;
  /** The signatures of received messages, to detect replays. */
  readonly #seen = new Set<string>();

  constructor(connection: Pick<Connection, 'key' | 'signature_scheme'>, session: string = randomUUID()) {
    this.session = session;
    this.#key = connection.key;
    this.#algorithm = (connection.signature_scheme || 'hmac-sha256').replace(/^hmac-/, '');
  }

  #signature(parts: readonly (Buffer | string)[]): string {
    // In the protocol, an empty key disables signing.
    if (!this.#key) return '';
    const hmac = createHmac(this.#algorithm, this.#key);
    for (const part of parts) hmac.update(part);
    return hmac.digest('hex');
  }

  /** Parses `frames`. Throws a `WireError` if the signature or format is invalid. */
  parse(frames: readonly Buffer[]): Message {
    const at = frames.findIndex((frame) => frame.equals(DELIMITER));
    if (at < 0) throw new WireError('a message without the delimiter <IDS|MSG>');
    const [signature, ...parts] = frames.slice(at + 1);
    if (!signature || parts.length < 4) throw new WireError('a message with too few parts');
    // Verify the signature before parsing anything. It covers all parts except the buffers.
    const expected = Buffer.from(this.#signature(parts.slice(0, 4)));
    if (signature.length !== expected.length || !timingSafeEqual(signature, expected)) {
      throw new WireError('a message with a wrong signature');
    }
    this.#refuseReplay(signature.toString('latin1'));
    const [header = {}, parent = {}, metadata = {}, content = {}] = parts.slice(0, 4).map(parseRecord);
    if (typeof header.msg_type !== 'string' || typeof header.msg_id !== 'string') {
      throw new WireError('a message whose header has no msg_type or no msg_id');
    }
    if (!isShallow(header, MAX_HEADER_DEPTH))
      throw new WireError('a message whose header is nested too deeply');
    // A subscriber could send our own signed messages back to us.
    if (header.session === this.session) throw new WireError('a message that the kernel itself sent');
    return {
      identities: frames.slice(0, at),
      header: header as unknown as Header,
      parent,
      metadata,
      content,
      buffers: parts.slice(4),
    };
  }

  #refuseReplay(signature: string): void {
    if (signature === '') return;
    if (this.#seen.has(signature)) throw new WireError('a message that was already received (a replay)');
    evictOldest(this.#seen, MAX_SIGNATURES);
    this.#seen.add(signature);
  }

  /** Serializes a message in reply to `parent`. A string `content` must already be JSON. */
  frames(
    identities: readonly (Buffer | string)[],
    type: string,
    content: Content | string,
    parent: Header | null,
    { metadata, buffers }: Extra = {},
  ): (Uint8Array | string)[] {
    const header: Header = {
      msg_id: randomUUID(),
      msg_type: type,
      session: this.session,
      username: 'kernel',
      date: new NativeDate().toISOString(),
      version: PROTOCOL_VERSION,
    };
    const parts = [header, parent ?? {}, metadata ?? {}, content].map((part) =>
      toWellFormed(hideScopeName(typeof part === 'string' ? part : JSON.stringify(part))),
    );
    return [...identities, DELIMITER, this.#signature(parts), ...parts, ...(buffers ?? [])];
  }
}

/** Replaces lone surrogates, such as `'😀'.slice(0, 1)`, with U+FFFD. Python fails when it writes them to a file. */
function toWellFormed(json: string): string {
  // JSON.stringify escapes lone surrogates. Match every escape, so that an escaped backslash is skipped.
  if (!json.includes('\\ud')) return json;
  return json.replace(/\\(?:ud[89a-f]..|.)/g, (sequence) => (sequence.length > 2 ? '\ufffd' : sequence));
}

function isShallow(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return depth > 0 && Object.values(value).every((inner) => isShallow(inner, depth - 1));
}

function parseRecord(part: Buffer): Content {
  let value: unknown;
  try {
    value = JSON.parse(part.toString('utf8'));
  } catch {
    throw new WireError('a message with a part that is not JSON');
  }
  if (!isRecord(value)) throw new WireError('a message with a part that is not a JSON object');
  return value;
}

export function isRecord(value: unknown): value is Content {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
