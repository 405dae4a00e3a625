import { runMuted } from '../util/mute-console.js';
import { handlerName, type NodeEvent } from './event.js';
import { callHandler, getEventMessage, type HandlerTable } from './handler-table.js';
import { reverseKeys } from './key-order-check.js';
import { createImpurityError, type Local, localStep } from './local-step.js';
import type { System } from './system.js';
import { deepCopy, deepEqual, firstDifference, type Value } from './value.js';

/**
 * Whether a step is spot-checked: the first steps of the first trials, and one in 64 of all others. The choice depends only
 * on the step's position, so a sample reports the same however its trials are divided among workers.
 */
export const isSpotChecked = (trial: number, step: number): boolean =>
  ((trial + step) & 63) === 0 || (trial < 32 && step < 128);

/**
 * Quickly checks that a handler is a function of its arguments and does not change them. The handler prints nothing.
 *
 * @returns whether the handler depends on key order
 * @throws ProtocolError if the handler is not pure
 */
export function spotCheck(system: System, player: HandlerTable, before: Local, event: NodeEvent): boolean {
  const { state } = before;
  const message = getEventMessage(event);
  const { self } = player;
  const reversed = { ...player, self: { ...self, input: reverseKeys(self.input as Value) } };
  const askReversed = (): unknown => callHandler(reversed, event, reverseKeys(state), reverseKeys(message));
  let impurity: string | null = null;
  const passes = (): boolean => {
    // Copies, since the handler may change also what is frozen for it, or what it was given earlier.
    const [lent, lentMessage] = [deepCopy(state), deepCopy(message)];
    try {
      const first = callHandler(player, event, lent, lentMessage);
      if (!deepEqual(state, lent) || !deepEqual(message, lentMessage)) {
        impurity = 'what it was given';
        return false;
      }
      const second = askReversed();
      if (deepEqual(first, second)) return true;
      impurity =
        firstDifference(second, askReversed(), 'its answer') ??
        firstDifference(first, callHandler(player, event, deepCopy(state), deepCopy(message)), 'its answer');
    } catch {
      // The full check reports the error, unless it came from a harmless write to frozen data.
    }
    return false;
  };
  if (runMuted(passes).answer) return false;
  const step = runMuted(() => localStep(system, self.id, before, event)).answer;
  // The full check can miss a handler that answers differently only now and then.
  if (impurity !== null) throw createImpurityError(self.id, handlerName(event), impurity);
  return step.calls[0]?.dependsOnKeyOrder === true;
}
