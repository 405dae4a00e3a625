/*
 * `compare` adds the traitors and crashes of its grid to a protocol itself. If the user's function reads the parameter
 * `traitors` or `crashed` and also makes that many nodes faulty, the faults are applied twice. `plan-lines.ts` calls
 * this test before the search, in order to warn of that.
 */

import type { System } from '../../../model/system.js';
import type { Run } from '../../results/run-record.js';
import { probe } from '../../simulate/check-setup.js';
import { readProbeLimits, type Setup } from '../../trials/set-up.js';

/**
 * Whether a function places liars by `traitors`, or mute nodes by `crashed`. In runs without faults, each further one then makes exactly one more node change or
 * withhold a message. A protocol that is only built for more traitors changes all nodes, none, or always the same one.
 */
export function placesLiars(build: (traitors: number) => System, { values, settings }: Setup): boolean {
  return (values ?? [undefined]).some((value) => {
    const [none, one, two] = [0, 1, 2].map((traitors) => {
      // A function may refuse a number of traitors that the grid does not ask for.
      try {
        const system = build(traitors);
        const inputs = value === undefined ? system.inputs : system.inputs.map(() => value);
        return probe({ ...system, inputs, outcomes: {} }, 0, readProbeLimits(settings));
      } catch {
        return null;
      }
    });
    if (!none || !one || !two) return false;
    const [first, second] = [listFirstChanged(none, one), listFirstChanged(one, two)];
    return first.length === 1 && second.length === 1 && first[0] !== second[0];
  });
}

/** Lists the senders of the earliest messages of `before` that `after` lacks. */
function listFirstChanged(before: Run, after: Run): number[] {
  const identify = ({ from, to, sent, message }: Run['messages'][number]) =>
    JSON.stringify([from, to, sent, message]);
  const kept = new Set(after.messages.map(identify));
  const changed = before.messages.filter((message) => !kept.has(identify(message)));
  return [...new Set(changed.filter(({ sent }) => sent === changed[0]?.sent).map(({ from }) => from))];
}
