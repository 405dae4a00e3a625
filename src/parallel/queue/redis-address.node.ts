import { isIP } from 'node:net';
import { ArgumentError } from '../../util/errors.js';

/** Where a queue is. What is told of it to anybody has no password in it. */
export interface Address {
  readonly connection: Connection;
  /** For messages. */
  readonly shown: string;
  /** A message without the password, should it have got into one. */
  readonly hushed: (message: string) => string;
}

/** In the words of Redis's client. */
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
 * Reads `redis://…`, or the name of an environment variable that has such an address: then it is in no notebook, no list of
 * processes and no shell's history.
 *
 * @throws ArgumentError for anything else, without showing it: there may be a password in it
 */
export function parseAddress(given: unknown): Address {
  const isName = typeof given === 'string' && /^\w+$/.test(given);
  const text = isName ? process.env[given] : given;
  if (isName && text === undefined) {
    throw new ArgumentError(
      `The queue must be an address, such as ${EXAMPLE}, or the name of an environment variable that has one; there is no variable ${given}.`,
    );
  }
  const [, scheme = '', user = '', secret = '', location = ''] =
    (typeof text === 'string' && ADDRESS.exec(text.trim())) || [];
  const url = URL.canParse(scheme + location) ? new URL(scheme + location) : undefined;
  const db = url?.pathname.replace(/^\//, '') ?? '';
  if (url === undefined || url.hostname === '' || !/^\d*$/.test(db)) {
    const what = isName ? `The environment variable ${given}` : 'The address of the queue';
    throw new ArgumentError(`${what} must be like ${EXAMPLE}.`);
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
    hushed: (message) => (password === '' ? message : message.replaceAll(password, '…')),
  };
}
