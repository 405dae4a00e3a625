/** Reads the reader's files synchronously, although only the page can reach them, and only asynchronously. */
import { askPage } from '../stand-ins/kernel/interrupt-polling.js';
import type { FileReply } from '../worker-messages.js';

/**
 * @param path relative to the notebook
 * @throws Error whose message completes "cannot be read:"
 */
export function requestFile(path: string): Uint8Array {
  const reply = askPage<FileReply>({ read: path });
  if (reply === undefined) {
    throw new Error(
      'the site needs its service worker to read files. Reload the page without holding Shift, outside a private window, and over https',
    );
  }
  if ('problem' in reply) throw new Error(reply.problem);
  if (reply.format === 'text') return new TextEncoder().encode(reply.content);
  const binary = atob(reply.content);
  return new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i));
}
