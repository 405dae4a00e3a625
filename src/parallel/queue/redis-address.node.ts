import { isIP } from 'node:net';
import { ArgumentError } from '../../util/errors.js';

/** The parsed address of a queue. */
export interface Address {
  readonly connection: Connection;
  /** The address without credentials, for messages. */
  readonly shown: string;
  /** Removes the password from a message. */
  readonly redact: (message: string) => string;
}

/** The connection options of ioredis. */
export interface Connection {
  readonly host: string;
  readonly port: number;
  readonly username?: string;
  readonly password?: string;
  readonly db?: number;
  readonly tls?: object;
}

const EXAMPLE = 'redis://localhost:6379, or rediss://user:password@host:6380 with TLS';

/** The credentials extend to the last @. `URL` would cut a password at /, ? or #, and take a piece of it for the host. */
const ADDRESS = /^(rediss?:\/\/)(?:([^:]*)(?::(.*))?@)?([^@]*)$/is;

/** Text that is not valid percent-encoding, such as `50%off`, is meant literally. */
function decodeCredential(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Parses a `redis://…` address, or the name of an environment variable that holds one. A variable keeps the password
 * out of notebooks, process lists and shell history.
 *
 * @throws ArgumentError for anything else, without quoting it, because it may contain a password
 */
export function parseAddress(given: unknown): Address {
  const isName = typeof given === 'string' && /^\w+$/.test(given);
  const text = isName ? process.env[given] : given;
  if (isName && text === undefined) {
    throw new ArgumentError(
      `The queue must be an address, such as ${EXAMPLE}, or the name of an environment variable that holds one. The variable ${given} is not set.`,
    );
  }
  const [, scheme = '', user = '', secret = '', location = ''] =
    (typeof text === 'string' && ADDRESS.exec(text.trim())) || [];
  const url = URL.canParse(scheme + location) ? new URL(scheme + location) : undefined;
  const db = url?.pathname.replace(/^\//, '') ?? '';
  if (url === undefined || url.hostname === '' || !/^\d*$/.test(db)) {
    const what = isName ? `The environment variable ${given}` : 'The address of the queue';
    throw new ArgumentError(`${what} must have the form ${EXAMPLE}.`);
  }
  const password = decodeCredential(secret);
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const port = Number(url.port || 6379);
  return {
    connection: {
      host,
      port,
      ...(user && { username: decodeCredential(user) }),
      ...(password && { password }),
      ...(db && { db: Number(db) }),
      ...(url.protocol === 'rediss:' && { tls: isIP(host) ? {} : { servername: host } }),
    },
    shown: `${url.protocol}//${url.host}${url.pathname.replace(/^\/$/, '')}`,
    redact: (message) => (password === '' ? message : message.replaceAll(password, '…')),
  };
}
