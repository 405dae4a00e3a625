import { toss } from '../../model/actions.js';
import type { AnyRole, Self } from '../../model/role.js';

/** A node whose input is a random bit: it tosses a coin for it, and then begins. (It may ask for its input at its start only.) */
export function withRandomBit(role: AnyRole): AnyRole {
  return {
    ...role,
    start: () => [null, toss('input', 2)],
    toss: { ...role.toss, input: (_: unknown, input: number, self: Self) => role.start({ ...self, input }) },
  };
}
