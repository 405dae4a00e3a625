import { getKernel } from '../jupyter/kernel-bridge.js';
import type { Comm, CommBridge, CommMessage } from '../jupyter/kernel-contract.js';
import { checkFunction, checkString } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';

/**
 * Comms let a page and a kernel exchange messages, even while no cell is running.
 * https://jupyter-client.readthedocs.io/en/stable/messaging.html#custom-messages
 */

/**
 * Opens a comm from the kernel to the page.
 *
 * @param target the name that a handler in the page has registered, such as `'jupyter.widget'`
 * @param message the opening message: JSON `data`, and optional `metadata` and binary `buffers`
 * @throws ArgumentError outside a notebook, or if `target` is not a string
 * @example
 * const ask = () => openComm('my-target', { data: { loss: 0.2 } });   // in a notebook
 * const hear = () => ask().onMessage(({ data }) => console.log(data));
 */
export function openComm(target: string, message: CommMessage = { data: {} }): Comm {
  checkString('target of openComm', target);
  return requireComms('openComm').open(target, message);
}

/**
 * Registers a handler for comms that the page opens.
 *
 * @param target the name that the page uses. Registering it again replaces the previous handler.
 * @param opened called with each new comm and its opening message
 * @throws ArgumentError outside a notebook, or if `target` is not a string or `opened` is not a function
 * @example
 * const answer = () =>   // in a notebook
 *   registerComm('my-echo', (comm) => {
 *     comm.onMessage(({ data }) => comm.send({ you: data }));
 *   });
 */
export function registerComm(target: string, opened: (comm: Comm, message: CommMessage) => void): void {
  checkString('target of registerComm', target);
  checkFunction('opened of registerComm', opened, '(comm, message) => …');
  requireComms('registerComm').register(target, opened);
}

function requireComms(caller: string): CommBridge {
  const comms = getKernel()?.comms;
  if (comms) return comms;
  throw new ArgumentError(`${caller} works in a notebook only, because it needs a page to communicate with.`);
}
