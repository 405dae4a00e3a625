/** Builds signed messages, independently of the kernel's code so as not to share its bugs. */
import { createHmac } from 'node:crypto';

/** Prepends the delimiter and the signature to the parts of a message. */
export function signed<Part extends string | Uint8Array>(
  key: string,
  parts: readonly Part[],
): (Part | string)[] {
  const hmac = createHmac('sha256', key);
  for (const part of parts) hmac.update(part);
  return ['<IDS|MSG>', hmac.digest('hex'), ...parts];
}

/** Returns the content of an `execute_request`. */
export function cellContent(code: string): Record<string, unknown> {
  return {
    code,
    silent: false,
    store_history: true,
    user_expressions: {},
    allow_stdin: false,
    stop_on_error: true,
  };
}
