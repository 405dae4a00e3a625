import type { Address } from './redis-address.node.js';

/** Replies that can stop without any change on our side, by Redis error code. */
const TRANSIENT = {
  LOADING: 'Redis is loading its data after a restart',
  OOM: 'Redis is out of memory; free some or raise maxmemory',
  MISCONF: 'Redis cannot save to disk and refuses writes; check its disk space and its log',
  READONLY: 'Redis is a read-only replica, as in a failover; the address must lead to the primary',
  MASTERDOWN: 'Redis is a replica that has lost its primary',
  UNBLOCKED: 'Redis has changed its role, as in a failover',
  NOREPLICAS: 'Redis has too few replicas to accept writes',
  BUSY: 'Redis is busy running a script',
};

const EXPLANATIONS: Readonly<Record<string, string>> = {
  ...TRANSIENT,
  WRONGPASS: 'the user name or password is wrong; write a % in a password as %25',
  NOAUTH: 'Redis requires a password, as in redis://:password@host',
};

// Not anchored: before version 7, Redis wraps an error inside a script in other text.
const CODE = new RegExp(`\\b(${Object.keys(EXPLANATIONS).join('|')})\\b`);

export const findReplyCode = (error: Error): string => CODE.exec(error.message)?.[0] ?? '';

/** A command failed because the connection is down, which says nothing about why it is down. */
const isDisconnected = ({ message }: Error): boolean =>
  /connection is closed|stream isn't writeable|max retries per request|connection close/i.test(message);

/** BullMQ's errors have a `code` too, but a numeric one. */
const isNetworkError = ({ code, message }: Error & { readonly code?: unknown }): boolean =>
  /^E(?!RR_)[A-Z_]+$/.test(String(code)) || /socket timeout/i.test(message);

export const isTransient = (error: Error): boolean =>
  findReplyCode(error) in TRANSIENT || isDisconnected(error) || isNetworkError(error);

/** The cause of an error, without the password and without a final period. */
export function describeError(error: NodeJS.ErrnoException, { redact }: Address): string {
  const code = findReplyCode(error);
  if (code !== '') return `${code}: ${EXPLANATIONS[code]}`;
  // If a host has several addresses and all fail, the error has a code but no message.
  return redact(error.message || String(error.code)).replace(/\.$/, '');
}

/** A problem that returns after this long is reported again. */
const QUIET_MS = 30_000;

/** Returns a function that warns about an error that will be retried, once per cause and outage. */
export function createReporter(address: Address, warn: (text: string) => void): (error: Error) => void {
  const reported = new Set<string>();
  let lastErrorAt = 0;
  return (error) => {
    if (performance.now() - lastErrorAt > QUIET_MS) reported.clear();
    lastErrorAt = performance.now();
    if (isDisconnected(error) && reported.size > 0) return;
    const text =
      isDisconnected(error) || isNetworkError(error)
        ? 'is not responding. Waiting for it.'
        : `is unavailable: ${describeError(error, address)}. Retrying.`;
    if (!reported.has(text)) warn(`The queue ${address.shown} ${text}`);
    reported.add(text);
  };
}
