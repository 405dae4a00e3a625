import type { Effect } from '../event.js';
import type { RandomDelay } from '../network.js';
import type { Value } from '../values/value.js';
import type { DiscardingSink } from './copying-stepper.js';

/** Collects the effects of a step on a fast path, in the form in which `localStep` returns them. */
export class EffectList implements DiscardingSink {
  effects: Effect[] = [];

  readonly discard = (): void => {
    this.effects = [];
  };

  send(_from: number, to: number, message: Value): void {
    this.effects.push({ action: 'send', to, message });
  }

  setTimer(_node: number, name: string, delay: number | RandomDelay): void {
    this.effects.push({ action: 'setTimer', name, delay });
  }

  cancelTimer(_node: number, name: string): void {
    this.effects.push({ action: 'cancelTimer', name });
  }

  toss(_node: number, name: string, sides: number, chance: number | undefined): void {
    this.effects.push({ action: 'toss', name, sides, ...(chance !== undefined && { chance }) });
  }
}
