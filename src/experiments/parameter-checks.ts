import { ArgumentError } from '../util/errors.js';

/** Refuses more crashed nodes than there are nodes. */
export function checkCrashed(name: string, crashed: number, nodes: number): void {
  if (crashed <= nodes) return;
  throw new ArgumentError(
    `crashed of ${name} must be at most ${nodes}, as there are ${nodes} nodes, but is ${crashed}.`,
  );
}
